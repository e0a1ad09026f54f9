#include "sim/exhaustive/breaking.h"

#include <algorithm>

namespace flotilla::search {

BreakingAnswer findBreakingRun(const ViolationSearchQuery &breaking, const Effort &effort)
{
    Problem problem{setupWithEmptyLogs(breaking.servers, breaking.broken),
                    {breaking.terms, breaking.entries, breaking.late.value_or(1)},
                    anyViolationGoal(breaking.broken)};
    Effort next = effort;
    if (!breaking.late)
        next.moveLimit = std::min(effort.moveLimit, kMostMovesWithLateMessage);
    const ShortestRunResult first = findShortestRun(problem, next);
    if (breaking.late || first.outcome != SearchOutcome::MoveLimit
        || next.moveLimit == effort.moveLimit)
        return {first, problem};

    const auto withFirst = [&first](const Progress &second) {
        return Progress{first.progress.states + second.states,
                        std::max(first.progress.depth, second.depth),
                        std::max(first.progress.peakBytes, second.peakBytes)};
    };
    problem.bounds.mostLateMessages = 0;
    next.moveLimit = effort.moveLimit;
    if (effort.goOn)
        next.goOn = [&](const Progress &progress) { return effort.goOn(withFirst(progress)); };
    ShortestRunResult second = findShortestRun(problem, next);
    second.progress = withFirst(second.progress);
    return {second, problem};
}

} // namespace flotilla::search
