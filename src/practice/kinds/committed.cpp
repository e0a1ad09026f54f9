#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/fate.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Which entries are safe to apply? (§5.4.2)
class CommittedCase : public PositionCase {
    Q_DECLARE_TR_FUNCTIONS(CommittedCase)

public:
    CommittedCase(Dice &dice, Grade grade)
    {
        const bool hasTrap = dice.percent(byGrade(grade, 0U, 50U, 70U));
        const unsigned least = dice.between(1, 4); // or short prefixes would be most answers
        do {
            m_position = drawPosition(dice, 5, byGrade(grade, 2U, 3U, 4U), least);
            m_leader = *m_position.leader();
        } while (!fits(grade, hasTrap));
    }

    void pose(Question &question) const override
    {
        const QString name = serverName(m_leader);
        question.headline = filled(tr("%1 leads term %2. Which of its entries are safe to apply?"),
                                   name, m_position[m_leader].term);
        question.detail = paragraph({termsHint(), tr("commitIndex is hidden.")});
        question.text = tr("An entry is safe to apply if no future leader can overwrite it. Any "
                           "server may crash at any time. Up to which entry is the log of %1 safe?")
                            .arg(name);
        question.view = m_position.view(false);
        question.parts = {{QStringLiteral("index"),
                           tr("Choose the last safe entry in the log of %1.").arg(name),
                           QuestionPart::InputType::Entry,
                           {},
                           m_leader}};
        question.right.parts = {{m_position.committed()}};
        question.pitfallId = isNextOnMajority() ? 1 : 0;
        question.factsJson[u"leader"] = name;
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const unsigned chosen = pickOf(answer);
        const unsigned safe = m_position.committed();
        Feedback feedback;
        if (chosen < safe) {
            feedback = Fate(m_position, m_leader, chosen + 1).showSafe(question.title);
            feedback.verdict = tr("More is safe.");
            feedback.retryHint =
                tr("Go on from there: could a server without the next entry win an "
                   "election?");
        } else if (chosen > safe) {
            feedback = Fate(m_position, m_leader, chosen).showLost(question.title);
            feedback.verdict = tr("Entry %1 can still be lost.").arg(chosen);
            feedback.retryHint = tr("Look for the last entry that every electable server has.");
        } else {
            feedback = Fate(m_position, m_leader, safe + 1).showLost(question.title);
            feedback.reason =
                paragraph({Fate(m_position, m_leader, safe).showSafe(question.title).reason,
                           feedback.reason});
        }
        return feedback;
    }

private:
    [[nodiscard]] bool isNextOnMajority() const
    {
        const EntryKey next = m_position[m_leader].entry(m_position.committed() + 1);
        return m_position.holders(next).size() >= m_position.majority();
    }

    /// True if exactly the committed entries are safe, so that both readings give one answer.
    [[nodiscard]] bool fits(Grade grade, bool hasTrap) const
    {
        const Replica &leader = m_position[m_leader];
        const unsigned safe = m_position.committed();
        if (safe == leader.length() || (grade == Grade::Easy && leader.termAt(safe) != leader.term))
            return false;
        return isNextOnMajority() == hasTrap
               && (hasTrap || m_position.holders(leader.entry(safe)) != m_position.all())
               && Fate(m_position, m_leader, safe).safeBy()
               && Fate(m_position, m_leader, safe + 1).overwriter();
    }

    NodeId m_leader;
};

} // namespace

std::shared_ptr<const Case> makeCommitted(Dice &dice, Grade grade)
{
    return std::make_shared<CommittedCase>(dice, grade);
}

} // namespace flotilla::practice
