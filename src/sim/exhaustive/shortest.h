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
    std::uint64_t states = 0;  ///< distinct ones
    std::uint32_t depth = 0;   ///< no run of so many moves, or fewer, reaches the goal
    std::size_t peakBytes = 0; ///< most memory of its tables so far
};

/// When a search gives up.
struct Effort {
    std::size_t memoryLimit = std::size_t{1} << 30;
    std::uint64_t states = UINT32_MAX / 2; ///< it stops soon after so many
    std::uint32_t moveLimit = UINT32_MAX;  ///< longer runs are not tried
    unsigned threads = 0;                  ///< 0: as many as the machine has
    /// Called every few milliseconds in the thread that searches; false cancels the search.
    std::function<bool(const Progress &)> goOn = {};
};

enum class SearchOutcome {
    Found,
    Exhausted, ///< no run within the bounds reaches the goal
    MoveLimit,
    StateLimit,
    MemoryLimit,
    Cancelled,
};

struct ShortestRunResult {
    SearchOutcome outcome = SearchOutcome::Exhausted;
    std::vector<Move> moves; ///< if Found; empty if the start is a goal
    Progress progress;
};

/// Returns a shortest run that reaches the goal, breadth first. The answer does not depend on the
/// number of threads. played: moves from the problem's start to the state where the search begins.
[[nodiscard]] ShortestRunResult findShortestRun(const Problem &problem, const Effort &effort = {},
                                                const std::vector<Move> &initialMoves = {});

} // namespace flotilla::search
