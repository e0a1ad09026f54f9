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

/// Limits that keep the state space of a search finite.
struct Bounds {
    std::uint32_t highestTerm = 4;      ///< No server starts an election for a term above this one.
    std::uint32_t longestLog = 2;       ///< A leader with this many entries accepts no command.
    std::uint32_t mostLateMessages = 0; ///< How many messages may be held back at once.

    bool operator==(const Bounds &) const = default;
};

/// The safety properties that a search can check. SafetyMonitor checks more in an ordinary run,
/// such as properties that concern clients or that restate one of Raft's rules.
enum class SafetyProperty : std::uint8_t {
    ElectionSafety,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    CommitOnMajority,
};
/// The name that a Violation gives each SafetyProperty, in the order of the enumerators.
inline constexpr std::array<std::string_view, 5> kPropertyNames{
    "Election Safety", "Log Matching", "Leader Completeness", "State Machine Safety",
    "Commit on Majority"};
[[nodiscard]] std::optional<SafetyProperty> propertyNamed(std::string_view name);

/// Describes the states that a search looks for. A goal state satisfies both `violations` and
/// `predicate`.
struct Goal {
    /// At least one of these properties must be violated. If empty, violations do not matter.
    std::vector<SafetyProperty> violations = {};
    /// A condition on the servers; an empty function accepts every state. The search calls it in
    /// the thread that started the search, for each new state that satisfies `violations`. The
    /// views have their id, name, members, status and log filled in.
    std::function<bool(const std::vector<ServerView> &)> predicate = {};
    /// The servers that `predicate` singles out, for example by name. The result of the predicate
    /// must not change if two of the other servers are swapped, because the search may merge such
    /// states.
    NodeSet distinguishedServers = {};
};

/// The input of a search: the initial cluster, the allowed moves, and the goal.
struct Problem {
    /// The initial servers, with their options, terms, votes, logs and presets. The search ignores
    /// the election timeout, the heartbeat interval and the network settings.
    RunSetup setup;
    Bounds bounds = {};
    Goal goal = {};
    /// For each MoveKind, the servers that may not make that move. A Release is always allowed.
    std::array<NodeSet, kMoveKindCount> forbiddenServersByMoveKind = {};
    /// Pairs of servers that cannot reach each other, in either direction.
    std::vector<std::pair<NodeId, NodeId>> cutLinks = {};

    [[nodiscard]] bool allows(MoveKind kind, NodeId server) const
    {
        return !forbiddenServersByMoveKind[std::to_underlying(kind)].contains(server);
    }
    [[nodiscard]] bool isCut(NodeId one, NodeId other) const;
};

/// Returns a set-up of the servers S1, S2, … with empty logs and the rules in `broken` disabled.
/// Leaders add no no-op entry, and send at most one entry per AppendEntries.
[[nodiscard]] RunSetup setupWithEmptyLogs(std::size_t servers, RuleSet broken = {});
/// Returns the goal of violating any SafetyProperty. It leaves out a property that merely restates
/// a rule in `broken`: Commit on Majority is trivially violated if the majority rule is disabled.
[[nodiscard]] Goal anyViolationGoal(RuleSet broken);
/// Returns `options` adjusted so that servers do nothing on their own during a run of moves. The
/// heartbeat interval becomes 50 s and the election timeout 60 s. A leader sends entries only with
/// a heartbeat.
[[nodiscard]] RaftOptions optionsDrivenOnlyByMoves(RaftOptions options);
/// Returns why `problem` cannot be searched or played, or nothing if it can. The functions that
/// search or play a problem require that it passes this check.
[[nodiscard]] std::optional<Error> whyUnsearchable(const Problem &problem);

} // namespace flotilla::search
