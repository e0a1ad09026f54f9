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

/// The value of votedFor=none.
inline constexpr NodeId kVotedForNobody{};

/// One entry of a log.
struct Cell {
    std::uint32_t term = 0;   ///< 0: unknown, because a snapshot has replaced the entry
    std::string command = {}; ///< empty: not given
    bool isHole = false;      ///< the table has no entry here, but later ones

    [[nodiscard]] static Cell hole() { return {0, {}, true}; }
    bool operator==(const Cell &) const = default;
};
using Cells = std::vector<Cell>;

/// One server. A value that is not given can be anything.
struct Row {
    std::string name;
    Cells log = {};
    std::optional<std::uint32_t> term = {};
    std::optional<NodeId> votedFor = {};
    std::optional<std::uint32_t> commitIndex = {};
    bool leads = false;
    bool isCrashed = false; ///< the other values are those before the crash

    [[nodiscard]] std::uint32_t length() const { return static_cast<std::uint32_t>(log.size()); }
    /// Returns 0 where there is no entry.
    [[nodiscard]] std::uint32_t termAt(std::uint32_t index) const
    {
        return index >= 1 && index <= log.size() ? log[index - 1].term : 0;
    }
    bool operator==(const Row &) const = default;
};

/// Index and term, which identify an entry and all entries before it (§5.3).
struct EntryKey {
    std::uint32_t index = 0;
    std::uint32_t term = 0;

    bool operator==(const EntryKey &) const = default;
};

/// A table of logs, as people write it: a cluster with fixed members and no message in flight.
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
    /// Returns the length of the longest log.
    [[nodiscard]] std::uint32_t longestLogLength() const;

    bool operator==(const Situation &) const = default;
};

/// The future of an entry.
enum class EntryFate {
    Safe,   ///< every later leader has it
    Open,   ///< it can still be committed, and it can be lost
    Doomed, ///< no later leader has it
    Undecided,
};
/// Returns "safe", "open", "doomed" or "undecided".
[[nodiscard]] const char *fateName(EntryFate fate);

/// The entry at an index of a server's log.
struct CellPosition {
    NodeId server;
    std::uint32_t index = 0;

    bool operator==(const CellPosition &) const = default;
};

/// The answers that a drawing of a situation shows, in the user's language.
struct Annotation {
    std::string headline = {};
    std::vector<std::pair<EntryKey, EntryFate>> fates = {};
    std::vector<std::string> electionChanceLabels =
        {}; ///< for each row: "can win", "1 of 5 votes" or ""
    std::vector<CellPosition> impossibleCells = {}; ///< the cells that make it impossible
};

/// Returns a fate in a few words of the user's language, such as "can never be committed".
[[nodiscard]] std::string fateWords(EntryFate fate);

/// Returns the members of a set, in order.
[[nodiscard]] std::vector<NodeId> idsOf(NodeSet servers);

/// Returns the logs, terms, leaders and crashed servers among the voters of a view.
[[nodiscard]] Situation situationOf(const ClusterView &view);

} // namespace flotilla::situation
