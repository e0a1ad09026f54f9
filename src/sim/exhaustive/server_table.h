#pragma once

#include "core/effects.h"
#include "sim/exhaustive/flat_hash_table.h"
#include "sim/exhaustive/problem.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla::search {

/// Ids that a ServerTable gives to each distinct server state, message and log.
using ServerStateId = std::uint32_t;
using InternedMessageId = std::uint32_t; ///< 0 means no message.
using InternedLogId = std::uint32_t;

/// An input to one server. `peer` is an offset from that server's index: 1 means the next server in
/// the cluster, and the last server is followed by the first.
struct ServerInput {
    enum class Kind : std::uint8_t {
        Timeout,
        Command,
        Reboot,
        Heartbeat, ///< The resulting transition carries the AppendEntries for `peer`.
        Receive,   ///< `message` arrives from `peer`. The resulting transition carries any reply.
        DropVoteRequest, ///< The RequestVote in flight to `peer` is dropped.
    };
    Kind kind = Kind::Timeout;
    std::uint8_t peer = 0;
    InternedMessageId message = 0;
};

/// The cached result of one input in one server state: the next state, and the message that the
/// server sends to the input's peer (0 if it sends nothing, or if the input is a reply).
struct ServerTransition {
    std::uint64_t key = 0;
    ServerStateId nextState = 0;
    InternedMessageId message = 0;
};

/// One state of a server, reduced to what the search reads.
struct ServerState {
    /// Element 0 is a hash of the server's own variables, such as its term and log. Element i is a
    /// hash of what it stores about peer i, such as nextIndex and matchIndex.
    /// `voteRequestDroppedTo` is not included.
    std::array<std::uint64_t, kMostServers> hashes{};
    InternedLogId log = 0;
    InternedMessageId voteRequest = 0; ///< A candidate's RequestVote; 0 in other roles.
    /// The peers that can no longer receive `voteRequest`, because they rebooted after it was sent.
    /// Peers are numbered relative to this server: 1 is the next server in the cluster.
    NodeSet voteRequestDroppedTo;
    std::uint8_t currentTerm = 0;
    std::uint8_t lastLogIndex = 0;
    std::uint8_t commitIndex = 0;
    bool leads = false;
    /// The state and the input from which this state was first reached. An initial state has no
    /// parent, and `parentInput.peer` is the index of the first server that starts in it.
    ServerStateId parentState = 0;
    ServerInput parentInput;
};

/// Stores each distinct state of a single server that a search has reached, and caches how the real
/// Raft core responds to each input.
///
/// The core always runs with id 0, and its peers are numbered relative to it. The table keeps no
/// Raft objects: it rebuilds a server by replaying the inputs that first led to its state.
class ServerTable {
public:
    explicit ServerTable(const RunSetup &setup);

    [[nodiscard]] ServerStateId initialState(std::size_t server) const
    {
        return m_initialStates[server];
    }
    [[nodiscard]] const ServerState &operator[](ServerStateId id) const { return m_states[id]; }
    /// Returns the result of `serverInput` in `state`, or nullptr if that result is not cached and
    /// `access` is Read. The pointer is valid until the next call with Write access.
    [[nodiscard]] const ServerTransition *
    findTransition(ServerStateId state, ServerInput serverInput, TableAccess access)
    {
        const std::uint64_t key = std::uint64_t{state} << 32 | serverInput.message << 7
                                  | static_cast<unsigned>(serverInput.kind) << 4
                                  | static_cast<unsigned>(serverInput.peer) << 1 | 1U;
        const ServerTransition *known = m_transitions.find(key);
        return known || access == TableAccess::Read ? known
                                                    : computeTransition(key, state, serverInput);
    }

    [[nodiscard]] const Message &message(InternedMessageId id) const { return m_messages[id]; }
    [[nodiscard]] std::uint64_t messageHash(InternedMessageId id) const
    {
        return m_messageHashes[id];
    }
    [[nodiscard]] const Log &log(InternedLogId id) const { return m_logs[id]; }
    [[nodiscard]] InternedLogId intern(const Log &log);
    /// Returns `state` as a view of the server with index `server`, with relative peer ids
    /// converted to the cluster's ids.
    [[nodiscard]] ServerView view(ServerStateId state, std::size_t server);
    [[nodiscard]] std::size_t bytes() const;

private:
    struct CoreHost;

    const ServerTransition *computeTransition(std::uint64_t key, ServerStateId state,
                                              ServerInput serverInput);
    void initializeHost(CoreHost &host, std::size_t server) const;
    void replayToState(CoreHost &host, ServerStateId state);
    /// Applies the input to the core in `host`. Returns the message that the core sends to the
    /// input's peer. Returns null if there is none, or if the input is a reply.
    MessagePtr applyInput(CoreHost &host, ServerInput serverInput);
    [[nodiscard]] ServerStateId intern(const CoreHost &host, ServerStateId parentState,
                                       ServerInput parentInput);
    [[nodiscard]] InternedMessageId intern(const Message &message);

    RunSetup m_setup;
    std::vector<ServerStateId> m_initialStates;
    std::vector<ServerState> m_states;
    std::vector<Message> m_messages;
    std::vector<std::uint64_t> m_messageHashes;
    std::vector<Log> m_logs;
    FlatHashTable<IdSlot> m_stateIdByHash;
    FlatHashTable<IdSlot> m_messageIdByHash;
    FlatHashTable<IdSlot> m_logIdByHash;
    FlatHashTable<ServerTransition> m_transitions;
    Effects m_scratchEffects; ///< Reused between calls to avoid allocations.
};

} // namespace flotilla::search
