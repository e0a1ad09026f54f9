#include "practice/kinds/demo.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

#include <algorithm>

namespace flotilla::practice {

namespace {

/// Asks which servers can win the next election (§5.4.1).
class ElectableCase : public MiniClusterCase {
    Q_DECLARE_TR_FUNCTIONS(ElectableCase)

public:
    ElectableCase(Dice &dice, Grade grade)
    {
        const bool hasTrap = grade != Grade::Easy || dice.isTrueWithPercentChance(50);
        const unsigned servers = grade == Grade::Hard && dice.isTrueWithPercentChance(50) ? 7 : 5;
        const unsigned crashed =
            grade == Grade::Hard ? dice.between(1, 2) : valueForDifficulty(grade, 0U, 1U, 0U);
        do {
            m_cluster = generateCluster(dice, servers, valueForDifficulty(grade, 2U, 3U, 4U));
            m_formerLeader = *m_cluster.leader();
            m_cluster.crash(m_formerLeader);
            if (crashed == 0)
                m_cluster.restart(m_formerLeader);
            if (crashed == 2)
                m_cluster.crash(dice.randomServerOf(m_cluster.up()));
            m_electableServers = m_cluster.electableAmong(m_cluster.up());
        } while (m_electableServers == m_cluster.up() || !canAllWinFirstElection()
                 || hasTrap == (m_electableServers == electableByLengthAlone()));
    }

    void fillQuestion(Question &question) const override
    {
        const NodeSet down = m_cluster.all() - m_cluster.up();
        question.headline =
            down.empty() ? fillPlaceholders(
                tr("%1 was the leader, and has restarted. Who can lead next?"), m_formerLeader)
                         : fillPlaceholders(tr("The leader %1 has crashed. Who can lead next?"),
                                            m_formerLeader);
        question.detail = numberIsTermExplanation();
        question.text = joinSentences({tr("No server leads, and any timer may expire first."),
                                       down.empty() ? QString() : tr("Crashed servers stay down."),
                                       tr("Which servers can win the next election?")});
        question.view = m_cluster.view(false);
        question.parts = {{QStringLiteral("servers"),
                           tr("Choose every server that can win the next election."),
                           QuestionPart::InputType::Servers}};
        question.right.parts = {picksOf(m_electableServers)};
        question.pitfallId = m_electableServers == electableByLengthAlone() ? 0 : 1;
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const NodeSet chosen = serversOf(answer.parts[0]);
        const NodeSet wrong = chosen - m_electableServers;
        const NodeSet missing = m_electableServers - chosen;
        const NodeSet running = wrong & m_cluster.up();
        const NodeId shown = wrong.empty()
                                 ? leastUpToDate(missing.empty() ? m_electableServers : missing)
                                 : serverWithLongestLog(running.empty() ? wrong : running);
        Feedback feedback;
        feedback.verdict = wrongSelectionVerdict(serverListWords(wrong), missing.size());
        feedback.retryHint =
            tr("For each server, count the running servers whose logs are not more up "
               "to date than its own.");
        Demo demo(m_cluster, question.title);
        if (!m_cluster[shown].up) {
            const NodeId other = leastUpToDate(m_electableServers);
            feedback.reason =
                fillPlaceholders(tr("%1 is down. It cannot start an election or vote, but a "
                                    "majority is still %2 of %3 servers (§5.2)."),
                                 shown, m_cluster.majority(), m_cluster.size());
            feedback.watchButtonLabel = fillPlaceholders(tr("Watch an election without %1"), shown);
            demo.addPage(feedback.reason, shown);
            demo.addElectionWithRetry(other);
            demo.addPage(possibleVotesWords(m_cluster, other, m_cluster.up()), other);
        } else {
            feedback.reason = possibleVotesWords(m_cluster, shown, m_cluster.up());
            feedback.watchButtonLabel = watchElectionLabel(shown);
            demo.addPage(
                fillPlaceholders(tr("Suppose that the election timer of %1 expires first."), shown),
                shown);
            demo.addElectionWithRetry(shown);
            demo.addPage(feedback.reason, shown);
            if (wrong.empty())
                feedback.reason =
                    joinSentences({tr("A leader's log has to be as up to date as those "
                                      "of a majority, not of all."),
                                   feedback.reason});
        }
        feedback.scenario = demo.scenarioText();
        return feedback;
    }

private:
    /// True if every electable server is in the highest term of the running servers. Each of them
    /// can then win its first election, so currentTerm does not affect the answer.
    [[nodiscard]] bool canAllWinFirstElection() const
    {
        const unsigned highest = m_cluster.highestTerm(m_cluster.up());
        return (m_electableServers
                & m_cluster.where([&](const MiniServerState &r) { return r.term < highest; }))
            .empty();
    }

    /// Returns the servers that seem electable to a student who compares only the log lengths.
    [[nodiscard]] NodeSet electableByLengthAlone() const
    {
        return m_cluster.where([&](const MiniServerState &candidate) {
            const NodeSet votes = m_cluster.where([&](const MiniServerState &voter) {
                return voter.up && voter.length() <= candidate.length();
            });
            return candidate.up && votes.size() >= m_cluster.majority();
        });
    }

    [[nodiscard]] NodeId serverWithLongestLog(NodeSet among) const
    {
        return std::ranges::max(idsOf(among), {},
                                [this](NodeId id) { return m_cluster[id].length(); });
    }

    /// Returns the server in `among` with the least up-to-date log.
    [[nodiscard]] NodeId leastUpToDate(NodeSet among) const
    {
        while (among.size() > 1)
            among.erase(m_cluster.mostUpToDate(among));
        return idsOf(among).front();
    }

    NodeId m_formerLeader;
    NodeSet m_electableServers;
};

} // namespace

std::shared_ptr<const QuestionCase> makeElectableCase(Dice &dice, Grade grade)
{
    return std::make_shared<ElectableCase>(dice, grade);
}

} // namespace flotilla::practice
