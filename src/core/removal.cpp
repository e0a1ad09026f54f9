// Implements the option `quietWhenRemoved`. Without it, a server that does not know of its removal
// keeps starting elections and deposing leaders (dissertation, 4.2.3).

#include "core/members.h"

#include <utility>

namespace flotilla {

/// Stops replicating to each removed server that has stored its committed removal, or that has not
/// replied for a long time. Until then, the leader keeps sending to the server, so that the server
/// learns of its removal.
void Raft::dismissDeparting()
{
    auto &leader = std::get<Leader>(m_role);
    const bool isCommitted = m_membersIndex <= m_status.commitIndex;
    NodeSet dismissed;
    leader.departing.forEach([&](NodeId peer) {
        const bool hasRemoval = m_status.matchIndex.at(peer.value) >= m_membersIndex;
        if (isCommitted && hasRemoval)
            // This last message carries the leaderCommit that covers the removal.
            replicateTo(peer);
        else if (!isSilent(peer))
            return;
        dismissed.insert(peer);
    });
    leader.departing = leader.departing - dismissed;
    followMembers();
}

/// Takes a snapshot as soon as this server's removal is committed, so that the server still knows
/// of its removal after a restart. A restart loses commitIndex, but a snapshot is known to be
/// committed.
void Raft::keepOwnRemoval()
{
    if (isVoter() || m_membersIndex > m_status.commitIndex
        || !mayStartElections(m_identity, m_log, m_status.snapshotIndex))
        return;
    compact();
    // Disables the timer, since this server may no longer start elections.
    resetElectionTimer();
}

/// Filters messages from a server that has missed its own removal. It ignores that server's replies
/// with a higher term, and answers its RequestVote with a removal notice. Returns true if the
/// message needs no further handling.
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

/// Makes this candidate a follower that starts no elections, after a member has replied that this
/// server was removed.
void Raft::takeRemoval()
{
    m_isRemoved = true;
    becomeFollower(std::nullopt);
    // Disables the timer, since this server may no longer start elections.
    resetElectionTimer();
}

} // namespace flotilla
