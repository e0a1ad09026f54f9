#include "practice/kinds/demo.h"
#include "practice/kinds/election_race.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

#include <algorithm>

namespace flotilla::practice {

namespace {

/// Asks which server becomes the leader, given the election timeouts and message delays (§5.2).
class WhoWinsCase : public MiniClusterCase {
    Q_DECLARE_TR_FUNCTIONS(WhoWinsCase)

public:
    WhoWinsCase(Dice &dice, Grade grade)
    {
        // The number of running servers that must have a shorter timeout than the winner.
        const unsigned quicker = dice.between(0, 2);
        do {
            m_cluster = generateCluster(dice, 5, valueForDifficulty(grade, 1U, 2U, 3U));
            const NodeId former = *m_cluster.leader();
            m_cluster.crash(former);
            if (grade != Grade::Medium)
                m_cluster.restart(former);
            generateTiming(dice, grade);
            m_race = runElectionRace(m_cluster, m_timing);
        } while (!m_race.winner || !areAllInSameTerm()
                 || countShorterTimeouts(*m_race.winner) != quicker
                 || (grade == Grade::Hard && !hasCompetingCandidates()));
    }

    void fillQuestion(Question &question) const override
    {
        question.headline = tr("All election timers start now. Who becomes the leader?");
        question.detail = joinSentences(
            {numberIsTermExplanation(), tr("Each server's election timeout is beside its log.")});
        question.text = tr("No server leads, and no message is dropped. Each server always uses "
                           "the same election timeout. Which server becomes the leader first?");
        question.view = m_cluster.view(false);
        question.shown.timers = true;
        QJsonObject timeoutsJson;
        m_cluster.up().forEach([&](NodeId id) {
            const unsigned millis = m_timing.electionTimeoutsMillis[id.value];
            timeoutsJson[serverName(id)] = qint64{millis};
            question.view.servers[id.value].timer = {{}, Instant{} + Duration::millis(millis)};
        });
        question.facts << tr(
            "A server restarts its timer only when it starts an election or grants a vote.")
                       << tr("A message takes %1 ms.").arg(m_timing.messageDelayMillis);
        question.factsJson[u"timeoutsMs"] = timeoutsJson;
        question.factsJson[u"delayMs"] = qint64{m_timing.messageDelayMillis};
        if (m_timing.slowServer) {
            question.facts << fillPlaceholders(tr("To and from %1, it takes %2 ms."),
                                               *m_timing.slowServer,
                                               m_timing.slowServerDelayMillis);
            question.factsJson[u"slow"] =
                QJsonObject{{QStringLiteral("server"), serverName(*m_timing.slowServer)},
                            {QStringLiteral("delayMs"), qint64{m_timing.slowServerDelayMillis}}};
        }
        question.parts = {{QStringLiteral("leader"),
                           tr("Choose the server that becomes the leader first."),
                           QuestionPart::InputType::Server}};
        question.right.parts = {picksOf(only(*m_race.winner))};
        question.pitfallId = countShorterTimeouts(*m_race.winner);
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const NodeId chosen = idsOf(serversOf(answer.parts[0])).front();
        return {.verdict = wrongSelectionVerdict(serverName(chosen), 0),
                .reason = reasonFor(chosen),
                .retryHint = tr("Take the timeouts in order. A server restarts its timer when it "
                                "grants a vote, but not when it refuses one."),
                .watchButtonLabel = tr("Watch the election"),
                .scenario = electionScenario(question, chosen)};
    }

private:
    void generateTiming(Dice &dice, Grade grade)
    {
        std::vector<unsigned> timeouts{150, 160, 170, 180, 190, 200, 210, 220, 230, 240, 250};
        dice.shuffle(timeouts);
        timeouts.resize(m_cluster.size());
        m_timing = {timeouts, valueForDifficulty(grade, 4U, 15U, 8U)};
        if (grade == Grade::Hard) {
            m_timing.slowServer = dice.randomServerOf(m_cluster.up());
            m_timing.slowServerDelayMillis = 10 * dice.between(3, 5) + 5;
        }
    }

    [[nodiscard]] bool areAllInSameTerm() const
    {
        const unsigned term = m_cluster.highestTerm(m_cluster.all());
        return m_cluster.where([&](const MiniServerState &server) { return server.term != term; })
            .empty();
    }

    [[nodiscard]] unsigned countShorterTimeouts(NodeId server) const
    {
        const std::vector<NodeId> order = serversByTimeout();
        return static_cast<unsigned>(std::ranges::find(order, server) - order.begin());
    }

    /// True if at least two of the servers that start an election have logs that allow them to win.
    [[nodiscard]] bool hasCompetingCandidates() const
    {
        NodeSet candidates;
        for (const ElectionRace::Election &election : m_race.elections)
            candidates.insert(election.candidate);
        return (candidates & m_cluster.electableAmong(m_cluster.up())).size() > 1;
    }

