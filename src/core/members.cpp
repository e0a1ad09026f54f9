#include "core/members.h"

#include <algorithm>

namespace flotilla {

bool mayStand(const Identity &identity, const Log &log, Index commitIndex)
{
    const auto isVoterBy = [&](const std::optional<Log::Members> &members) {
        return (members ? members->configuration.allVoters() : identity.voters)
            .contains(identity.self);
    };
    const auto latest = log.members();
    return isVoterBy(latest)
           || (latest && latest->index > commitIndex
               && isVoterBy(log.membersAt(latest->index.previous())));
}

void Raft::adoptMembers()
{
    const auto latest = m_log.members();
    const Configuration members = latest ? latest->configuration : Configuration{m_identity.voters};
    m_membersIndex = latest ? latest->index : Index{};
    if (members == m_members)
        return;
    m_members = members;
    if (std::holds_alternative<Leader>(m_role))
        followMembers();
    else if (m_timerDue.isNever() == mayStand(m_identity, m_log, m_status.commitIndex))
        resetElectionTimer();
}

/// A leader's peers are the other members.
void Raft::followMembers()
{
    auto &leader = std::get<Leader>(m_role);
    NodeSet peers = m_members.members();
    peers.erase(m_identity.self);
    (m_status.peers - peers).forEach([&](NodeId gone) {
        m_status.nextIndex[gone.value] = m_status.matchIndex[gone.value] = {};
        leader.sentIndex[gone.value] = {};
        leader.inFlight[gone.value].clear();
        leader.snapshots.erase(gone);
        leader.behindLimit.erase(gone);
        leader.probed.erase(gone);
    });
    // "Reinitialized after election: nextIndex to leader last log index + 1, matchIndex to 0."
    (peers - m_status.peers).forEach([&](NodeId peer) {
        m_status.nextIndex[peer.value] = m_log.lastIndex().next();
        m_status.matchIndex[peer.value] = {};
        leader.heard[peer.value] = m_now;
        leader.probed.insert(peer);
    });
    m_status.peers = peers;
}

bool Raft::changesMembers() const
{
    const auto *leader = std::get_if<Leader>(&m_role);
    return leader
           && (leader->wanted || m_members.isJoint() || m_membersIndex > m_status.commitIndex);
}

void Raft::take(const ChangeMembers &change)
{
    auto *leader = std::get_if<Leader>(&m_role);
    // "A leader must have committed an entry of its term" before it changes members: the fault found in 2015.
    const bool hasCommitted = m_log.termAt(m_status.commitIndex) == m_status.currentTerm;
    if (!leader || changesMembers() || isHandingOver() || change.voters.empty()
        || (!hasCommitted && holds(Rule::CommitFirst)))
        return;
    leader->wanted = Configuration{change.voters, {}, change.learners - change.voters};
    continueChange();
}

void Raft::appendMembers(const Configuration &members)
{
    if (!(members == m_members))
        appendAsLeader(makeCommand(members));
}

/// Each step of a change begins when the one before is committed.
void Raft::continueChange()
{
    auto *leader = std::get_if<Leader>(&m_role);
    if (!leader || m_membersIndex > m_status.commitIndex)
        return;
    if (m_members.isJoint()) {
        // "Once C-old,new has been committed, … it is now safe for the leader to create a log entry describing
        // C-new and replicate it to the cluster" (§6).
        appendMembers({m_members.next, {}, m_members.learners});
        return;
    }
    if (!leader->wanted)
        return;
    const Configuration wanted = *leader->wanted;
    const NodeSet joining = wanted.voters - m_members.voters;
    const NodeSet unknown = joining - m_members.learners;
    // "New servers join the cluster as non-voting members … Once the new servers have caught up with the rest
    // of the cluster, the reconfiguration can proceed" (§6).
    if (!unknown.empty())
        return appendMembers({m_members.voters,
                              {},
                              (m_members.learners | joining | wanted.learners) - m_members.voters});
    bool haveCaughtUp = true;
    joining.forEach([&](NodeId id) {
        haveCaughtUp = haveCaughtUp && m_status.matchIndex[id.value] >= m_status.commitIndex;
    });
    if (!haveCaughtUp)
        return;
    leader->wanted.reset();
    if (wanted.voters == m_members.voters || m_options.membership == Membership::Single)
        appendMembers(wanted);
    else
        appendMembers({m_members.voters, wanted.voters, wanted.learners});
}

/// "The leader steps down (returns to follower state) once it has committed the C-new log entry" (§6).
void Raft::stepDownIfRemoved()
{
    if (!std::holds_alternative<Leader>(m_role) || isVoter()
        || m_membersIndex > m_status.commitIndex)
        return;
    becomeFollower(std::nullopt);
    note(NoteSteppedDown{true});
}

} // namespace flotilla
