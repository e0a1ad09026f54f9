// The option quietWhenRemoved. A server that does not know of its removal starts elections and
// deposes leaders (dissertation, 4.2.3).

#include "core/members.h"

#include <utility>

namespace flotilla {

/// A leader sends entries to a removed server until that can be told that its removal is committed.
void Raft::dismissDeparting()
{
    auto &leader = std::get<Leader>(m_role);
    const bool isCommitted = m_membersIndex <= m_status.commitIndex;
    NodeSet dismissed;
    leader.departing.forEach([&](NodeId peer) {
        const bool hasRemoval = m_status.matchIndex.at(peer.value) >= m_membersIndex;
        if (isCommitted && hasRemoval)
            replicateTo(peer); // with leaderCommit
        else if (!isSilent(peer))
            return;
        dismissed.insert(peer);
    });
    leader.departing = leader.departing - dismissed;
    followMembers();
}

/// A restart forgets commitIndex, but a snapshot is known to be committed. So a server takes one as
/// soon as its removal is committed.
void Raft::keepOwnRemoval()
{
    if (isVoter() || m_membersIndex > m_status.commitIndex
        || !mayStartElections(m_identity, m_log, m_status.snapshotIndex))
        return;
    compact();
    resetElectionTimer(); // to never
}

/// Handles a server that has missed its removal. Returns true if the message is dealt with.
bool Raft::turnAwayRemoved(const Message &message)
{
    if (std::holds_alternative<AppendEntriesReply>(message.body)
        || std::holds_alternative<InstallSnapshotReply>(message.body))
        return message.term > m_status.currentTerm && !m_members.members().contains(message.from);
    const auto *request = std::get_if<RequestVote>(&message.body);
    if (request == nullptr || m_membersIndex == Index{} || m_membersIndex > m_status.commitIndex
        || m_members.allVoters().contains(message.from))
        return false;
    // A newer log may have a configuration in which the candidate votes again.
    if (std::pair(request->lastLogTerm, request->lastLogIndex)
        > std::pair(m_log.lastTerm(), m_log.lastIndex()))
        return false;
    send(message.from, message.term, RequestVoteReply{false, request->preVote, true});
    return true;
}

/// A candidate has learned of its removal from a member.
void Raft::takeRemoval()
{
    m_isRemoved = true;
    becomeFollower(std::nullopt);
    resetElectionTimer(); // to never
}

} // namespace flotilla
