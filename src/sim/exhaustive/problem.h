#pragma once

#include "core/result.h"
#include "model/setup.h"
#include "model/view.h"
#include "sim/exhaustive/move.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace flotilla::search {

inline constexpr std::size_t kFewestServers = 2;
inline constexpr std::size_t kMostServers = 5;
inline constexpr std::uint32_t kMostTerms = 60;
inline constexpr std::uint32_t kMostEntries = 60;
inline constexpr std::uint32_t kMostLate = 2;

/// The runs that a search goes through.
struct Bounds {
    std::uint32_t highestTerm = 4;      ///< no election is started for a higher term
    std::uint32_t longestLog = 2;       ///< a leader with so many entries takes no command
    std::uint32_t mostLateMessages = 0; ///< messages that are held back at the same time

    bool operator==(const Bounds &) const = default;
};

/// The safety properties that moves can violate. The others concern clients, or repeat a rule.
enum class SafetyProperty : std::uint8_t {
    ElectionSafety,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    CommitOnMajority,
};
/// Their names in violations, in the same order.
inline constexpr std::array<std::string_view, 5> kPropertyNames{
    "Election Safety", "Log Matching", "Leader Completeness", "State Machine Safety",
    "Commit on Majority"};
[[nodiscard]] std::optional<SafetyProperty> propertyNamed(std::string_view name);

/// The states that a search looks for. They satisfy both parts.
struct Goal {
    /// One of these properties is violated. Empty: violations do not matter.
    std::vector<SafetyProperty> violations = {};
    /// Called once for each new state, in the thread that searches. The servers have id, name, status
    /// and log. Empty: always true.
    std::function<bool(const std::vector<ServerView> &)> predicate = {};
    /// The servers that `holds` tells apart. It has to treat all others alike.
    NodeSet distinguishedServers = {};
};

/// A start, the allowed moves, and a goal.
struct Problem {
    /// Servers with their options, terms, votes, logs and presets. Timing and network are not used.
    RunSetup setup;
    Bounds bounds = {};
    Goal goal = {};
    /// By MoveKind: the servers that may not make such a move. A Release is always allowed.
    std::array<NodeSet, kMoveKindCount> forbiddenServersByMoveKind = {};
    /// Pairs of servers that cannot reach each other, in either direction.
    std::vector<std::pair<NodeId, NodeId>> cutLinks = {};

    [[nodiscard]] bool allows(MoveKind kind, NodeId server) const
    {
        return !forbiddenServersByMoveKind[static_cast<std::size_t>(kind)].contains(server);
    }
    [[nodiscard]] bool isCut(NodeId one, NodeId other) const;
};

/// Returns S1, S2 .. with empty logs. Leaders add no no-op and send one entry per AppendEntries.
[[nodiscard]] RunSetup setupWithEmptyLogs(std::size_t servers, RuleSet broken = {});
/// Returns the goal of violating any property that a run with these rules off reports.
[[nodiscard]] Goal anyViolationGoal(RuleSet broken);
/// Returns the options with which moves are played: no timer expires, and no entry is sent unasked.
[[nodiscard]] RaftOptions optionsDrivenOnlyByMoves(RaftOptions options);
/// Returns why a problem cannot be searched or played. All other functions require that it can.
[[nodiscard]] std::optional<Error> whyUnsearchable(const Problem &problem);

} // namespace flotilla::search
