#include "core/raft.h"

namespace flotilla {

/// "Agreement (for elections and entry commitment) requires separate majorities from both the old and new
/// configurations" (§6).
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

/// What goes out from now on is answered with a higher number than all before.
void Raft::beginRound()
{
    auto &leader = std::get<Leader>(m_role);
    if (!m_options.countsRounds())
        return;
    leader.openRounds.emplace_back(++leader.lastRound, m_now);
    confirmRounds(); // a server alone is a majority
}

void Raft::heardFrom(NodeId peer, std::uint64_t round)
{
    auto &leader = std::get<Leader>(m_role);
    leader.heard[peer.value] = m_now;
    if (round <= leader.lastRound && round > leader.round[peer.value]) {
        leader.round[peer.value] = round;
        confirmRounds();
    }
}

void Raft::confirmRounds()
{
    auto &leader = std::get<Leader>(m_role);
    leader.confirmedRound =
        std::max(leader.confirmedRound, onMajority(leader.round, leader.lastRound));
    auto &open = leader.openRounds;
    for (; !open.empty() && open.front().first <= leader.confirmedRound; open.pop_front())
        leader.confirmedSince = open.front().second;
    while (!open.empty() && !isWithinLease(open.front().second))
        open.pop_front(); // whenever it is confirmed, its time is over
}

/// When a majority will have been silent for too long.
Instant Raft::quorumUntil() const
{
    return onMajority(std::get<Leader>(m_role).heard, m_now) + m_options.electionTimeoutMax;
}

/// "A leader in Raft steps down if an election timeout elapses without a successful round of heartbeats
/// to a majority of its cluster" (dissertation, 6.2).
void Raft::stepDownWithoutQuorum()
{
    becomeFollower(std::nullopt);
    note(NoteSteppedDown{});
}

bool Raft::isWithinLease(std::optional<Instant> since) const
{
    return since && m_now - *since < m_options.electionTimeoutMin;
}

/// "If a server receives a RequestVote request within the minimum election timeout of hearing from a
/// current leader, it does not update its term or grant its vote" (§6; dissertation, 4.2.3).
bool Raft::ignores(const RequestVote &request) const
{
    if (request.transfer || (!request.preVote && !m_options.checkQuorum))
        return false;
    const auto *leader = std::get_if<Leader>(&m_role);
    return isWithinLease(leader ? leader->confirmedSince : m_heardLeader)
           || (m_options.checkQuorum && isWithinLease(m_restarted));
}

} // namespace flotilla
