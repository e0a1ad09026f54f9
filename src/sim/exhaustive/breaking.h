#pragma once

#include "sim/exhaustive/problem.h"
#include "sim/exhaustive/shortest.h"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace flotilla::search {

/// Unless the number of late messages is given, runs of up to so many moves can have one.
/// Late messages multiply the states of longer runs.
inline constexpr std::uint32_t kMostMovesWithLateMessage = 8;

/// Asks for a shortest run from empty logs that violates a safety property.
struct ViolationSearchQuery {
    RuleSet broken = {};
    std::size_t servers = 3;
    std::uint32_t terms = Bounds().highestTerm;
    std::uint32_t entries = Bounds().longestLog;
    std::optional<std::uint32_t> late = {};
};

struct BreakingAnswer : ShortestRunResult {
    Problem problem; ///< of the last search, in which the moves are possible
};

/// Without `late` it makes two searches, and counts the states of both.
[[nodiscard]] BreakingAnswer findBreakingRun(const ViolationSearchQuery &breaking,
                                             const Effort &effort = {});

} // namespace flotilla::search
