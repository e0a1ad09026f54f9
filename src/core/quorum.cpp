#include "core/raft.h"

namespace flotilla {

/// "Agreement (for elections and entry commitment) requires separate majorities from both the old
/// and new configurations" (§6).
std::array<NodeSet, 2> Raft::quorums() const
{
    if (m_members.isJoint() && !holds(Rule::JointMajorities))
        return {m_members.next, {}};
    return {m_members.voters, m_members.next};
}

std::size_t Raft::majorityOf(NodeSet voters) const
{
    const std::size_t half = voters.size() / 2;
    return holds(Rule::Majority) ? half + 1 : std::max<std::size_t>(half, 1);
}

bool Raft::hasMajorityOfVotes() const
{
    const auto sets = quorums();
    return std::all_of(sets.begin(), sets.end(), [this](NodeSet voters) {
        return voters.empty()
               || (m_status.votesGranted & voters).size() + m_repeatedVotes >= majorityOf(voters);
    });
}

/// Starts a new round of heartbeats, if the options need round numbers. Followers echo the number,
/// so the leader can recognise the replies to messages that it sends from now on.
void Raft::beginRound()
{
    auto &leader = std::get<Leader>(m_role);
    leader.lease = m_options.read == ReadBy::Lease ? m_options.electionTimeoutMin : Duration{};
    if (m_options.countsRounds()) {
        leader.rounds.push_back({++leader.lastRound, m_now, leader.lease});
        confirmRounds(); // A single voter is a majority without any reply.
    } else if (!leader.rounds.empty()) {
        // Rounds are no longer counted, so new messages repeat the latest round's number. They ask
        // for no lease, so a reply with that number must not be taken to grant one.
        leader.rounds.back().lease = {};
    }
}

/// Records a reply from `peer`. `round` is the number of the heartbeat round that the reply
/// confirms, or 0 if it confirms none. A confirmation means that the peer follows this leader in
/// this term. `leaseShortBy` is the part of the requested lease that the peer refused, in
/// microseconds.
void Raft::heardFrom(NodeId peer, std::uint64_t round, std::uint64_t leaseShortBy)
{
    auto &leader = std::get<Leader>(m_role);
    leader.of(peer).heard = m_now;
    if (!m_options.countsRounds() || round > leader.lastRound || round <= leader.of(peer).round)
        return;
    leader.of(peer).round = round;
    if (const Round *answered = findRound(round)) {
        const Duration granted =
            answered->lease - Duration{static_cast<std::int64_t>(leaseShortBy)};
        Instant &until = leader.of(peer).leaseUntil;
        until = std::max(until, answered->sent + granted);
    }
    confirmRounds();
}

/// Returns the heartbeat round with this `number`, or nullptr if `number` is 0 or the round was
/// discarded. `number` must not exceed the latest round's number.
const Raft::Round *Raft::findRound(std::uint64_t number) const
{
    const auto &rounds = std::get<Leader>(m_role).rounds;
    if (rounds.empty() || number < rounds.front().number)
        return nullptr;
    return &rounds[static_cast<std::size_t>(number - rounds.front().number)];
}

void Raft::confirmRounds()
{
    // Confirmed rounds are kept for a while, for followers that reply later than the majority.
    constexpr std::size_t kRoundsKept = 16;
    auto &leader = std::get<Leader>(m_role);
    leader.confirmedRound =
        std::max(leader.confirmedRound,
                 onMajority([&](NodeId id) { return leader.of(id).round; }, leader.lastRound));
    if (const Round *confirmed = findRound(leader.confirmedRound))
        leader.confirmedSince = confirmed->sent;
    auto &rounds = leader.rounds;
    while (!rounds.empty()
           && (!isWithinLease(rounds.front().sent)
               || (rounds.front().number <= leader.confirmedRound && rounds.size() > kRoundsKept)))
        rounds.pop_front();
}

bool Raft::isSilent(NodeId peer) const
{
    return m_now - std::get<Leader>(m_role).of(peer).heard
           > m_options.electionTimeoutMax * kSilentTimeouts;
}

/// Returns the time at which the leader loses its quorum unless more replies arrive. That is one
/// maximum election timeout after it last heard from a majority. At some points, such as its
/// election, the leader counts peers as heard to give them time to reply.
Instant Raft::quorumUntil() const
{
    return onMajority([&](NodeId id) { return std::get<Leader>(m_role).of(id).heard; }, m_now)
           + m_options.electionTimeoutMax;
}

/// "A leader in Raft steps down if an election timeout elapses without a successful round of
/// heartbeats to a majority of its cluster" (dissertation, 6.2).
void Raft::stepDownWithoutQuorum()
{
    becomeFollower(std::nullopt);
    note(NoteSteppedDown{});
}

bool Raft::isWithinLease(std::optional<Instant> since) const
{
    return since && m_now - *since < m_options.electionTimeoutMin;
}

/// "If a server receives a RequestVote request within the minimum election timeout of hearing from
/// a current leader, it does not update its term or grant its vote" (§6; dissertation, 4.2.3).
bool Raft::ignores(const RequestVote &request) const
{
    if (request.transfer)
        return false;
    // This server has granted a leader a lease, which is a promise not to vote before
    // `m_noVoteBefore`. The promise holds even if the options have changed since.
    if (m_now < m_noVoteBefore)
        return true;
    if (!request.preVote && !m_options.checkQuorum)
        return false;
    const auto *leader = std::get_if<Leader>(&m_role);
    return isWithinLease(leader ? leader->confirmedSince : m_heardLeader)
           || (m_options.checkQuorum && isWithinLease(m_restarted));
}

} // namespace flotilla
