#include "own_raft/recorded_view.h"

#include <algorithm>

namespace flotilla {

namespace {

Term termFromRecording(std::int64_t value)
{
    return {static_cast<std::uint64_t>(std::max<std::int64_t>(value, 0))};
}

NodeId nodeIdFromRecording(std::size_t server)
{
    return {static_cast<std::uint8_t>(server)};
}

/// Converts a recorded number to an Index. Clamps it, because a faulty program can record any
/// value.
Index indexFromRecording(std::int64_t value)
{
    return {static_cast<std::uint32_t>(std::clamp<std::int64_t>(value, 0, 0x7fffffff))};
}

} // namespace

RecordedView::RecordedView(const std::vector<std::string> &names)
{
    for (std::size_t i = 0; i < names.size(); ++i) {
        ServerView &server = m_servers.emplace_back();
        server.id = nodeIdFromRecording(i);
        server.name = names[i];
        server.traits.showsFields = false;
        server.traits.marksFindings = true;
    }
}

void RecordedView::updateServer(const RecordedStep &step, const RecordedServer &now)
{
    ServerView &server = m_servers[step.server];
    const Instant at{step.micros};
    if (server.up && !now.isUp)
        server.downSince = at;
    server.up = now.isUp;
    server.log = now.log;
    Status &status = server.status;
    const bool isNewTerm = status.currentTerm != termFromRecording(now.term);
    if (isNewTerm)
        server.leader.reset();
    status.currentTerm = termFromRecording(now.term);
    status.votedFor.reset();
    if (now.vote >= 0 && now.vote < static_cast<std::int64_t>(m_servers.size()))
        status.votedFor = nodeIdFromRecording(static_cast<std::size_t>(now.vote));
    status.lastLogIndex = now.log.lastIndex();
    status.lastLogTerm = now.log.lastTerm();
    // A faulty program can commit entries that it does not have, but only existing entries can be
    // drawn as committed.
    status.commitIndex = std::min(indexFromRecording(now.commit), status.lastLogIndex);
    status.lastApplied = std::min(indexFromRecording(now.applied), status.commitIndex);
    if (now.role != status.role || isNewTerm)
        status.votesGranted = {};
    status.role = now.role;
    if (now.role == Role::Candidate)
        status.votesGranted.insert(server.id);
    status.peers = {};
    if (now.role == Role::Leader) {
        server.leader = server.id;
        for (std::size_t peer = 0; peer < m_servers.size(); ++peer) {
            if (peer == step.server)
                continue;
            status.peers.insert(nodeIdFromRecording(peer));
            status.nextIndex[peer] = indexFromRecording(now.next[peer]);
            status.matchIndex[peer] = indexFromRecording(now.match[peer]);
        }
    } else {
        status.nextIndex = {};
        status.matchIndex = {};
    }
    const RecordedRequest &request = step.request;
    if (step.kind == RecordedStep::Kind::Handler && request.kind == RequestKind::Append
        && request.from && *request.from >= 0
        && *request.from < static_cast<std::int64_t>(m_servers.size()) && request.term == now.term
        && now.role == Role::Follower)
        server.leader = nodeIdFromRecording(static_cast<std::size_t>(*request.from));
}

void RecordedView::addGrantedVote(std::uint8_t candidate, std::uint8_t voter)
{
    if (m_servers[candidate].status.role == Role::Candidate)
        m_servers[candidate].status.votesGranted.insert(nodeIdFromRecording(voter));
}

MessagePtr requestMessageOf(const RecordedStep &call, const Log &log)
{
    const RecordedRequest &request = call.request;
    Message message{nodeIdFromRecording(call.server), nodeIdFromRecording(call.to),
                    termFromRecording(request.term.value_or(0)), RequestVote{}};
    if (request.kind == RequestKind::Append) {
        const Index prev = indexFromRecording(request.prevIndex);
        message.body = AppendEntries{
            prev, termFromRecording(request.prevTerm.value_or(0)),
            request.entries ? *request.entries
                            : log.slice(prev.next(), static_cast<std::size_t>(request.entryCount)),
            indexFromRecording(request.commit.value_or(0))};
    } else if (request.kind == RequestKind::Snapshot) {
        InstallSnapshot snapshot;
        snapshot.lastIncludedIndex = indexFromRecording(request.lastIndex);
        snapshot.lastIncludedTerm = termFromRecording(request.lastTerm.value_or(0));
        snapshot.done = true;
        message.body = std::move(snapshot);
    } else {
        message.body = RequestVote{indexFromRecording(request.lastIndex),
                                   termFromRecording(request.lastTerm.value_or(0)),
                                   request.kind == RequestKind::Other};
    }
    return std::make_shared<const Message>(std::move(message));
}

bool requestSeemsAccepted(const RecordedStep &handler)
{
    if (handler.request.kind == RequestKind::Vote)
        return handler.accepted().value_or(handler.vote && handler.vote == handler.request.from);
    return handler.accepted().value_or(!handler.reply
                                       || handler.reply->term <= handler.request.term);
}

MessagePtr replyMessageOf(const RecordedStep &handler, std::uint8_t to, Term term)
{
    const bool accepted = requestSeemsAccepted(handler);
    Message message{nodeIdFromRecording(handler.server), nodeIdFromRecording(to), term,
                    RequestVoteReply{accepted}};
    if (handler.request.kind == RequestKind::Append) {
        message.body = AppendEntriesReply{
            accepted, accepted ? indexFromRecording(handler.request.lastNewIndex()) : Index{}, {}};
    } else if (handler.request.kind == RequestKind::Snapshot) {
        InstallSnapshotReply reply;
        reply.success = true;
        reply.matchIndex = indexFromRecording(handler.request.lastIndex);
        message.body = reply;
    }
    return std::make_shared<const Message>(std::move(message));
}

} // namespace flotilla
