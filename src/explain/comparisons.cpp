#include "explain/comparisons.h"

#include "model/raft_facts.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Works out from the log of `leader` which value nextIndex had right after its election. The
/// result can be too high once the leader has compacted entries of its own term.
Index initialNextIndexOf(const ServerView &leader)
{
    const Log &log = leader.log;
    return log.lastTerm() == leader.status.currentTerm && log.has(log.lastIndex())
               ? log.firstIndexOfTermAt(log.lastIndex())
               : log.lastIndex().next();
}

/// True if an AppendEntries from `leader` to `peer`, or a reply to one, is in flight in the
/// leader's term.
bool isAppendInFlight(const ClusterView &view, const ServerView &leader, NodeId peer)
{
    return std::ranges::any_of(view.inFlight, [&](const MessageView &flying) {
        const Message &message = *flying.message;
        return message.term == leader.status.currentTerm
               && std::minmax(message.from, message.to) == std::minmax(leader.id, peer)
               && (message.to == peer ? std::holds_alternative<AppendEntries>(message.body)
                                      : std::holds_alternative<AppendEntriesReply>(message.body));
    });
}

/// True if a reply is in flight that rejects an AppendEntries of `server` for its old term, and
/// `server` has not reached the term of that reply yet.
bool isBeingRejectedAsLeader(const ClusterView &view, const ServerView &server)
{
    return std::ranges::any_of(view.inFlight, [&](const MessageView &flying) {
        const Message &message = *flying.message;
        return message.to == server.id && message.term > server.status.currentTerm
               && std::holds_alternative<AppendEntriesReply>(message.body);
    });
}

/// True if the vote of `voter` for `candidate` depends on comparing their logs, and not on the term
/// or on an earlier vote. While the RequestVote is in flight, the answer is predicted by the rules
/// of Figure 2. Otherwise it is inferred from the voter's state. For that, `candidate` must have
/// Role::Candidate and the same term as the voter.
bool isVoteDecidedByLogs(const ClusterView &view, const ServerView &candidate,
                         const ServerView &voter)
{
    for (const MessageView &flying : view.inFlight) {
        const Message &message = *flying.message;
        if (message.from == candidate.id && message.to == voter.id
            && std::holds_alternative<RequestVote>(message.body)) {
            const Verdict verdict = verdictOnVote(message, voter.status, voter.log);
            return verdict == Verdict::Granted || verdict == Verdict::LogBehind;
        }
    }
    if (candidate.status.role != Role::Candidate
        || voter.status.currentTerm != candidate.status.currentTerm)
        return false;
    if (voter.status.votedFor)
        return voter.status.votedFor == candidate.id;
    return carriesMessages(view.links, candidate.id, voter.id)
           && endOf(voter.log) > endOf(candidate.log);
}

} // namespace

std::vector<LogProbe> logProbesOf(const ClusterView &view, const ServerView &leader)
{
    std::vector<LogProbe> probes;
    const Status &status = leader.status;
    for (const ServerView &peer : view.servers) {
        const Index next = status.nextIndex.at(peer.id.value);
        if (!status.peers.contains(peer.id) || !peer.up
            || !carriesMessages(view.links, leader.id, peer.id)
            || peer.status.currentTerm > status.currentTerm || next < leader.log.firstIndex()
            || next > initialNextIndexOf(leader) || status.matchIndex.at(peer.id.value) != Index{})
            continue;
        AppendEntries request;
        request.prevLogIndex = next.previous();
        request.prevLogTerm = leader.log.termAt(request.prevLogIndex);
        const bool matches = verdictOnAppend(request, peer.log) == Verdict::Plain;
        const bool conflicts = peer.log.has(next) && leader.log.has(next)
                               && peer.log.termAt(next) != leader.log.termAt(next);
        if (next < initialNextIndexOf(leader)
            || ((!matches || conflicts) && isAppendInFlight(view, leader, peer.id)
                && !isBeingRejectedAsLeader(view, peer)))
            probes.push_back({peer.id, request.prevLogIndex, matches});
    }
    return probes;
}

std::vector<Argument::Cell> entriesDecidingVotes(const ClusterView &view)
{
    NodeSet compared;
    for (const ServerView &candidate : view.servers) {
        if (!candidate.up || !seeksVotes(candidate.status.role))
            continue;
        for (const ServerView &voter : view.servers)
            if (voter.up && endOf(voter.log) != endOf(candidate.log)
                && isVoteDecidedByLogs(view, candidate, voter)) {
                compared.insert(candidate.id);
                compared.insert(voter.id);
            }
    }
    std::vector<Argument::Cell> cells;
    compared.forEach([&](NodeId id) { // For an empty log, frame the empty cell at index 1.
        cells.push_back({id, std::max(view.server(id)->log.lastIndex(), Index{1})});
    });
    return cells;
}

} // namespace flotilla
