#include "etcd/recorder.h"

#include "etcd/request_words.h"
#include "text/json_writer.h"
#include "trace/trace_writer.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

Index indexOf(std::uint64_t index)
{
    return {static_cast<std::uint32_t>(index)};
}

what::Remark noteOf(const std::string &text)
{
    what::Remark note{"note", text, ",\"text\":"};
    JsonWriter(note.fields).value(text);
    return note;
}

} // namespace

Log Recorder::logOf(const DiskState &disk)
{
    Log log;
    for (const WireEntry &entry : disk.entries)
        log.append(entryOf(entry));
    return log;
}

void Recorder::begin(Names names, std::vector<std::uint64_t> memberIds, const RaftOptions &options,
                     const std::vector<DiskState> &disks)
{
    m_memberIds = std::move(memberIds);
    m_pending.assign(disks.size(), {});
    m_changed.assign(disks.size(), {});
    m_onTheWay.clear();
    m_seq = 0;
    m_now = {};
    m_heartbeat = options.heartbeat;
    TraceHeader header;
    header.names = std::move(names);
    header.options = options;
    for (std::size_t i = 0; i < disks.size(); ++i) {
        const NodeId id = Names::serverId(i);
        header.voters.insert(id);
        TraceHeader::Server server{id, {}, logOf(disks[i])};
        server.status.currentTerm = {disks[i].term};
        server.status.votedFor = memberOf(disks[i].vote);
        server.status.lastLogIndex = server.log.lastIndex();
        server.status.lastLogTerm = server.log.lastTerm();
        server.status.commitIndex = std::min(indexOf(disks[i].commit), server.log.lastIndex());
        server.status.lastApplied = server.status.commitIndex;
        header.servers.push_back(std::move(server));
    }
    m_fold.emplace();
    m_fold->begin(header);
    for (TraceSink *sink : m_sinks)
        sink->begin(header);
}

std::optional<NodeId> Recorder::memberOf(std::uint64_t memberId) const
{
    const auto found = std::find(m_memberIds.begin(), m_memberIds.end(), memberId);
    if (found == m_memberIds.end() || memberId == 0)
        return std::nullopt;
    return Names::serverId(static_cast<std::size_t>(found - m_memberIds.begin()));
}

bool Recorder::tell(NodeId node, const Status *status, EventBody body)
{
    if (!m_isOneStep)
        m_now = std::max(m_now + Duration{1}, m_sources.now());
    Event event{m_seq + 1, m_now, node, status, std::move(body)};
    if (auto problem = m_fold->prepare(event)) {
        if (!m_contradiction)
            m_contradiction = std::string(eventName(event)) + ": " + *problem;
        return false;
    }
    ++m_seq;
    for (TraceSink *sink : m_sinks)
        sink->take(event, m_fold->namesAfter());
    m_fold->commit(event);
    if (node.isServer())
        m_changed[node.value] = m_now;
    m_sources.told();
    return true;
}

QScopedValueRollback<bool> Recorder::oneStep()
{
    if (!m_isOneStep)
        m_now = std::max(m_now + Duration{1}, m_sources.now());
    return QScopedValueRollback(m_isOneStep, true);
}

void Recorder::receive(NodeId member, std::uint32_t id, const Status &status, Verdict verdict)
{
    if (MessagePtr message = m_fold->message(id))
        tell(member, &status, what::Receive{id, std::move(message), verdict});
}

std::optional<Message> Recorder::messageOf(const WireMessage &wire, NodeId from, NodeId to) const
{
    Message message{from, to, {wire.term}, {}};
    const Index index = indexOf(wire.index);
    switch (wire.type) {
    case WireType::Prop:
        message.term = server(from).status.currentTerm;
        message.body = ClientRequest{
            makeCommand(wire.entries.empty() ? "" : requestWords(wire.entries.front().data))};
        return message;
    case WireType::App: {
        AppendEntries append{index, {wire.logTerm}, {}, indexOf(wire.commit)};
        for (const WireEntry &entry : wire.entries)
            append.entries.push_back(entryOf(entry));
        message.body = std::move(append);
        return message;
    }
    case WireType::
        Heartbeat: { // it names no entry; its receiver has what it is told to be committed
        const Index commit = indexOf(wire.commit);
        message.body = AppendEntries{commit, server(from).log.termAt(commit), {}, commit};
        return message;
    }
    case WireType::AppResp:
        if (wire.reject)
            message.body =
                AppendEntriesReply{false, {}, Conflict{indexOf(wire.rejectHint + 1), {}}};
        else
            message.body = AppendEntriesReply{true, index, {}};
        return message;
    case WireType::HeartbeatResp:
        message.body = AppendEntriesReply{true, server(from).status.commitIndex, {}};
        return message;
    case WireType::Vote:
    case WireType::PreVote:
        message.body = RequestVote{index,
                                   {wire.logTerm},
                                   wire.type == WireType::PreVote,
                                   wire.context == "CampaignTransfer"};
        return message;
    case WireType::VoteResp:
    case WireType::PreVoteResp:
        message.body = RequestVoteReply{!wire.reject, wire.type == WireType::PreVoteResp};
        return message;
    case WireType::TimeoutNow:
        message.body = TimeoutNow{};
        return message;
    case WireType::Snap:
    case WireType::TransferLeader:
    case WireType::ReadIndex:
    case WireType::ReadIndexResp:
        break;
    }
    return std::nullopt;
}

