#include "practice/kinds/election_race.h"

#include <map>
#include <utility>

namespace flotilla::practice {

namespace {

/// The simulation gives up at this time. Timeouts are at least 150 ms, so no timer expires twice
/// before it.
constexpr unsigned kRaceEndMillis = 300;

class ElectionRaceRunner {
public:
    ElectionRaceRunner(MiniCluster cluster, const RaceTiming &timing)
        : m_cluster(std::move(cluster)), m_timing(timing)
    {
        m_cluster.up().forEach([&](NodeId id) {
            m_events.emplace(std::pair(timing.electionTimeoutsMillis[id.value], id),
                             PendingEvent{});
        });
    }

    ElectionRace run()
    {
        while (!m_events.empty()) {
            const auto [key, event] = *m_events.begin();
            m_events.erase(m_events.begin());
            const auto [now, server] = key;
            if (m_race.winner && now > m_race.wonAtMillis)
                break;
            if (now >= kRaceEndMillis || hasAmbiguousOrder(key, event))
                return {};
            if (event.type == RaceEventType::Timeout)
                handleTimeout(server, now);
            else if (event.type == RaceEventType::Request)
                handleRequestVote(server, now, event.election);
            else if (!handleVoteReply(now, event))
                return {};
        }
        const bool endsClearly =
            !m_race.elections.empty() && m_race.elections.back().atMillis < m_race.wonAtMillis;
        return endsClearly ? m_race : ElectionRace{};
    }

private:
    enum class RaceEventType { Timeout, Request, Reply };
    struct PendingEvent {
        RaceEventType type = RaceEventType::Timeout;
        std::size_t election = 0;
        NodeId voter = {};
        unsigned term = 0; ///< The voter's term, in a reply.
        bool isGranted = false;
    };
    using TimeAndServer = std::pair<unsigned, NodeId>;

    /// True if the next queued event has the time and server in `key`, so that it could be handled
    /// before or after `event`. The exception is two replies with the same term, for which the
    /// result is false.
    [[nodiscard]] bool hasAmbiguousOrder(const TimeAndServer &key, const PendingEvent &event) const
    {
        if (m_events.empty() || m_events.begin()->first != key)
            return false;
        const PendingEvent &next = m_events.begin()->second;
        return event.type != RaceEventType::Reply || next.type != RaceEventType::Reply
               || event.term != next.term;
    }

    void send(NodeId from, NodeId to, unsigned now, const PendingEvent &event)
    {
        const bool isSlow = from == m_timing.slowServer || to == m_timing.slowServer;
        m_events.emplace(
            TimeAndServer(
                now + (isSlow ? m_timing.slowServerDelayMillis : m_timing.messageDelayMillis), to),
            event);
    }

    void handleTimeout(NodeId server, unsigned now)
    {
        if (m_serversWithResetTimer.contains(server))
            return;
        m_cluster.startElection(server, {});
        (m_cluster.up() - only(server)).forEach([&](NodeId to) {
            send(server, to, now, {RaceEventType::Request, m_race.elections.size()});
        });
        m_race.elections.push_back({server, now, m_cluster[server].term, only(server), {}});
    }

    void handleRequestVote(NodeId server, unsigned now, std::size_t number)
    {
        ElectionRace::Election &election = m_race.elections[number];
        MiniServerState &voter = m_cluster[server];
        voter.adoptTermIfHigher(election.term);
        const bool isFree = voter.term == election.term && !voter.votedFor;
        const bool isGranted = isFree && !m_cluster[election.candidate].isLessUpToDateThan(voter);
        if (isGranted) {
            voter.votedFor = election.candidate;
            m_serversWithResetTimer.insert(server);
            m_race.votes.push_back({server, election.candidate, now});
        } else if (!isFree) {
            election.votersReachedTooLate.insert(server);
        }
        send(server, election.candidate, now,
             {RaceEventType::Reply, number, server, voter.term, isGranted});
    }

    /// Handles `reply` at the candidate. A granted vote is counted if the server is still a
    /// candidate, and a majority makes it the leader. Returns false if a second server wins at the
    /// same time.
    bool handleVoteReply(unsigned now, const PendingEvent &reply)
    {
        ElectionRace::Election &election = m_race.elections[reply.election];
        MiniServerState &candidate = m_cluster[election.candidate];
        candidate.adoptTermIfHigher(reply.term);
        if (!reply.isGranted || candidate.role != Role::Candidate)
            return true;
        election.votes.insert(reply.voter);
        if (election.votes.size() < m_cluster.majority())
            return true;
        candidate.role = Role::Leader;
        m_race.wonAtMillis = now;
        return !std::exchange(m_race.winner, election.candidate);
    }

    MiniCluster m_cluster;
    const RaceTiming &m_timing;
    std::multimap<TimeAndServer, PendingEvent> m_events;
    /// The servers that have reset their election timer by granting a vote.
    NodeSet m_serversWithResetTimer;
    ElectionRace m_race;
};

} // namespace

ElectionRace runElectionRace(const MiniCluster &cluster, const RaceTiming &timing)
{
    return ElectionRaceRunner(cluster, timing).run();
}

} // namespace flotilla::practice
