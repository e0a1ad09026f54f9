#pragma once

#include "sim/exhaustive/flat_hash_table.h"
#include "sim/exhaustive/server_table.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace flotilla::search {

using HistoryId = std::uint32_t; ///< An index in a HistoryTable; 0 is the empty history.

/// The past leaders and commits of a run. They are needed to check the safety properties, and
/// cannot be read from the servers' current state.
struct SafetyHistory {
    /// For each server, a bit mask of the terms in which it has been leader. The masks stay 0 if
    /// the table does not track leaders.
    std::array<std::uint64_t, kMostServers> termsLedMasks{};
    /// The longest log prefix that HistoryTable::withCommitRecorded() has recorded as committed.
    InternedLogId committedLog = 0;
    /// For each entry of `committedLog`, the lowest recorded term in which a server knew it to be
    /// committed.
    std::vector<std::uint8_t> commitTerms;
    std::uint64_t committedLogAndTermsHash = 0; ///< A hash of `committedLog` and `commitTerms`.
    /// For each server, a hash of its `termsLedMasks`.
    std::array<std::uint64_t, kMostServers> termsLedHashes{};
};

/// Stores each distinct SafetyHistory of a search under an id, and checks the safety properties.
/// Like SafetyMonitor, it relies on the state that the servers report.
class HistoryTable {
public:
    /// Creates a table that holds the empty history. Pass false for `tracksLeaders` if Election
    /// Safety is not checked; the search can then merge states that differ only in their past
    /// leaders.
    HistoryTable(ServerTable &servers, bool tracksLeaders);

    [[nodiscard]] const SafetyHistory &operator[](HistoryId id) const { return m_histories[id]; }
    /// Returns the history `before`, extended by the fact that `server` leads its current term.
    /// Returns `before` itself if the table does not track leaders. Returns nothing if the result
    /// is not cached yet and `access` is Read.
    [[nodiscard]] std::optional<HistoryId> withLeaderRecorded(HistoryId before, std::size_t server,
                                                              const ServerState &state,
                                                              TableAccess access);
    /// Returns the history `before`, extended by the entries that a server in `state` knows to be
    /// committed. Adds nothing if they contradict earlier commits, or if the server's commitIndex
    /// is beyond its log. Returns std::nullopt if the result is not cached yet and `access` is
    /// Read.
    [[nodiscard]] std::optional<HistoryId>
    withCommitRecorded(HistoryId before, const ServerState &state, TableAccess access);

    [[nodiscard]] bool violates(SafetyProperty property, HistoryId id,
                                std::span<const ServerStateId> cluster) const;
    [[nodiscard]] std::size_t bytes() const;

private:
    [[nodiscard]] HistoryId intern(SafetyHistory history);
    /// True if the server's log contains the committed entries up to index `last`.
    [[nodiscard]] bool hasCommittedPrefix(const ServerState &state, const SafetyHistory &history,
                                          std::size_t last) const;
    [[nodiscard]] bool contradictsCommitted(const ServerState &state,
                                            const SafetyHistory &history) const;
    [[nodiscard]] bool logsMatch(const ServerState &one, const ServerState &other) const;

    ServerTable &m_serverTable;
    bool m_tracksLeaders;
    std::vector<SafetyHistory> m_histories;
    FlatHashTable<IdSlot> m_idByHash;
    FlatHashTable<IdSlot> m_transitionCache;
};

} // namespace flotilla::search