    [[nodiscard]] QString electionStartWords(const ElectionRace::Election &election) const
    {
        return fillPlaceholders(tr("At %1 ms, %2 starts an election for term %3."),
                                election.atMillis, election.candidate, election.term);
    }

    [[nodiscard]] QString electionOutcomeWords(const ElectionRace::Election &election) const
    {
        const NodeId id = election.candidate;
        if (id == m_race.winner)
            return fillPlaceholders(
                tr("At %1 ms it has the votes of %2, and is the leader (§5.2)."),
                m_race.wonAtMillis, election.votes);
        if (!m_cluster.electableAmong(m_cluster.up()).contains(id))
            return possibleVotesWords(m_cluster, id, m_cluster.up());
        return joinSentences(
            {election.votersReachedTooLate.empty()
                 ? QString()
                 : fillPlaceholders(
                     tr("Its RequestVote reaches %1 after another vote or a later term."),
                     election.votersReachedTooLate),
             fillPlaceholders(
                 tr("At %1 ms another server is the leader. By then, %2 has collected %3 of the "
                    "%4 votes that it needs (§5.2)."),
                 m_race.wonAtMillis, id, election.votes.size(), m_cluster.majority())});
    }

    [[nodiscard]] QString serverOutcomeWords(NodeId server) const
    {
        const QString name = serverName(server);
        const unsigned timeout = m_timing.electionTimeoutsMillis[server.value];
        if (!m_cluster[server].up)
            return tr("%1 is down, so it starts no election (§5.2).").arg(name);
        for (const ElectionRace::Election &election : m_race.elections)
            if (election.candidate == server)
                return joinSentences(
                    {electionStartWords(election), electionOutcomeWords(election)});
        for (const ElectionRace::Vote &vote : m_race.votes)
            if (vote.voter == server)
                return fillPlaceholders(
                    tr("At %1 ms, %2 votes for %3 and restarts its election timer. So it "
                       "does not time out at %4 ms (§5.2)."),
                    vote.atMillis, name, vote.candidate, timeout);
        return fillPlaceholders(
            tr("Another server is the leader at %1 ms, before %2 times out at %3 ms (§5.2)."),
            m_race.wonAtMillis, name, timeout);
    }

    /// Returns the running servers, sorted by election timeout, shortest first.
    [[nodiscard]] std::vector<NodeId> serversByTimeout() const
    {
        std::vector<NodeId> servers = idsOf(m_cluster.up());
        std::ranges::sort(servers, {},
                          [this](NodeId id) { return m_timing.electionTimeoutsMillis[id.value]; });
        return servers;
    }

    /// Explains why `chosen` wins or loses. For the winner, it first explains what happens to each
    /// running server with a shorter timeout.
    [[nodiscard]] QString reasonFor(NodeId chosen) const
    {
        QStringList stories;
        for (const NodeId id : serversByTimeout())
            if (chosen == m_race.winner
                && m_timing.electionTimeoutsMillis[id.value]
                       < m_timing.electionTimeoutsMillis[chosen.value])
                stories << serverOutcomeWords(id);
        return (stories << serverOutcomeWords(chosen)).join(u'\n');
    }

    [[nodiscard]] QString electionScenario(const Question &question, NodeId chosen) const
    {
        Demo demo(m_cluster, question.title);
        demo.addLine("net delay=%1ms", m_timing.messageDelayMillis);
        m_cluster.up().forEach([&](NodeId id) {
            demo.addLine("set %1 electionTimeout=%2 heartbeat=50", id,
                         m_timing.electionTimeoutsMillis[id.value]);
            if (m_timing.slowServer && id != m_timing.slowServer)
                demo.addLine("net %1 %2 delay=%3ms", id, *m_timing.slowServer,
                             m_timing.slowServerDelayMillis);
        });
        QStringList facts;
        for (const NodeId id : serversByTimeout())
            facts << fillPlaceholders(tr("The election timeout of %1 is %2 ms."), id,
                                      m_timing.electionTimeoutsMillis[id.value]);
        demo.addPage((facts + question.facts).join(u'\n'), chosen);
        for (const ElectionRace::Election &election : m_race.elections) {
            demo.addLine("at %1us", election.atMillis * 1000 + 1);
            demo.addPage(electionStartWords(election), election.candidate);
        }
        demo.addLine("run until leader within 300ms");
        demo.addLine("expect %1 state=Leader", *m_race.winner);
        demo.addPage(reasonFor(chosen), chosen);
        return demo.scenarioText();
    }

    RaceTiming m_timing;
    ElectionRace m_race;
};

} // namespace

std::shared_ptr<const QuestionCase> makeElectionRaceCase(Dice &dice, Grade grade)
{
    return std::make_shared<WhoWinsCase>(dice, grade);
}

} // namespace flotilla::practice
