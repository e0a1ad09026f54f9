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

/// A message that is held back.
struct LateMessage {
    InternedMessageId message : 26 = 0; ///< 0: the slot is free
    std::uint32_t from : 3 = 0;
    std::uint32_t to : 3 = 0;

    bool operator==(const LateMessage &) const = default;
};

/// A state of the whole cluster, as numbers in the tables of its Space.
struct PackedState {
    std::array<ServerStateId, kMostServers> servers{};
    std::array<LateMessage, kMostLate> lateMessages{}; ///< oldest first
    HistoryId history = 0;

    bool operator==(const PackedState &) const = default;
};

/// The states of a problem, and the moves between them.
class StateSpace {
public:
    explicit StateSpace(Problem problem);
    StateSpace(const StateSpace &) = delete;
    StateSpace &operator=(const StateSpace &) = delete;

    [[nodiscard]] const PackedState &initialState() const { return m_initialState; }
    /// Replaces `moves` by those that are allowed in a state, always in the same order.
    void listMoves(const PackedState &state, std::vector<Move> &moves) const;
    /// Makes a move that listMoves() names. Returns false, with `state` unusable, if access is Read
    /// and the tables lack something.
    [[nodiscard]] bool play(PackedState &state, const Move &move, TableAccess access);
    /// Returns a hash, never 0, that is the same for states that differ only in the names of
    /// interchangeable servers.
    [[nodiscard]] std::uint64_t keyOf(const PackedState &state) const { return keyOf(state, true); }
    /// Returns the key of the same state with all RequestVotes of its candidates still in flight,
    /// or 0 if they are. Every run from this state is possible from that one too.
    [[nodiscard]] std::uint64_t keyIgnoringDroppedRequests(const PackedState &state) const;
    /// Needs TableAccess::Write.
    [[nodiscard]] bool isGoal(const PackedState &state);

    [[nodiscard]] const Message &message(const LateMessage &late) const
    {
        return m_serverTable.message(late.message);
    }
    [[nodiscard]] std::size_t bytes() const;

private:
    [[nodiscard]] std::uint64_t keyOf(const PackedState &state, bool includesDrops) const;
    /// Returns nullptr if the tables lack something.
    const ServerTransition *applyInput(PackedState &state, std::size_t server,
                                       ServerInput serverInput, TableAccess access);
    bool deliverWithReply(PackedState &state, LateMessage message, HeldBackMessage late,
                          TableAccess access);
    bool reboot(PackedState &state, std::size_t server, TableAccess access);
    /// Returns the number that a server has for a peer.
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
    std::array<std::uint64_t, kMostServers> m_symmetryClassHashes{}; ///< equal if interchangeable
    std::deque<ServerView> m_viewCache;
    FlatHashTable<IdSlot> m_viewIndexByKey;
    std::vector<ServerView> m_scratchViews; ///< by isGoal(); kept for its memory
};

} // namespace flotilla::search
