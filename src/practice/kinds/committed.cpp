#include "practice/kinds/demo.h"
#include "practice/kinds/fate.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Asks which of the leader's entries are safe to apply (§5.4.2).
class CommittedCase : public MiniClusterCase {
    Q_DECLARE_TR_FUNCTIONS(CommittedCase)

public:
    CommittedCase(Dice &dice, Grade grade)
    {
        const bool hasTrap = dice.isTrueWithPercentChance(valueForDifficulty(grade, 0U, 50U, 70U));
        // The least number of committed entries. Without such a minimum, the right answer would
        // usually be a very low index.
        const unsigned least = dice.between(1, 4);
        do {
            m_cluster = generateCluster(dice, 5, valueForDifficulty(grade, 2U, 3U, 4U), least);
            m_leader = *m_cluster.leader();
        } while (!isSuitableState(grade, hasTrap));
    }

    void fillQuestion(Question &question) const override
    {
        const QString name = serverName(m_leader);
        question.headline =
            fillPlaceholders(tr("%1 leads term %2. Which of its entries are safe to apply?"), name,
                             m_cluster[m_leader].term);
        question.detail = joinSentences({numberIsTermExplanation(), tr("commitIndex is hidden.")});
        question.text = tr("An entry is safe to apply if no future leader can overwrite it. Any "
                           "server may crash at any time. Up to which entry is the log of %1 safe?")
                            .arg(name);
        question.view = m_cluster.view(false);
        question.parts = {{QStringLiteral("index"),
                           tr("Choose the last safe entry in the log of %1.").arg(name),
                           QuestionPart::InputType::Entry,
                           {},
                           m_leader}};
        question.right.parts = {{m_cluster.highestCommitIndex()}};
        question.pitfallId = isFirstUncommittedOnMajority() ? 1 : 0;
        question.factsJson[u"leader"] = name;
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const unsigned chosen = singlePickOf(answer);
        const unsigned safe = m_cluster.highestCommitIndex();
        Feedback feedback;
        if (chosen < safe) {
            feedback = Fate(m_cluster, m_leader, chosen + 1).explainSafe(question.title);
            feedback.verdict = tr("More is safe.");
            feedback.retryHint =
                tr("Go on from there: could a server without the next entry win an "
                   "election?");
        } else if (chosen > safe) {
            feedback = Fate(m_cluster, m_leader, chosen).explainCanBeLost(question.title);
            feedback.verdict = tr("Entry %1 can still be lost.").arg(chosen);
            feedback.retryHint = tr("Look for the last entry that every electable server has.");
        } else {
            feedback = Fate(m_cluster, m_leader, safe + 1).explainCanBeLost(question.title);
            feedback.reason =
                joinSentences({Fate(m_cluster, m_leader, safe).explainSafe(question.title).reason,
                               feedback.reason});
        }
        return feedback;
    }

private:
    [[nodiscard]] bool isFirstUncommittedOnMajority() const
    {
        const EntryKey next = m_cluster[m_leader].entry(m_cluster.highestCommitIndex() + 1);
        return m_cluster.serversWithEntry(next).size() >= m_cluster.majority();
    }

    /// True if m_cluster makes a good question for `grade`. Among other conditions, the leader's
    /// safe entries must be exactly its committed ones. The answer is then the same whether the
    /// student looks for safe or for committed entries. `hasTrap` says whether the first
    /// uncommitted entry must be on a majority, or must not be.
    [[nodiscard]] bool isSuitableState(Grade grade, bool hasTrap) const
    {
        const MiniServerState &leader = m_cluster[m_leader];
        const unsigned safe = m_cluster.highestCommitIndex();
        if (safe == leader.length() || (grade == Grade::Easy && leader.termAt(safe) != leader.term))
            return false;
        return isFirstUncommittedOnMajority() == hasTrap
               && (hasTrap || m_cluster.serversWithEntry(leader.entry(safe)) != m_cluster.all())
               && Fate(m_cluster, m_leader, safe).indexProvingSafety()
               && Fate(m_cluster, m_leader, safe + 1).electableWithoutEntry();
    }

    NodeId m_leader;
};

} // namespace

std::shared_ptr<const QuestionCase> makeCommittedEntriesCase(Dice &dice, Grade grade)
{
    return std::make_shared<CommittedCase>(dice, grade);
}

} // namespace flotilla::practice
