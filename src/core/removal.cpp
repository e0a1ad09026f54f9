// Implements the option `quietWhenRemoved`. Without it, a server that does not know of its removal
// keeps starting elections, and can depose leaders (dissertation, 4.2.3).

#include "core/members.h"

#include <utility>

namespace flotilla {

/// Stops replicating to removed servers that need no more messages. The leader keeps sending to a
/// removed server so that it learns of its removal. That ends once the removal is committed and the
/// server has stored it, or once the server has not replied for a long time (see isSilent()).
void Raft::dismissDeparting()
{
    auto &leader = std::get<Leader>(m_role);
    const bool isCommitted = m_membersIndex <= m_status.commitIndex;
    NodeSet dismissed;
    leader.departing.forEach([&](NodeId peer) {
        const bool hasRemoval = m_status.matchIndex.at(peer.value) >= m_membersIndex;
        if (isCommitted && hasRemoval)
            // Send a last message, so that the peer can learn that its removal is committed.
            replicateTo(peer);
        else if (!isSilent(peer))
            return;
        dismissed.insert(peer);
    });
    leader.departing = leader.departing - dismissed;
    followMembers();
}

/// Keeps this server from starting elections after a restart, once its removal from the voters is
/// committed. A restart loses commitIndex, but a snapshot is known to be committed. So the server
/// takes a snapshot that includes the removal, if it needs one.
void Raft::keepOwnRemoval()
{
    if (isVoter() || m_membersIndex > m_status.commitIndex
        || !mayStartElections(m_identity, m_log, m_status.snapshotIndex))
        return;
    compact();
    // Disables the timer, since this server may no longer start elections.
    resetElectionTimer();
}

/// Filters messages from a server that may have missed its own removal. Returns true if the message
/// needs no further handling.
///
/// A replication reply with a higher term is ignored if the sender is not a member. A candidate is
/// told of its removal if the latest membership change is committed and leaves it without a vote.
/// The candidate is not told if its log is newer than this server's.
bool Raft::turnAwayRemoved(const Message &message)
{
    if (std::holds_alternative<AppendEntriesReply>(message.body)
        || std::holds_alternative<InstallSnapshotReply>(message.body))
        return message.term > m_status.currentTerm && !m_members.members().contains(message.from);
    const auto *request = std::get_if<RequestVote>(&message.body);
    if (request == nullptr || m_membersIndex == Index{} || m_membersIndex > m_status.commitIndex
        || m_members.allVoters().contains(message.from))
        return false;
    // If the candidate's log is more up-to-date than this server's, it may contain a configuration
    // that makes the candidate a voter again. So do not tell the candidate that it was removed.
    if (std::pair(request->lastLogTerm, request->lastLogIndex)
        > std::pair(m_log.lastTerm(), m_log.lastIndex()))
        return false;
    send(message.from, message.term, RequestVoteReply{false, request->preVote, true});
    return true;
}

/// Makes this candidate a follower, after a member has replied that this server was removed. The
/// server starts no more elections until it hears from a leader or restarts.
void Raft::takeRemoval()
{
    m_isRemoved = true;
    becomeFollower(std::nullopt);
    // Disables the timer, since this server may no longer start elections.
    resetElectionTimer();
}

} // namespace flotilla
