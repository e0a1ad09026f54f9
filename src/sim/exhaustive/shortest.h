#pragma once

#include "sim/exhaustive/move.h"
#include "sim/exhaustive/problem.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

namespace flotilla::search {

/// How far a search has come.
struct Progress {
    std::uint64_t states = 0;  ///< The number of distinct states reached.
    std::uint32_t depth = 0;   ///< All runs of up to this many moves have been covered.
    std::size_t peakBytes = 0; ///< The estimated peak memory use of the search's tables.
};

/// The resources that a search may use before it gives up. `memoryLimit` is in bytes.
struct Effort {
    std::size_t memoryLimit = std::size_t{1} << 30;
    std::uint64_t states = UINT32_MAX / 2; ///< The search stops soon after this many states.
    std::uint32_t moveLimit = UINT32_MAX;  ///< Runs with more moves are not tried.
    unsigned threads = 0;                  ///< 0 means one per hardware thread.
    /// Called in the searching thread before each batch of states, typically every few
    /// milliseconds. Returning false cancels the search.
    std::function<bool(const Progress &)> goOn = {};
};

enum class SearchOutcome {
    Found,
    Exhausted, ///< No run within the bounds reaches the goal.
    MoveLimit,
    StateLimit,
    MemoryLimit,
    Cancelled,
};

struct ShortestRunResult {
    SearchOutcome outcome = SearchOutcome::Exhausted;
    /// The moves from the state in which the search starts to the goal, if `outcome` is Found.
    /// Empty if the search starts in a goal state.
    std::vector<Move> moves;
    Progress progress;
};

/// Searches breadth first for a shortest run that reaches the goal. The search starts from the
/// state after `initialMoves`. The result does not depend on the number of threads.
[[nodiscard]] ShortestRunResult findShortestRun(const Problem &problem, const Effort &effort = {},
                                                const std::vector<Move> &initialMoves = {});

} // namespace flotilla::search
