#include "sim/exhaustive/server_table.h"

#include "core/hash.h"
#include "core/invariant.h"
#include "core/raft.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

namespace flotilla::search {

namespace {

constexpr NodeId kOwnId{0};
constexpr ServerStateId kNoParentState = UINT32_MAX;
/// A message id has 25 bits in the key of a ServerTransition.
constexpr InternedMessageId kMostMessages = 1U << 25;

/// Returns the hash of a message, without sender and receiver.
std::uint64_t hashOfMessage(const Message &message)
{
    std::uint64_t hash = hashOf(message.term.value, message.body.index());
    if (const auto *request = std::get_if<RequestVote>(&message.body))
        return hashOf(hash, request->lastLogIndex.value, request->lastLogTerm.value);
    if (const auto *vote = std::get_if<RequestVoteReply>(&message.body))
        return hashOf(hash, vote->voteGranted);
    if (const auto *reply = std::get_if<AppendEntriesReply>(&message.body)) {
        const Conflict conflict = reply->conflict.value_or(Conflict{});
        return hashOf(hash, reply->success, reply->matchIndex.value, reply->conflict.has_value(),
                      conflict.index.value, conflict.term.value);
    }
    const auto *append = std::get_if<AppendEntries>(&message.body);
    FLOTILLA_INVARIANT(append, "with plain options, servers send the messages of Figure 2 only");
    for (const Entry &entry : append->entries)
        hash = combine(hash, entry.hash());
    return hashOf(hash, append->prevLogIndex.value, append->prevLogTerm.value,
                  append->leaderCommit.value);
}

NodeId rotateServerId(NodeId id, std::size_t by, std::size_t servers)
{
    return Names::serverId((id.value + by) % servers);
}

/// Returns the id that `table` has for `hash`. An unknown hash is inserted with the id `next`.
std::uint32_t findOrAssignId(FlatHashTable<IdSlot> &table, std::uint64_t hash, std::size_t next)
{
    if (const IdSlot *known = table.find(hash | 1))
        return known->id;
    table.insert({hash | 1, static_cast<std::uint32_t>(next)});
    return static_cast<std::uint32_t>(next);
}

} // namespace

/// A running Raft core, with its saved state and the RequestVote that it has in flight.
struct ServerTable::CoreHost {
    std::optional<Raft> raft;
    PersistentState disk;
    MessagePtr voteRequest;
    NodeSet voteRequestDroppedTo;
    /// The lowest index of a server whose options equal this server's.
    std::size_t firstWithSameOptions = 0;
};

ServerTable::ServerTable(const RunSetup &setup) : m_setup(setup), m_messages(1), m_messageHashes(1)
{
    m_scratchEffects.isBrief = true;
    for (ServerSetup &server : m_setup.servers)
        server.options = optionsDrivenOnlyByMoves(server.options);
    for (std::size_t i = 0; i < m_setup.servers.size(); ++i) {
        CoreHost host;
        initializeHost(host, i);
        m_initialStates.push_back(intern(host, kNoParentState, {{}, static_cast<std::uint8_t>(i)}));
    }
}

void ServerTable::initializeHost(CoreHost &host, std::size_t server) const
{
    const auto &servers = m_setup.servers;
    const ServerSetup &own = servers[server];
    while (servers[host.firstWithSameOptions].options != own.options)
        ++host.firstWithSameOptions;
    host.disk = own.state;
    if (host.disk.votedFor)
        host.disk.votedFor =
            rotateServerId(*host.disk.votedFor, servers.size() - server, servers.size());
    host.raft.emplace(Identity{kOwnId, m_setup.voters}, own.options, host.disk, Instant{},
                      own.preset);
}

void ServerTable::replayToState(CoreHost &host, ServerStateId state)
{
    std::vector<ServerInput> inputs; // From the last input to the first.
    for (; m_states[state].parentState != kNoParentState; state = m_states[state].parentState)
        inputs.push_back(m_states[state].parentInput);
    initializeHost(host, m_states[state].parentInput.peer);
    for (auto serverInput = inputs.rbegin(); serverInput != inputs.rend(); ++serverInput)
        applyInput(host, *serverInput);
}

MessagePtr ServerTable::applyInput(CoreHost &host, ServerInput serverInput)
{
    const NodeId peer{serverInput.peer};
    const auto step = [&](RaftInput input) {
        host.raft->step(std::move(input), Instant{}, m_scratchEffects);
        while (m_scratchEffects.save) {
            host.disk = host.raft->persistent();
            host.raft->step(Saved{}, Instant{}, m_scratchEffects);
        }
    };
    m_scratchEffects.sends.clear();
    m_scratchEffects.notes.clear();
    switch (serverInput.kind) {
    case ServerInput::Kind::Timeout:
        step(StandNow{});
        host.voteRequest =
            m_scratchEffects.sends.empty() ? nullptr : m_scratchEffects.sends.front();
        host.voteRequestDroppedTo = {};
        break;
    case ServerInput::Kind::Command:
        step(Propose{makeCommand(
            commandText(host.raft->status().currentTerm, host.raft->log().lastIndex().next()))});
        break;
    case ServerInput::Kind::Reboot:
        host.raft.emplace(Identity{kOwnId, m_setup.voters},
                          m_setup.servers[host.firstWithSameOptions].options, host.disk, Instant{});
        break;
    case ServerInput::Kind::Heartbeat:
        step(HeartbeatNow{});
        break;
    case ServerInput::Kind::Receive: {
        const Message &message = m_messages[serverInput.message];
        step(Received{makeMessage(peer, kOwnId, message.term, message.body)});
        if (isReply(message))
            m_scratchEffects.sends.clear(); // Discard the first heartbeats of a new leader.
        break;
    }
    case ServerInput::Kind::DropVoteRequest:
        host.voteRequestDroppedTo.insert(peer);
        break;
    }
    if (host.raft->status().role != Role::Candidate) {
        host.voteRequest = nullptr;
        host.voteRequestDroppedTo = {};
    }
    const auto sent = std::ranges::find(m_scratchEffects.sends, peer, &Message::to);
    return sent == m_scratchEffects.sends.end() ? nullptr : *sent;
}

const ServerTransition *ServerTable::computeTransition(std::uint64_t key, ServerStateId state,
                                                       ServerInput serverInput)
{
    CoreHost host;
    replayToState(host, state);
    const MessagePtr sent = applyInput(host, serverInput);
    m_transitions.insert({key, intern(host, state, serverInput), sent ? intern(*sent) : 0});
    return m_transitions.find(key);
}

ServerStateId ServerTable::intern(const CoreHost &host, ServerStateId parentState,
                                  ServerInput parentInput)
{
    const Status &status = host.raft->status();
    ServerState state;
    std::uint64_t hash = host.voteRequestDroppedTo.bits();
    for (std::size_t i = 0; i < m_setup.servers.size(); ++i) {
        const NodeId id = Names::serverId(i);
        state.hashes[i] = scramble(fingerprint(
            status.votedFor == id, host.disk.votedFor == id, status.votesGranted.contains(id),
            status.nextIndex[i].value, status.matchIndex[i].value));
        if (id == kOwnId)
            state.hashes[i] =
                hashOf(state.hashes[i], host.firstWithSameOptions, status.role,
                       status.currentTerm.value, status.commitIndex.value, host.raft->log().hash(),
                       host.disk.currentTerm.value, host.disk.log.hash());
        hash = combine(hash, state.hashes[i]);
    }
    const ServerStateId id = findOrAssignId(m_stateIdByHash, hash, m_states.size());
    if (id < m_states.size())
        return id;
    state.log = intern(host.raft->log());
    state.voteRequest = host.voteRequest ? intern(*host.voteRequest) : 0;
    state.voteRequestDroppedTo = host.voteRequestDroppedTo;
    state.currentTerm = static_cast<std::uint8_t>(status.currentTerm.value);
    state.lastLogIndex = static_cast<std::uint8_t>(status.lastLogIndex.value);
    state.commitIndex = static_cast<std::uint8_t>(status.commitIndex.value);
    state.leads = status.role == Role::Leader;
    state.parentState = parentState;
    state.parentInput = parentInput;
    m_states.push_back(state);
    return id;
}

InternedMessageId ServerTable::intern(const Message &message)
{
    const std::uint64_t hash = hashOfMessage(message);
    const InternedMessageId id = findOrAssignId(m_messageIdByHash, hash, m_messages.size());
    if (id == m_messages.size()) {
        FLOTILLA_INVARIANT(id < kMostMessages, "a message's number fits into a key");
        m_messages.push_back(message);
        m_messageHashes.push_back(hash);
    }
    return id;
}

InternedLogId ServerTable::intern(const Log &log)
{
    const InternedLogId id = findOrAssignId(m_logIdByHash, log.hash(), m_logs.size());
    if (id == m_logs.size())
        m_logs.push_back(log);
    return id;
}

ServerView ServerTable::view(ServerStateId state, std::size_t server)
{
    CoreHost host;
    replayToState(host, state);
    const Status &own = host.raft->status();
    ServerView view;
    view.id = Names::serverId(server);
    view.name = m_setup.servers[server].name;
    view.members = {m_setup.voters};
    view.log = m_logs[m_states[state].log];
    view.status = own;
    view.status.votesGranted = view.status.peers = {};
    m_setup.voters.forEach([&](NodeId peer) {
        const NodeId id = rotateServerId(peer, server, m_setup.servers.size());
        if (own.votedFor == peer)
            view.status.votedFor = id;
        if (own.votesGranted.contains(peer))
            view.status.votesGranted.insert(id);
        if (own.peers.contains(peer))
            view.status.peers.insert(id);
        view.status.nextIndex[id.value] = own.nextIndex[peer.value];
        view.status.matchIndex[id.value] = own.matchIndex[peer.value];
    });
    return view;
}

std::size_t ServerTable::bytes() const
{
    return m_states.capacity() * sizeof(ServerState) + m_messages.capacity() * sizeof(Message)
           + m_logs.size() * (sizeof(Log) + Log::kChunkBytes) + m_stateIdByHash.bytes()
           + m_messageIdByHash.bytes() + m_logIdByHash.bytes() + m_transitions.bytes();
}

} // namespace flotilla::search