std::uint32_t Recorder::sent(const WireMessage &wire)
{
    const auto from = memberOf(wire.from);
    const auto to = memberOf(wire.to);
    if (!from || !to)
        return m_untold++;
    const auto step = oneStep();
    if (server(*from).up) { // its last messages may come out after its end
        const bool namesNextTerm = wire.type == WireType::Vote || wire.type == WireType::PreVote;
        if (wire.type != WireType::PreVoteResp)
            showTerm(*from, wire.term - (namesNextTerm ? 1 : 0));
        showHandled(*from, *to, wire);
        showSender(*from, wire);
    }
    auto message = messageOf(wire, *from, *to);
    const std::uint32_t id = m_fold->lastId() + 1;
    if (!message || !server(*from).up) {
        noted(server(*from).name + " sends " + wireTypeName(wire.type) + " to " + server(*to).name);
        return m_untold++;
    }
    const Status status = server(*from).status;
    if (!tell(*from, &status, what::Send{id, std::make_shared<const Message>(*std::move(message))}))
        return m_untold++;
    m_onTheWay[id] = wire;
    return id;
}

void Recorder::showSender(NodeId from, const WireMessage &wire)
{
    if (wire.term < server(from).status.currentTerm.value)
        return; // a later message has come first, on another connection
    if (wire.type == WireType::Vote || wire.type == WireType::PreVote) {
        const Status &known = server(from).status;
        const bool isKnown = wire.term == known.currentTerm.value
                             && (known.votedFor == from || wire.type == WireType::PreVote);
        if (isKnown) // from its request to another member, or its status
            return;
        showLastEntry(from, wire);
    }
    Status status = server(from).status;
    switch (wire.type) {
    case WireType::PreVote:
        if (status.role == Role::PreCandidate)
            return;
        status.currentTerm = std::max(status.currentTerm, Term{wire.term - 1});
        status.role = Role::PreCandidate;
        status.votesGranted = {};
        status.votesGranted.insert(from);
        tell(from, &status, what::PreTimeout{});
        return;
    case WireType::Vote:
        status.currentTerm = {wire.term};
        status.role = Role::Candidate;
        status.votedFor = from;
        status.votesGranted = {};
        status.votesGranted.insert(from);
        tell(from, &status, what::Timeout{});
        return;
    case WireType::App:
    case WireType::Heartbeat:
    case WireType::Snap:
    case WireType::TimeoutNow:
        showLeader(from, wire.term, indexOf(wire.commit));
        if (wire.type == WireType::App)
            showEntries(from, wire);
        commit(from, indexOf(wire.commit));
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

/// known: what it knew to be committed when it came to lead.
void Recorder::showLeader(NodeId leader, std::uint64_t term, Index known)
{
    Status status = server(leader).status;
    const bool isOfTerm = status.currentTerm.value == term;
    if (isOfTerm && status.role == Role::Leader)
        return;
    if (!isOfTerm || status.role != Role::Candidate) {
        status.currentTerm = {term};
        status.role = Role::Candidate;
        status.votedFor = leader;
        status.votesGranted = {};
        status.votesGranted.insert(leader);
        tell(leader, &status, what::Timeout{});
    }
    status.role = Role::Leader;
    status.votesGranted = {};
    status.commitIndex = std::max(status.commitIndex, std::min(known, status.lastLogIndex));
    for (const ServerView &other : m_fold->servers())
        if (other.id != leader) {
            status.peers.insert(other.id);
            status.nextIndex[other.id.value] = status.lastLogIndex.next();
            status.matchIndex[other.id.value] = {};
        }
    tell(leader, &status, what::BecomeLeader{});
    apply(leader);
}

void Recorder::propose(NodeId leader, const Entry &entry)
{
    Status status = server(leader).status;
    status.lastLogIndex = status.lastLogIndex.next();
    status.lastLogTerm = entry.term;
    tell(leader, &status, what::Propose{status.lastLogIndex, entry});
}

/// The leader has what it sends. What it did not send is on its disk.
void Recorder::showEntries(NodeId leader, const WireMessage &wire)
{
    if (indexOf(wire.index) > server(leader).log.lastIndex())
        showDisk(leader, indexOf(wire.index));
    for (const WireEntry &entry : wire.entries)
        if (indexOf(entry.index) == server(leader).log.lastIndex().next())
            propose(leader, entryOf(entry));
}

void Recorder::showDisk(NodeId leader, Index upTo)
{
    const auto disk = m_sources.disk(leader);
    if (!disk)
        return;
    for (Index next = server(leader).log.lastIndex().next();
         next <= upTo && next.value <= disk->entries.size(); next = next.next())
        propose(leader, entryOf(disk->entries[next.value - 1]));
}

/// A leader commits only entries of its own term (§5.4.2), and all before them.
void Recorder::commit(NodeId member, Index upTo)
{
    Status status = server(member).status;
    upTo = std::min(upTo, status.lastLogIndex);
    if (upTo <= status.commitIndex || server(member).log.termAt(upTo) != status.currentTerm)
        return;
    const Index from = std::exchange(status.commitIndex, upTo);
    tell(member, &status, what::Commit{from});
    apply(member);
}

/// etcd applies what is committed.
void Recorder::apply(NodeId member)
{
    Status status = server(member).status;
    while (status.lastApplied < status.commitIndex) {
        status.lastApplied = status.lastApplied.next();
        const Entry entry = server(member).log.at(status.lastApplied);
        if (!tell(member, &status, what::Apply{status.lastApplied, entry}))
            return;
    }
}

void Recorder::restarted(NodeId member)
{
    const Status status = server(member).status;
    tell(member, &status, what::Restart{});
}

void Recorder::paused(NodeId member)
{
    const Status status = server(member).status;
    tell(member, &status, what::Pause{});
}

void Recorder::resumed(NodeId member)
{
    const Status status = server(member).status;
    tell(member, &status, what::Resume{});
    for (Pending &message : m_pending[member.value])
        message.since = m_now;
    showTerm(member, status.currentTerm.value);
}

void Recorder::acted(const std::string &text)
{
    tell({}, nullptr, what::Act{text});
}

void Recorder::noted(const std::string &text)
{
    tell({}, nullptr, noteOf(text));
}

/// Only what its messages do not show: a role that it took or gave up in silence, and all of a member without peers.
void Recorder::observed(NodeId member, const MemberStatus &status, Instant asked)
{
    const ServerView &known = server(member);
    if (known.up && asked > known.downSince)
        showTerm(member, status.term - (status.role == Role::Candidate ? 1 : 0));
    if (!known.up || known.paused || m_changed[member.value] >= asked
        || status.term < known.status.currentTerm.value)
        return;
    if (status.role == Role::Leader && m_fold->servers().size() == 1) {
        showLeader(member, status.term, {});
        if (indexOf(status.commit) > known.log.lastIndex())
            showDisk(member, indexOf(status.commit));
        commit(member, indexOf(status.commit));
    }
    if (status.role == known.status.role || status.role == Role::Leader)
        return;
    if (seeksVotes(status.role)) // its requests may not show
        if (const auto disk = m_sources.disk(member))
            if (const Log saved = logOf(*disk); saved.lastTerm().value < status.term)
                showSaved(member, saved);
    Status now = known.status;
    const bool steppedDown = now.role == Role::Leader && status.role == Role::Follower
                             && now.currentTerm.value == status.term;
    now.currentTerm = {status.term};
    now.votedFor = memberOf(status.vote);
    now.role = status.role;
    now.votesGranted = {};
    if (seeksVotes(now.role))
        now.votesGranted.insert(member);
    if (steppedDown)
        tell(member, &now, what::StepDown{});
    else if (now.role == Role::Candidate)
        tell(member, &now, what::Timeout{});
    else if (now.role == Role::PreCandidate)
        tell(member, &now, what::PreTimeout{});
    else
        tell(member, &now, what::Remark{"stepDown", {}, {}});
}

std::uint32_t Recorder::asked(NodeId client, const CommandPtr &command, NodeId member)
{
    const auto step = oneStep();
    tell(client, nullptr, what::Invoke{command});
    const std::uint32_t id = m_fold->lastId() + 1;
    tell(client, nullptr,
         what::Send{id, std::make_shared<const Message>(
                            Message{client, member, {}, ClientRequest{command}})});
    return id;
}

/// The answer shows that the request arrived, but not when: it is told together with the answer.
void Recorder::answered(NodeId client, const CommandPtr &command, std::uint32_t request,
                        Outcome outcome, const std::string &value)
{
    const auto step = oneStep();
    const MessagePtr asked = m_fold->message(request);
    if (asked && (outcome != Outcome::Ok || !server(asked->to).up)) {
        dropped(request, DropReason::Crash);
    } else if (asked) {
        const NodeId member = asked->to;
        const Status status = server(member).status;
        receive(member, request, status);
        const std::uint32_t id = m_fold->lastId() + 1;
        tell(member, &status,
             what::Send{id, std::make_shared<const Message>(
                                Message{member, client, status.currentTerm,
                                        ClientReply{command->op, outcome, value, {}}})});
        if (MessagePtr reply = m_fold->message(id))
            tell(client, nullptr, what::Receive{id, std::move(reply), Verdict::Plain});
    }
    tell(client, nullptr, what::Return{command, outcome, value});
}

} // namespace flotilla
