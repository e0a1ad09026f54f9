#pragma once

#include "sim/exhaustive/problem.h"
#include "sim/exhaustive/shortest.h"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace flotilla::search {

/// The upper limit on moves for runs that hold back a message, if ViolationSearchQuery::late is
/// empty. The search tries longer runs only without held-back messages, because such messages
/// multiply the number of states.
inline constexpr std::uint32_t kMostMovesWithLateMessage = 8;

/// The parameters of a search for a shortest run that starts from empty logs and violates a safety
/// property. `broken` holds the disabled rules; `terms`, `entries` and `late` become the Bounds.
struct ViolationSearchQuery {
    RuleSet broken = {};
    std::size_t servers = 3;
    std::uint32_t terms = Bounds().highestTerm;
    std::uint32_t entries = Bounds().longestLog;
    std::optional<std::uint32_t> late = {};
};

struct BreakingAnswer : ShortestRunResult {
    Problem problem; ///< The problem of the last search. Use it to replay the moves.
};

/// Searches for a shortest run that violates a safety property; anyViolationGoal() selects the
/// properties. If `breaking.late` is empty, the function first tries short runs that may hold back
/// one message at a time. If that search stops at kMostMovesWithLateMessage, a second search tries
/// longer runs that hold back none, as far as `effort` allows. The result then has the sum of both
/// searches' `states`, and the higher `depth` and `peakBytes`.
[[nodiscard]] BreakingAnswer findBreakingRun(const ViolationSearchQuery &breaking,
                                             const Effort &effort = {});

} // namespace flotilla::search
