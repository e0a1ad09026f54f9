#pragma once

#include "core/effects.h"
#include "sim/exhaustive/flat_hash_table.h"
#include "sim/exhaustive/problem.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla::search {

/// Numbers of the distinct states of a server, of the distinct messages and of the distinct logs.
using ServerStateId = std::uint32_t;
using InternedMessageId = std::uint32_t; ///< 0: no message
using InternedLogId = std::uint32_t;

/// An input of one server. Peers are numbered from that server on: 1 is the next one in the cluster.
struct ServerInput {
    enum class Kind : std::uint8_t {
        Timeout,
        Command,
        Reboot,
        Heartbeat,       ///< the reaction has the AppendEntries for the peer
        Receive,         ///< the message, from the peer; the reaction has the reply
        DropVoteRequest, ///< the RequestVote on its way to the peer is dropped
    };
    Kind kind = Kind::Timeout;
    std::uint8_t peer = 0;
    InternedMessageId message = 0;
};

struct ServerTransition {
    std::uint64_t key = 0;
    ServerStateId nextState = 0;
    InternedMessageId message = 0;
};

/// One state of a server, reduced to what the search reads.
struct ServerState {
    /// Hashes of its own variables, at 0, and of its variables about each peer, without `lost`.
    std::array<std::uint64_t, kMostServers> hashes{};
    InternedLogId log = 0;
    InternedMessageId voteRequest = 0; ///< of a candidate
    NodeSet
        voteRequestDroppedTo; ///< the peers that have rebooted since, and so dropped its request
    std::uint8_t currentTerm = 0;
    std::uint8_t lastLogIndex = 0;
    std::uint8_t commitIndex = 0;
    bool leads = false;
    /// How it was first reached. A start has no state before it, and its server in `by.peer`.
    ServerStateId parentState = 0;
    ServerInput parentInput;
};

/// All states of single servers that a search has met, and the real core's reaction to each input.
///
/// The core runs once for each pair of state and input, always as server 0. No Raft object is kept:
/// one is made by repeating the inputs that first led to its state.
class ServerTable {
public:
    explicit ServerTable(const RunSetup &setup);

    [[nodiscard]] ServerStateId initialState(std::size_t server) const
    {
        return m_initialStates[server];
    }
    [[nodiscard]] const ServerState &operator[](ServerStateId id) const { return m_states[id]; }
    /// Returns nullptr if the reaction is not known yet and access is Read. Valid until the next Write.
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
    /// Returns the state as that of a server of the cluster.
    [[nodiscard]] ServerView view(ServerStateId state, std::size_t server);
    [[nodiscard]] std::size_t bytes() const;

private:
    struct CoreHost;

    const ServerTransition *computeTransition(std::uint64_t key, ServerStateId state,
                                              ServerInput serverInput);
    void initializeHost(CoreHost &host, std::size_t server) const;
    void replayToState(CoreHost &host, ServerStateId state);
    /// Returns the message for the stimulus's peer, if there is one.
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
    Effects m_scratchEffects; ///< kept for its memory
};

} // namespace flotilla::search
