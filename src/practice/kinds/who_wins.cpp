#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/race.h"
#include "practice/kinds/wording.h"

#include <algorithm>

namespace flotilla::practice {

namespace {

/// Who becomes the leader, with these timeouts and delays? (§5.2)
class WhoWinsCase : public PositionCase {
    Q_DECLARE_TR_FUNCTIONS(WhoWinsCase)

public:
    WhoWinsCase(Dice &dice, Grade grade)
    {
        const unsigned quicker =
            dice.between(0, 2); // servers with a shorter timeout than the winner
        do {
            m_position = drawPosition(dice, 5, byGrade(grade, 1U, 2U, 3U));
            const NodeId former = *m_position.leader();
            m_position.crash(former);
            if (grade != Grade::Medium)
                m_position.restart(former);
            drawTiming(dice, grade);
            m_race = runRace(m_position, m_timing);
        } while (!m_race.winner || !isInOneTerm() || quickerThan(*m_race.winner) != quicker
                 || (grade == Grade::Hard && !delaysDecide()));
    }

    void pose(Question &question) const override
    {
        question.headline = tr("All election timers start now. Who becomes the leader?");
        question.detail =
            paragraph({termsHint(), tr("Each server's election timeout is beside its log.")});
        question.text = tr("No server leads, and no message is dropped. Each server always uses "
                           "the same election timeout. Which server becomes the leader first?");
        question.view = m_position.view(false);
        question.shown.timers = true;
        QJsonObject timeoutsJson;
        m_position.up().forEach([&](NodeId id) {
            const unsigned millis = m_timing.timeout[id.value];
            timeoutsJson[serverName(id)] = qint64{millis};
            question.view.servers[id.value].timer = {{}, Instant{} + Duration::millis(millis)};
        });
        question.facts << tr(
            "A server restarts its timer only when it starts an election or grants a vote.")
                       << tr("A message takes %1 ms.").arg(m_timing.delay);
        question.factsJson[u"timeoutsMs"] = timeoutsJson;
        question.factsJson[u"delayMs"] = qint64{m_timing.delay};
        if (m_timing.slow) {
            question.facts << filled(tr("To and from %1, it takes %2 ms."), *m_timing.slow,
                                     m_timing.slowDelay);
            question.factsJson[u"slow"] =
                QJsonObject{{QStringLiteral("server"), serverName(*m_timing.slow)},
                            {QStringLiteral("delayMs"), qint64{m_timing.slowDelay}}};
        }
        question.parts = {{QStringLiteral("leader"),
                           tr("Choose the server that becomes the leader first."),
                           QuestionPart::InputType::Server}};
        question.right.parts = {picksOf(only(*m_race.winner))};
        question.pitfallId = quickerThan(*m_race.winner);
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const NodeId chosen = idsOf(serversOf(answer.parts[0])).front();
        return {.verdict = setVerdict(serverName(chosen), 0),
                .reason = reasonFor(chosen),
                .retryHint = tr("Take the timeouts in order. A server restarts its timer when it "
                                "grants a vote, but not when it refuses one."),
                .watchButtonLabel = tr("Watch the election"),
                .scenario = run(question, chosen)};
    }

private:
    void drawTiming(Dice &dice, Grade grade)
    {
        std::vector<unsigned> timeouts{150, 160, 170, 180, 190, 200, 210, 220, 230, 240, 250};
        dice.shuffle(timeouts);
        timeouts.resize(m_position.size());
        m_timing = {timeouts, byGrade(grade, 4U, 15U, 8U)};
        if (grade == Grade::Hard) {
            m_timing.slow = dice.oneOf(m_position.up());
            m_timing.slowDelay = 10 * dice.between(3, 5) + 5;
        }
    }

    [[nodiscard]] bool isInOneTerm() const
    {
        const unsigned term = m_position.highestTerm(m_position.all());
        return m_position.where([&](const Replica &server) { return server.term != term; }).empty();
    }

    [[nodiscard]] unsigned quickerThan(NodeId server) const
    {
        const std::vector<NodeId> order = byTimeout();
        return static_cast<unsigned>(std::ranges::find(order, server) - order.begin());
    }

