#include "etcd/recorder/recorder.h"

#include "etcd/recorder/request_words.h"
#include "explain/message_words.h"
#include "formats/trace/trace_writer.h"
#include "model/text/json_writer.h"
#include "model/text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

what::Remark noteOf(const std::string &text)
{
    what::Remark note{"note", text, ",\"text\":"};
    JsonWriter(note.fields).value(text);
    return note;
}

/// Computes the conflict hint with which a follower rejects an AppendEntries. `log` is the
/// follower's log, and `previous` is the request's prevLogIndex. etcd's rejection carries a
/// different kind of hint, which cannot be used here.
Conflict conflictAt(const Log &log, Index previous)
{
    return log.has(previous) ? Conflict{log.firstIndexOfTermAt(previous), log.termAt(previous)}
                             : Conflict{log.lastIndex().next(), {}};
}

} // namespace

void Recorder::begin(TraceHeader header, EntryCatalog catalog, const std::vector<DiskState> &disks)
{
    m_traceState.reset();
    m_catalog = std::move(catalog);
    m_unconfirmedByReceiver.assign(kMaxServers, {});
    m_lastEventTimeByMember.assign(kMaxServers, {});
    m_notYetForwarded.clear();
    m_leaderByTerm.clear();
    m_openRequestByClient.clear();
    m_lastPolledStatus = {};
    m_preVoteRounds = {};
    m_externalMembers = {};
    m_founders = header.voters;
    m_eventCount = 0;
    m_lastEventTime = {};
    m_heartbeatInterval = header.options.heartbeat;
    for (const DiskState &disk : disks) {
        TraceHeader::Server server{
            Names::serverId(header.servers.size()), {}, logOf(disk).value_or(Log())};
        server.status.currentTerm = {disk.term};
        server.status.votedFor = serverOfMemberId(disk.vote);
        server.status.mirror(server.log);
        server.status.commitIndex = std::min(toIndex(disk.commit), server.log.lastIndex());
        header.servers.push_back(std::move(server));
    }
    m_traceState.emplace();
    m_traceState->begin(header);
    for (TraceSink *sink : m_sinks)
        sink->begin(header);
}

