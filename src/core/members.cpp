#include "core/members.h"

#include <algorithm>

namespace flotilla {

bool mayStartElections(const Identity &identity, const Log &log, Index commitIndex)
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

bool Raft::mayStand() const
{
    return !m_isRemoved && mayStartElections(m_identity, m_log, m_status.commitIndex);
}

void Raft::adoptMembers()
{
    const auto latest = m_log.members();
    const Configuration members = latest ? latest->configuration : Configuration{m_identity.voters};
    m_membersIndex = latest ? latest->index : Index{};
    if (members == m_members)
        return;
    m_members = members;
    if (auto *leader = std::get_if<Leader>(&m_role)) {
        leader->departing =
            m_options.quietWhenRemoved ? m_status.peers - m_members.members() : NodeSet();
        followMembers();
    } else if (m_timerDue.isNever() == mayStand()) {
        resetElectionTimer();
    }
}

/// Updates the leader's set of peers, and resets the replication state of added and removed peers.
/// The peers are the other members. With the option `quietWhenRemoved`, they also include removed
/// servers that the leader is still trying to inform of their removal.
void Raft::followMembers()
{
    auto &leader = std::get<Leader>(m_role);
    const NodeSet peers = (m_members.members() | leader.departing) - only(m_identity.self);
    (m_status.peers - peers).forEach([&](NodeId gone) {
        m_status.nextIndex[gone.value] = m_status.matchIndex[gone.value] = {};
        Progress &progress = leader.of(gone);
        progress.sentIndex = {};
        progress.inFlight.clear();
        progress.sending.reset();
        progress.isBehindLimit = progress.isProbed = progress.isCatchingUp = false;
    });
    // "Reinitialized after election: nextIndex to leader last log index + 1, matchIndex to 0."
    (peers - m_status.peers).forEach([&](NodeId peer) {
        m_status.nextIndex[peer.value] = m_log.lastIndex().next();
        m_status.matchIndex[peer.value] = {};
        leader.of(peer).heard = m_now;
        leader.of(peer).isProbed = true;
    });
    m_status.peers = peers;
}

bool Raft::changesMembers() const
{
    const auto *leader = std::get_if<Leader>(&m_role);
    return leader
           && (leader->wanted || m_members.isJoint() || m_membersIndex > m_status.commitIndex);
}

NodeSet Raft::joining() const
{
    const auto *leader = std::get_if<Leader>(&m_role);
    return leader && leader->wanted ? leader->wanted->voters - m_members.voters : NodeSet();
}

/// Starts a membership change, if this server is the leader and may start one. While a change is
/// waiting for its new voters to catch up, a request that names the current voters cancels it.
void Raft::take(const ChangeMembers &change)
{
    auto *leader = std::get_if<Leader>(&m_role);
    // A leader must have committed an entry of its own term before it changes the membership.
    // Without this rule, single-server changes are unsafe (a bug found in 2015).
    const bool hasCommitted = m_log.termAt(m_status.commitIndex) == m_status.currentTerm;
    const bool mayBegin = !changesMembers() && !isHandingOver() && !change.voters.empty()
                          && (hasCommitted || !holds(Rule::CommitFirst));
    const bool takesBack = !joining().empty() && change.voters == m_members.voters;
    if (!leader || !(mayBegin || takesBack))
        return;
    leader->wanted = Configuration{change.voters, {}, change.learners - change.voters};
    leader->wantedSince = m_now;
    continueChange();
}

void Raft::appendMembers(const Configuration &members)
{
    if (!(members == m_members))
        appendAsLeader(makeCommand(members));
}

/// Appends the next configuration of a membership change, once the previous configuration is
/// committed. New voters must catch up as learners before they are promoted.
void Raft::continueChange()
{
    auto *leader = std::get_if<Leader>(&m_role);
    if (!leader || m_membersIndex > m_status.commitIndex)
        return;
    if (m_members.isJoint()) {
        // "Once C-old,new has been committed, … it is now safe for the leader to create a log entry
        // describing C-new and replicate it to the cluster" (§6).
        appendMembers({m_members.next, {}, m_members.learners});
        return;
    }
    if (!leader->wanted)
        return;
    const Configuration wanted = *leader->wanted;
    const NodeSet joining = this->joining();
    const NodeSet unknown = joining - m_members.learners;
    // "New servers join the cluster as non-voting members … Once the new servers have caught up
    // with the rest of the cluster, the reconfiguration can proceed" (§6).
    if (!unknown.empty())
        return appendMembers({m_members.voters,
                              {},
                              (m_members.learners | joining | wanted.learners) - m_members.voters});
    const NodeSet behind = joining.where(
        [&](NodeId id) { return m_status.matchIndex[id.value] < m_status.commitIndex; });
    if (!behind.empty())
        return giveUpOnSilence(behind);
    leader->wanted.reset();
    // Skipping joint consensus is safe only if at most one voter differs (dissertation, 4.1). Check
    // that here, because the `membership` option may have changed since the request.
    const std::size_t differing = (joining | (m_members.voters - wanted.voters)).size();
    if (differing <= (m_options.membership == Membership::Single ? 1U : 0U))
        appendMembers(wanted);
    else
        appendMembers({m_members.voters, wanted.voters, wanted.learners});
}

/// Cancels the membership change if a server in `awaited` stays silent for `joinTimeout` during the
/// change. An unavailable new server would otherwise block all other changes (dissertation, 4.2.1).
/// That server remains a learner. Does nothing if `joinTimeout` is 0.
void Raft::giveUpOnSilence(NodeSet awaited)
{
    auto &leader = std::get<Leader>(m_role);
    if (m_options.joinTimeout == Duration{})
        return;
    awaited.forEach([&](NodeId id) {
        const Instant since = std::max(leader.wantedSince, leader.of(id).heard);
        if (!leader.wanted || m_now - since < m_options.joinTimeout)
            return;
        leader.wanted.reset();
        note(NoteChangeGivenUp{id});
    });
}

/// "The leader steps down (returns to follower state) once it has committed the C-new log entry"
/// (§6).
void Raft::stepDownIfRemoved()
{
    if (!std::holds_alternative<Leader>(m_role) || isVoter()
        || m_membersIndex > m_status.commitIndex)
        return;
    becomeFollower(std::nullopt);
    note(NoteSteppedDown{true});
}

} // namespace flotilla
