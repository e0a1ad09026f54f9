#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/fate.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Can this entry still be lost? Can it still be committed? (§5.4)
class CanBeLostCase : public PositionCase {
    Q_DECLARE_TR_FUNCTIONS(CanBeLostCase)

    enum Option : unsigned { Safe, Open, Doomed };

public:
    CanBeLostCase(Dice &dice, Grade grade) : m_right(dice.between(Safe, Doomed))
    {
        const bool hasTrap = dice.percent(byGrade(grade, 0U, 50U, 75U));
        std::vector<EntryLocation> fitting;
        while (fitting.empty()) {
            m_position = drawPosition(dice, byGrade(grade, 3U, 5U, 5U), byGrade(grade, 2U, 3U, 4U));
            m_position.crash(*m_position.leader());
            m_position.all().forEach([&](NodeId id) {
                for (unsigned index = 1; index <= m_position[id].length(); ++index)
                    if (fits(id, index, hasTrap))
                        fitting.push_back({id, Index{index}});
            });
        }
        m_marked = fitting[dice.below(fitting.size())];
    }

    void pose(Question &question) const override
    {
        const QString name = serverName(m_marked.server);
        const unsigned index = m_marked.index.value;
        question.headline = filled(tr("What can happen to entry %1 of %2?"), index, name);
        question.detail = paragraph({termsHint(), tr("commitIndex is hidden.")});
        question.text = filled(
            tr("The leader has crashed. From now on, any server may crash or restart, and any "
               "message may be dropped. What can happen to entry %1 of %2, which is of term %3?"),
            index, name, m_position[m_marked.server].termAt(index));
        question.view = m_position.view(false);
        question.highlighted = m_marked;
        question.parts = {{QStringLiteral("fate"),
                           tr("Choose what is true of this entry."),
                           QuestionPart::InputType::Option,
                           {{QStringLiteral("safe"), tr("It can never be lost")},
                            {QStringLiteral("open"), tr("It can still be committed or lost")},
                            {QStringLiteral("doomed"), tr("It can never be committed")}}}};
        question.right.parts = {{m_right}};
        question.pitfallId = m_right * 2 + (fits(m_marked.server, index, true) ? 1U : 0U);
        question.factsJson[u"entry"] =
            QJsonObject{{QStringLiteral("server"), name}, {QStringLiteral("index"), qint64{index}}};
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const Fate fate(m_position, m_marked.server, m_marked.index.value);
        const unsigned chosen = pickOf(answer);
        Feedback feedback;
        if (chosen == Safe && m_right != Safe) {
            feedback = fate.showLost(question.title);
            feedback.verdict = tr("It can be lost.");
        } else if (chosen == Doomed && m_right != Doomed) {
            feedback = fate.showCommitted(question.title);
            feedback.verdict = tr("It can be committed.");
        } else if (m_right == Open) {
            feedback = fate.showLost(question.title);
            feedback.reason = paragraph({feedback.reason, fate.showCommitted({}).reason});
        } else {
            feedback =
                m_right == Safe ? fate.showSafe(question.title) : fate.showDoomed(question.title);
            feedback.verdict = tr("Only one of the two can happen.");
        }
        feedback.retryHint =
            tr("Find all servers that can be elected. Which of them have the entry?");
        return feedback;
    }

private:
    /// With a trap, an open entry is on a majority, a doomed one is in a longest log, and a safe one
    /// is challenged by a longer log.
    [[nodiscard]] bool fits(NodeId server, unsigned index, bool hasTrap) const
    {
        const Replica &own = m_position[server];
        const NodeSet holders = m_position.holders(own.entry(index));
        const NodeSet longer =
            m_position.where([&](const Replica &other) { return other.length() > own.length(); });
        const Fate fate(m_position, server, index);
        if (m_right == Safe)
            return holders != m_position.all() && (!hasTrap || !(longer - holders).empty())
                   && fate.safeBy();
        if (m_right == Open)
            return hasTrap == (holders.size() >= m_position.majority()) && fate.overwriter()
                   && fate.committer();
        return (!hasTrap || longer.empty()) && fate.doomedBy();
    }

    unsigned m_right;
    EntryLocation m_marked;
};

} // namespace

std::shared_ptr<const Case> makeCanBeLost(Dice &dice, Grade grade)
{
    return std::make_shared<CanBeLostCase>(dice, grade);
}

} // namespace flotilla::practice
