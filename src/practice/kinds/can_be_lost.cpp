#include "practice/kinds/demo.h"
#include "practice/kinds/fate.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Asks whether an entry can still be lost, and whether it can still be committed (§5.4).
class CanBeLostCase : public MiniClusterCase {
    Q_DECLARE_TR_FUNCTIONS(CanBeLostCase)

    enum Option : unsigned { Safe, CanGoEitherWay, NeverCommitted };

public:
    CanBeLostCase(Dice &dice, Grade grade) : m_rightOption(dice.between(Safe, NeverCommitted))
    {
        const bool hasTrap = dice.isTrueWithPercentChance(valueForDifficulty(grade, 0U, 50U, 75U));
        std::vector<EntryLocation> fitting;
        while (fitting.empty()) {
            m_cluster = generateCluster(dice, valueForDifficulty(grade, 3U, 5U, 5U),
                                        valueForDifficulty(grade, 2U, 3U, 4U));
            m_cluster.crash(*m_cluster.leader());
            m_cluster.all().forEach([&](NodeId id) {
                for (unsigned index = 1; index <= m_cluster[id].length(); ++index)
                    if (isSuitableEntry(id, index, hasTrap))
                        fitting.push_back({id, Index{index}});
            });
        }
        m_askedEntry = fitting[dice.randomIndexBelow(fitting.size())];
    }

    void fillQuestion(Question &question) const override
    {
        const QString name = serverName(m_askedEntry.server);
        const unsigned index = m_askedEntry.index.value;
        question.headline = fillPlaceholders(tr("What can happen to entry %1 of %2?"), index, name);
        question.detail = joinSentences({numberIsTermExplanation(), tr("commitIndex is hidden.")});
        question.text = fillPlaceholders(
            tr("The leader has crashed. From now on, any server may crash or restart, and any "
               "message may be dropped. What can happen to entry %1 of %2, which is of term %3?"),
            index, name, m_cluster[m_askedEntry.server].termAt(index));
        question.view = m_cluster.view(false);
        question.highlighted = m_askedEntry;
        question.parts = {{QStringLiteral("fate"),
                           tr("Choose what is true of this entry."),
                           QuestionPart::InputType::Option,
                           {{QStringLiteral("safe"), tr("It can never be lost")},
                            {QStringLiteral("open"), tr("It can still be committed or lost")},
                            {QStringLiteral("doomed"), tr("It can never be committed")}}}};
        question.right.parts = {{m_rightOption}};
        question.pitfallId =
            m_rightOption * 2 + (isSuitableEntry(m_askedEntry.server, index, true) ? 1U : 0U);
        question.factsJson[u"entry"] =
            QJsonObject{{QStringLiteral("server"), name}, {QStringLiteral("index"), qint64{index}}};
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const Fate fate(m_cluster, m_askedEntry.server, m_askedEntry.index.value);
        const unsigned chosen = singlePickOf(answer);
        Feedback feedback;
        if (chosen == Safe && m_rightOption != Safe) {
            feedback = fate.explainCanBeLost(question.title);
            feedback.verdict = tr("It can be lost.");
        } else if (chosen == NeverCommitted && m_rightOption != NeverCommitted) {
            feedback = fate.explainCanBeCommitted(question.title);
            feedback.verdict = tr("It can be committed.");
        } else if (m_rightOption == CanGoEitherWay) {
            feedback = fate.explainCanBeLost(question.title);
            feedback.reason =
                joinSentences({feedback.reason, fate.explainCanBeCommitted({}).reason});
        } else {
            feedback = m_rightOption == Safe ? fate.explainSafe(question.title)
                                             : fate.explainNeverCommitted(question.title);
            feedback.verdict = tr("Only one of the two can happen.");
        }
        feedback.retryHint =
            tr("Find all servers that can be elected. Which of them have the entry?");
        return feedback;
    }

private:
    /// True if the entry at `index` in the log of `server` suits the question. m_rightOption must
    /// be the right answer for it. The other conditions depend on m_rightOption:
    /// - Safe: some server lacks the entry. With `hasTrap`, a server with a longer log lacks it.
    /// - CanGoEitherWay: the entry is on a majority with `hasTrap`, and on a minority without.
    /// - NeverCommitted: with `hasTrap`, no other server has a longer log.
    /// So with `hasTrap`, the logs suggest a wrong answer.
    [[nodiscard]] bool isSuitableEntry(NodeId server, unsigned index, bool hasTrap) const
    {
        const MiniServerState &own = m_cluster[server];
        const NodeSet holders = m_cluster.serversWithEntry(own.entry(index));
        const NodeSet longer = m_cluster.where(
            [&](const MiniServerState &other) { return other.length() > own.length(); });
        const Fate fate(m_cluster, server, index);
        if (m_rightOption == Safe)
            return holders != m_cluster.all() && (!hasTrap || !(longer - holders).empty())
                   && fate.indexProvingSafety();
        if (m_rightOption == CanGoEitherWay)
            return hasTrap == (holders.size() >= m_cluster.majority())
                   && fate.electableWithoutEntry() && fate.electableWithEntry();
        return (!hasTrap || longer.empty()) && fate.conflictingSafeEntry();
    }

    unsigned m_rightOption;
    EntryLocation m_askedEntry;
};

} // namespace

std::shared_ptr<const QuestionCase> makeCanBeLostCase(Dice &dice, Grade grade)
{
    return std::make_shared<CanBeLostCase>(dice, grade);
}

} // namespace flotilla::practice
