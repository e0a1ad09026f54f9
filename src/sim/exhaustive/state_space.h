#pragma once

#include "sim/exhaustive/history_table.h"
#include "sim/exhaustive/problem.h"
#include "sim/exhaustive/server_table.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

namespace flotilla::search {

/// A message with its sender and receiver. A PackedState stores the messages that are held back, so
/// that a later Release move can deliver them.
struct LateMessage {
    InternedMessageId message : 26 = 0; ///< 0 means that the slot is free.
    std::uint32_t from : 3 = 0;
    std::uint32_t to : 3 = 0;

    bool operator==(const LateMessage &) const = default;
};

/// A state of the whole cluster, stored as ids in the tables of its StateSpace.
struct PackedState {
    std::array<ServerStateId, kMostServers> servers{};
    std::array<LateMessage, kMostLate> lateMessages{}; ///< Oldest first.
    HistoryId history = 0;

    bool operator==(const PackedState &) const = default;
};

/// The state graph of a Problem: lists the moves of a state, plays them, and detects goal states.
class StateSpace {
public:
    explicit StateSpace(Problem problem);
    StateSpace(const StateSpace &) = delete;
    StateSpace &operator=(const StateSpace &) = delete;

    [[nodiscard]] const PackedState &initialState() const { return m_initialState; }
    /// Fills `moves` with the moves that are allowed in `state`, in a deterministic order.
    void listMoves(const PackedState &state, std::vector<Move> &moves) const;
    /// Applies `move`, which must come from listMoves(), to `state`. Returns false, and leaves
    /// `state` invalid, if `access` is Read and the move needs a new table entry.
    [[nodiscard]] bool play(PackedState &state, const Move &move, TableAccess access);
    /// Returns a hash, never 0, that is the same for states that differ only in the names of
    /// interchangeable servers.
    [[nodiscard]] std::uint64_t keyOf(const PackedState &state) const { return keyOf(state, true); }
    /// Returns the key of `state`, ignoring which RequestVotes are marked as dropped by a reboot
    /// (ServerState::voteRequestDroppedTo). Returns 0 if none is marked.
    [[nodiscard]] std::uint64_t keyIgnoringDroppedRequests(const PackedState &state) const;
    /// True if `state` satisfies the goal. It may add to the tables, so no other thread may use
    /// them during the call.
    [[nodiscard]] bool isGoal(const PackedState &state);

    [[nodiscard]] const Message &message(const LateMessage &late) const
    {
        return m_serverTable.message(late.message);
    }
    [[nodiscard]] std::size_t bytes() const;

private:
    [[nodiscard]] std::uint64_t keyOf(const PackedState &state, bool includesDrops) const;
    /// Applies an input to one server of `state`, and updates the state's history. Returns nullptr
    /// if `access` is Read and a new table entry is needed.
    const ServerTransition *applyInput(PackedState &state, std::size_t server,
                                       ServerInput serverInput, TableAccess access);
    bool deliverWithReply(PackedState &state, LateMessage message, HeldBackMessage late,
                          TableAccess access);
    bool reboot(PackedState &state, std::size_t server, TableAccess access);
    /// Returns the offset from `server` to `peer`, modulo the number of servers. ServerTable
    /// identifies peers by this offset.
    [[nodiscard]] std::uint8_t relativePeerId(std::size_t server, std::size_t peer) const
    {
        return static_cast<std::uint8_t>(peer >= server ? peer - server
                                                        : peer + m_serverCount - server);
    }
    [[nodiscard]] bool areInterchangeable(NodeId one, NodeId other) const;
    [[nodiscard]] const ServerView &view(ServerStateId state, std::size_t server);

    Problem m_problem;
    std::size_t m_serverCount;
    ServerTable m_serverTable;
    HistoryTable m_histories;
    PackedState m_initialState;
    std::array<NodeSet, kMostServers> m_reachablePeers{};
    /// One hash per server. Interchangeable servers have the same hash.
    std::array<std::uint64_t, kMostServers> m_symmetryClassHashes{};
    std::deque<ServerView> m_viewCache;
    FlatHashTable<IdSlot> m_viewIndexByKey;
    std::vector<ServerView> m_scratchViews; ///< Reused by isGoal() to avoid allocations.
};

} // namespace flotilla::search