    /// True if several servers start elections, and at least two of them could win.
    [[nodiscard]] bool delaysDecide() const
    {
        NodeSet candidates;
        for (const Race::Election &election : m_race.elections)
            candidates.insert(election.candidate);
        return (candidates & m_position.electable(m_position.up())).size() > 1;
    }

    [[nodiscard]] QString startOf(const Race::Election &election) const
    {
        return filled(tr("At %1 ms, %2 starts an election for term %3."), election.at,
                      election.candidate, election.term);
    }

    [[nodiscard]] QString outcomeOf(const Race::Election &election) const
    {
        const NodeId id = election.candidate;
        if (id == m_race.winner)
            return filled(tr("At %1 ms it has the votes of %2, and is the leader (§5.2)."),
                          m_race.wonAt, election.votes);
        if (!m_position.electable(m_position.up()).contains(id))
            return ballotWords(m_position, id, m_position.up());
        return paragraph(
            {election.tooLate.empty()
                 ? QString()
                 : filled(tr("Its RequestVote reaches %1 after another vote or a later term."),
                          election.tooLate),
             filled(tr("At %1 ms another server is the leader. By then, %2 has collected %3 of the "
                       "%4 votes that it needs (§5.2)."),
                    m_race.wonAt, id, election.votes.size(), m_position.majority())});
    }

    [[nodiscard]] QString storyOf(NodeId server) const
    {
        const QString name = serverName(server);
        const unsigned timeout = m_timing.timeout[server.value];
        if (!m_position[server].up)
            return tr("%1 is down, so it starts no election (§5.2).").arg(name);
        for (const Race::Election &election : m_race.elections)
            if (election.candidate == server)
                return paragraph({startOf(election), outcomeOf(election)});
        for (const Race::Vote &vote : m_race.votes)
            if (vote.voter == server)
                return filled(tr("At %1 ms, %2 votes for %3 and restarts its election timer. So it "
                                 "does not time out at %4 ms (§5.2)."),
                              vote.at, name, vote.candidate, timeout);
        return filled(
            tr("Another server is the leader at %1 ms, before %2 times out at %3 ms (§5.2)."),
            m_race.wonAt, name, timeout);
    }

    /// Returns the running servers in the order of their timeouts.
    [[nodiscard]] std::vector<NodeId> byTimeout() const
    {
        std::vector<NodeId> servers = idsOf(m_position.up());
        std::ranges::sort(servers, {}, [this](NodeId id) { return m_timing.timeout[id.value]; });
        return servers;
    }

    /// The winner's story follows those of all servers with a shorter timeout.
    [[nodiscard]] QString reasonFor(NodeId chosen) const
    {
        QStringList stories;
        for (const NodeId id : byTimeout())
            if (chosen == m_race.winner
                && m_timing.timeout[id.value] < m_timing.timeout[chosen.value])
                stories << storyOf(id);
        return (stories << storyOf(chosen)).join(u'\n');
    }

    [[nodiscard]] QString run(const Question &question, NodeId chosen) const
    {
        Demo demo(m_position, question.title);
        demo.add("net delay=%1ms", m_timing.delay);
        m_position.up().forEach([&](NodeId id) {
            demo.add("set %1 electionTimeout=%2 heartbeat=50", id, m_timing.timeout[id.value]);
            if (m_timing.slow && id != m_timing.slow)
                demo.add("net %1 %2 delay=%3ms", id, *m_timing.slow, m_timing.slowDelay);
        });
        QStringList facts;
        for (const NodeId id : byTimeout())
            facts << filled(tr("The election timeout of %1 is %2 ms."), id,
                            m_timing.timeout[id.value]);
        demo.say((facts + question.facts).join(u'\n'), chosen);
        for (const Race::Election &election : m_race.elections) {
            demo.add("at %1us", election.at * 1000 + 1);
            demo.say(startOf(election), election.candidate);
        }
        demo.add("run until leader within 300ms");
        demo.add("expect %1 state=Leader", *m_race.winner);
        demo.say(reasonFor(chosen), chosen);
        return demo.text();
    }

    Timing m_timing;
    Race m_race;
};

} // namespace

std::shared_ptr<const Case> makeWhoWins(Dice &dice, Grade grade)
{
    return std::make_shared<WhoWinsCase>(dice, grade);
}

} // namespace flotilla::practice
