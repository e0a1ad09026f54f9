#pragma once

#include "core/types.h"
#include "model/names.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {
struct ClusterView;
}

namespace flotilla::situation {

/// The value of Row::votedFor for a server that is known not to have voted (`votedFor=none`).
inline constexpr NodeId kVotedForNobody{};

/// One log entry in a table of logs.
struct Cell {
    /// The entry's term; 0 for a hole, or if the term is unknown, for example after a snapshot.
    std::uint32_t term = 0;
    std::string command = {}; ///< Empty if the table gives no command.
    bool isHole = false;      ///< True if the table has no entry here, but has later entries.

    [[nodiscard]] static Cell hole() { return {0, {}, true}; }
    bool operator==(const Cell &) const = default;
};
using Cells = std::vector<Cell>;

/// One server in a table of logs. An optional field is empty if the table does not give it, and
/// then it may have any value.
struct Row {
    std::string name;
    Cells log = {};
    std::optional<std::uint32_t> term = {};
    std::optional<NodeId> votedFor = {};
    std::optional<std::uint32_t> commitIndex = {};
    bool leads = false;
    /// True if the server is down. If a user has typed this row, its other fields then show the
    /// state before the crash.
    bool isCrashed = false;

    [[nodiscard]] std::uint32_t length() const { return static_cast<std::uint32_t>(log.size()); }
    /// Returns the term of the entry at the 1-based `index`, or 0 if there is no such entry or its
    /// term is unknown.
    [[nodiscard]] std::uint32_t termAt(std::uint32_t index) const
    {
        return index >= 1 && index <= log.size() ? log[index - 1].term : 0;
    }
    bool operator==(const Row &) const = default;
};

/// The index and term of an entry. Together they identify the entry and all entries before it
/// (§5.3).
struct EntryKey {
    std::uint32_t index = 0;
    std::uint32_t term = 0;

    bool operator==(const EntryKey &) const = default;
};

/// A table of logs, as people write it down. It describes a cluster with fixed members and no
/// messages in flight.
struct Situation {
    std::vector<Row> rows;

    [[nodiscard]] const Row &operator[](NodeId id) const { return rows[id.value]; }
    [[nodiscard]] Row &operator[](NodeId id) { return rows[id.value]; }
    [[nodiscard]] Names names() const;
    [[nodiscard]] NodeSet all() const { return NodeSet::first(rows.size()); }
    /// Returns the servers whose row satisfies a condition.
    template <typename Condition>
    [[nodiscard]] NodeSet where(const Condition &holds) const
    {
        return all().where([&](NodeId id) { return holds(rows[id.value]); });
    }
    [[nodiscard]] NodeSet up() const;
    [[nodiscard]] NodeSet holders(EntryKey entry) const;
    [[nodiscard]] std::uint32_t longestLogLength() const;

    bool operator==(const Situation &) const = default;
};

/// What can still happen to a log entry.
enum class EntryFate {
    Safe,   ///< Every future leader will have the entry.
    Open,   ///< The entry can still be committed, but it can also be lost.
    Doomed, ///< No future leader will have the entry.
    Undecided,
};
/// Returns "safe", "open", "doomed" or "undecided".
[[nodiscard]] const char *fateName(EntryFate fate);

/// The position of a cell in a table of logs: a server and a log index. Index 0 stands for the
/// server itself.
struct CellPosition {
    NodeId server;
    std::uint32_t index = 0;

    bool operator==(const CellPosition &) const = default;
};

/// The results of analysing a situation, as a drawing of its table shows them. The texts are in the
/// user's language.
struct Annotation {
    std::string headline = {};
    std::vector<std::pair<EntryKey, EntryFate>> fates = {};
    /// For each row, the best election result that its server could get from the servers that are
    /// up, such as "can win" or "1 of 5 votes". It is "" for a crashed server. The list is empty if
    /// the situation is impossible.
    std::vector<std::string> electionChanceLabels = {};
    /// The cells that make the situation impossible in Raft.
    std::vector<CellPosition> impossibleCells = {};
};

/// Describes `fate` in a few words of the user's language, such as "can never be committed".
[[nodiscard]] std::string fateWords(EntryFate fate);

/// Returns the ids in `servers`, in ascending order.
[[nodiscard]] std::vector<NodeId> idsOf(NodeSet servers);

/// Converts `view` to a table of logs. Each voter gets a row with the terms of its log entries, its
/// current term, and the flags `leads` and `isCrashed`.
[[nodiscard]] Situation situationOf(const ClusterView &view);

} // namespace flotilla::situation