std::optional<NodeId> Recorder::serverOfMemberId(std::uint64_t memberId) const
{
    const auto found = m_catalog.serversByMemberId().find(memberId);
    return found == m_catalog.serversByMemberId().end() ? std::nullopt
                                                        : std::optional(found->second);
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
/// follower" (Figure 2).
void Recorder::adoptHigherTerm(Status &status, std::uint64_t term)
{
    if (term <= status.currentTerm.value)
        return;
    status.currentTerm = {term};
    status.role = Role::Follower;
    status.votedFor.reset();
    status.votesGranted = {};
}

bool Recorder::recordEvent(NodeId node, const Status *status, EventBody body)
{
    if (!m_isInSameTimestampScope)
        m_lastEventTime = std::max(m_lastEventTime + Duration{1}, m_callbacks.now());
    Event event{m_eventCount + 1, m_lastEventTime, node, status, std::move(body)};
    if (auto problem = m_traceState->prepare(event)) {
        if (!m_firstInconsistency)
            m_firstInconsistency = std::string(eventName(event)) + ": " + *problem;
        return false;
    }
    ++m_eventCount;
    for (TraceSink *sink : m_sinks)
        sink->take(event, m_traceState->namesAfter());
    m_traceState->commit(event);
    if (node.isServer())
        m_lastEventTimeByMember[node.value] = m_lastEventTime;
    m_callbacks.onEventRecorded();
    return true;
}

QScopedValueRollback<bool> Recorder::sameTimestampScope()
{
    if (!m_isInSameTimestampScope)
        m_lastEventTime = std::max(m_lastEventTime + Duration{1}, m_callbacks.now());
    return QScopedValueRollback(m_isInSameTimestampScope, true);
}

void Recorder::recordReceive(NodeId member, std::uint32_t id, const Status &status, Verdict verdict)
{
    if (MessagePtr message = m_traceState->message(id))
        recordEvent(member, &status, what::Receive{id, std::move(message), verdict});
}

std::optional<Message> Recorder::toTraceMessage(const WireMessage &wire, NodeId from,
                                                NodeId to) const
{
    const bool isRequest = wire.type == WireType::Prop || wire.type == WireType::ReadIndex;
    const Term term = isRequest ? server(from).status.currentTerm : Term{wire.term};
    const auto with = [&](MessageBody body) { return Message{from, to, term, std::move(body)}; };
    const Index index = toIndex(wire.index);
    switch (wire.type) {
    case WireType::Prop:
        return with(ClientRequest{
            makeCommand(wire.entries.empty() ? "" : requestWords(wire.entries.front().data))});
    case WireType::ReadIndex:
        return with(ClientRequest{makeCommand(std::string(kReadIndexCommand))});
    case WireType::ReadIndexResp:
        return with(ClientReply{0, Outcome::Ok, std::to_string(wire.index), {}});
    case WireType::Snap:
        return with(
            InstallSnapshot{toIndex(wire.snapshot.index), {wire.snapshot.term}, 0, true, 0, {}});
    case WireType::App: {
        AppendEntries append{index, {wire.logTerm}, {}, toIndex(wire.commit)};
        for (const WireEntry &entry : wire.entries)
            append.entries.push_back(m_catalog.toLogEntry(entry));
        return with(std::move(append));
    }
    // An etcd heartbeat has no prevLogIndex. Use its commit index instead, because the receiver is
    // known to have the entry at that index.
    case WireType::Heartbeat: {
        const Index commit = toIndex(wire.commit);
        return with(AppendEntries{commit, server(from).log.termAt(commit), {}, commit});
    }
    case WireType::AppResp:
        if (wire.reject)
            return with(AppendEntriesReply{false, {}, conflictAt(server(from).log, index)});
        // Index 0 counts as a failure. etcd sends such an answer to tell an old leader that its
        // term is over.
        return with(AppendEntriesReply{index.value != 0, index, {}});
    case WireType::HeartbeatResp:
        return with(AppendEntriesReply{true, server(from).status.commitIndex, {}});
    case WireType::Vote:
    case WireType::PreVote:
        return with(RequestVote{index,
                                {wire.logTerm},
                                wire.type == WireType::PreVote,
                                wire.context == "CampaignTransfer"});
    case WireType::VoteResp:
    case WireType::PreVoteResp:
        return with(RequestVoteReply{!wire.reject, wire.type == WireType::PreVoteResp});
    case WireType::TimeoutNow:
        return with(TimeoutNow{});
    case WireType::TransferLeader:
        break;
    }
    return std::nullopt;
}

std::uint32_t Recorder::recordSent(const WireMessage &wire)
{
    const auto from = serverOfMemberId(wire.from);
    const auto to = serverOfMemberId(wire.to);
    if (!from || !to)
        return m_nextUntracedMessageId++;
    const auto step = sameTimestampScope();
    if (wire.type == WireType::App
        && !m_catalog.add({wire.index, wire.logTerm}, wire.entries, m_callbacks.resolveServer)
        && logOnDisk(*from))
        m_catalog.add({wire.index, wire.logTerm}, wire.entries, m_callbacks.resolveServer);
    // A member's last messages may be intercepted after it has exited.
    if (!server(*from).up || isExternal(*from))
        return m_nextUntracedMessageId++;
    const bool namesNextTerm = wire.type == WireType::Vote || wire.type == WireType::PreVote;
    const bool isPromise = wire.type == WireType::PreVoteResp && !wire.reject;
    const std::uint64_t term = isPromise ? 0 : wire.term - (namesNextTerm ? 1 : 0);
    if (!isPromise)
        inferHandledUpToTerm(*from, term);
    const bool answersSnapshot = inferHandledRequests(*from, *to, wire);
    inferSenderState(*from, wire);
    auto message = toTraceMessage(wire, *from, *to);
    if (!message || isExternal(*to))
        return m_nextUntracedMessageId++;
    if (answersSnapshot)
        message->body = InstallSnapshotReply{true, 0, toIndex(wire.index)};
    if (const auto *request = std::get_if<ClientRequest>(&message->body);
        request && request->command)
        inferRequestReceived(*from, request->command->text);
    Status status = server(*from).status;
    adoptHigherTerm(status, term);
    if (wire.type == WireType::VoteResp && !wire.reject && wire.term == status.currentTerm.value)
        status.votedFor = *to;
    const std::uint32_t id = m_traceState->lastId() + 1;
    if (!recordEvent(*from, &status,
                     what::Send{id, std::make_shared<const Message>(*std::move(message))}))
        return m_nextUntracedMessageId++;
    m_notYetForwarded[id] = wire;
    return id;
}

void Recorder::inferSenderState(NodeId from, const WireMessage &wire)
{
    if (wire.term < server(from).status.currentTerm.value)
        return; // A later message has overtaken this one on another connection.
    if (wire.type == WireType::Vote || wire.type == WireType::PreVote) {
        const Status &known = server(from).status;
        // A saved vote for itself does not prove that the member's election is recorded. A trace
        // may begin with a follower that has such a vote and knows no leader.
        const bool hasStood =
            known.votedFor == from && (known.role != Role::Follower || server(from).leader);
        const bool isKnown =
            wire.term == known.currentTerm.value && (hasStood || wire.type == WireType::PreVote);
        // Do not record the same election twice. An earlier vote request or the sender's polled
        // status may already have revealed it.
        if (isKnown)
            return;
        inferCandidateLog(from, wire);
    }
    Status status = server(from).status;
    switch (wire.type) {
    case WireType::PreVote:
        if (!beginsPreVoteRound(from, wire) || status.role == Role::PreCandidate)
            return;
        adoptHigherTerm(status, wire.term - 1);
        status.role = Role::PreCandidate;
        status.votesGranted = {};
        status.votesGranted.insert(from);
        recordEvent(from, &status, what::PreTimeout{});
        return;
    case WireType::Vote:
        return recordElectionStart(from, status, wire.term);
    case WireType::App:
    case WireType::Heartbeat:
    case WireType::Snap:
    case WireType::TimeoutNow:
        inferLeader(from, wire.term, toIndex(wire.commit));
        if (wire.type == WireType::App)
            inferSentEntries(from, wire);
        inferLeaderEntries(from, toIndex(std::max(wire.commit, wire.snapshot.index)));
        commit(from, toIndex(std::max(wire.commit, wire.snapshot.index)));
        return;
    case WireType::Prop:
    case WireType::AppResp:
    case WireType::VoteResp:
    case WireType::HeartbeatResp:
    case WireType::TransferLeader:
    case WireType::ReadIndex:
    case WireType::ReadIndexResp:
    case WireType::PreVoteResp:
        return;
    }
}

void Recorder::recordElectionStart(NodeId member, Status &status, std::uint64_t term)
{
    status.currentTerm = {term};
    status.role = Role::Candidate;
    status.votedFor = member;
    status.votesGranted = {};
    status.votesGranted.insert(member);
    recordEvent(member, &status, what::Timeout{});
}

bool Recorder::beginsPreVoteRound(NodeId from, const WireMessage &preVote)
{
    PreVoteRound &round = m_preVoteRounds[from.value];
    const NodeId to = *serverOfMemberId(preVote.to);
    const bool isNew = round.term != preVote.term || round.recipients.contains(to)
                       || m_lastEventTime - round.since > m_heartbeatInterval * 5;
    if (isNew)
        round = {preVote.term, m_lastEventTime, {}};
    round.recipients.insert(to);
    return isNew;
}

/// Records that `leader` has won the election for `term`, unless that is already recorded. The
/// event also raises the leader's commit index to `knownCommit`, but not beyond the end of its
/// known log. `knownCommit` comes from the message that revealed the leader; it is 0 if there was
/// no such message.
void Recorder::inferLeader(NodeId leader, std::uint64_t term, Index knownCommit)
{
    Status status = server(leader).status;
    const bool isOfTerm = status.currentTerm.value == term;
    if (isOfTerm && status.role == Role::Leader)
        return;
    if (!isOfTerm || status.role != Role::Candidate)
        recordElectionStart(leader, status, term);
    status.role = Role::Leader;
    status.votesGranted = {};
    status.commitIndex = std::max(status.commitIndex, std::min(knownCommit, status.lastLogIndex));
    status.peers = {};
    updateLeaderPeers(leader, status);
    m_leaderByTerm[{term}] = leader;
    recordEvent(leader, &status, what::BecomeLeader{});
}

/// Sets the leader's peers in `status` to the other members of its committed configuration.
void Recorder::updateLeaderPeers(NodeId leader, Status &status) const
{
    const auto members = server(leader).log.membersAt(status.commitIndex);
    NodeSet peers = members ? members->configuration.members() : m_founders;
    peers.erase(leader);
    (peers - status.peers).forEach([&](NodeId peer) {
        status.nextIndex[peer.value] = status.lastLogIndex.next();
        status.matchIndex[peer.value] = {};
    });
    status.peers = peers;
}

/// Extends the leader's log in the trace with the entries of the AppendEntries `wire`. If earlier
/// entries are missing, tries to read them from the leader's disk. Entries that would leave a gap
/// are not recorded.
void Recorder::inferSentEntries(NodeId leader, const WireMessage &wire)
{
    inferLeaderEntries(leader, toIndex(wire.index));
    for (const WireEntry &entry : wire.entries)
        if (toIndex(entry.index) == server(leader).log.lastIndex().next())
            recordProposal(leader, m_catalog.toLogEntry(entry));
}

/// Advances the leader's commit index to `upTo`, but not beyond the end of its known log. Does
/// nothing if the entry there is from an earlier term (§5.4.2). Also does nothing if
/// inferExternalMembersEntries() cannot tell which majority has the entry.
void Recorder::commit(NodeId leader, Index upTo)
{
    Status status = server(leader).status;
    upTo = std::min(upTo, status.lastLogIndex);
    if (upTo <= status.commitIndex || server(leader).log.termAt(upTo) != status.currentTerm
        || !inferExternalMembersEntries(server(leader).log, upTo, status.currentTerm))
        return;
    const Index from = std::exchange(status.commitIndex, upTo);
    updateLeaderPeers(leader, status);
    (status.peers & m_externalMembers).forEach([&](NodeId peer) {
        if (server(peer).log.termAt(upTo) == status.currentTerm)
            status.matchIndex[peer.value] = std::max(status.matchIndex[peer.value], upTo);
    });
    recordEvent(leader, &status, what::Commit{from});
}

std::optional<NodeId> Recorder::recordCreated(const std::string &name)
{
    const auto id = m_traceState ? m_traceState->create(name) : std::nullopt;
    const Status status;
    if (id)
        recordEvent(*id, &status, what::Create{});
    return id;
}

void Recorder::recordExternalStart(NodeId member)
{
    if (server(member).up)
        return;
    recordRestart(member);
    m_externalMembers.insert(member);
    recordNote(phrase("Etcd", "%1 was not started by Flotilla, so its messages are not shown")
                   .arg(server(member).name));
}

void Recorder::recordRestart(NodeId member)
{
    const Status status = server(member).status;
    m_lastPolledStatus[member.value] = {};
    m_externalMembers.erase(member);
    recordEvent(member, &status, what::Restart{});
}

void Recorder::recordPause(NodeId member)
{
    const Status status = server(member).status;
    recordEvent(member, &status, what::Pause{});
}

void Recorder::recordResume(NodeId member)
{
    const Status status = server(member).status;
    recordEvent(member, &status, what::Resume{});
    for (UnconfirmedDelivery &message : m_unconfirmedByReceiver[member.value])
        message.since = m_lastEventTime;
    inferHandledUpToTerm(member, status.currentTerm.value);
}

void Recorder::recordAction(const Action &action)
{
    recordEvent({}, nullptr, eventOf(action, m_traceState->names()));
}

void Recorder::recordNote(const std::string &text)
{
    recordEvent({}, nullptr, noteOf(text));
}

} // namespace flotilla
