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

using HistoryId = std::uint32_t; ///< 0: nothing has happened

/// The facts about a run that its servers may forget, and that the safety properties need.
struct SafetyHistory {
    std::array<std::uint64_t, kMostServers> termsLedMasks{}; ///< by server, a bit for each term
    InternedLogId committedLog = 0;             ///< the longest log that was known to be committed
    std::vector<std::uint8_t> commitTerms;      ///< for each of its entries, the lowest such term
    std::uint64_t committedLogAndTermsHash = 0; ///< a hash of these two
    std::array<std::uint64_t, kMostServers> termsLedHashes{}; ///< hashes of termsLed
};

/// All histories that a search has met. It judges from what servers report, as SafetyMonitor does.
class HistoryTable {
public:
    /// tracksLeaders: false if Election Safety is not asked for, which makes fewer states.
    HistoryTable(ServerTable &servers, bool tracksLeaders);

    [[nodiscard]] const SafetyHistory &operator[](HistoryId id) const { return m_histories[id]; }
    /// Adds that a server leads in its term, or what it knows to be committed. Returns nothing if
    /// the result is not known yet and access is Read.
    [[nodiscard]] std::optional<HistoryId> withLeaderRecorded(HistoryId before, std::size_t server,
                                                              const ServerState &state,
                                                              TableAccess access);
    [[nodiscard]] std::optional<HistoryId>
    withCommitRecorded(HistoryId before, const ServerState &state, TableAccess access);

    [[nodiscard]] bool violates(SafetyProperty property, HistoryId id,
                                std::span<const ServerStateId> cluster) const;
    [[nodiscard]] std::size_t bytes() const;

private:
    [[nodiscard]] HistoryId intern(SafetyHistory history);
    /// True if a server's log has the committed entries up to an index.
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
