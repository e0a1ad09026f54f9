#include "model/branch_point.h"

#include <algorithm>

namespace flotilla {

RunPlace placeOf(const Timeline &timeline, std::size_t actions, const BranchPoint &point)
{
    const Instant at = timeline.moment(point.moment).at;
    const Instant latest = point.moment + 1 < timeline.end() ? timeline.moment(point.moment + 1).at
                                                             : timeline.frontier();
    RunPlace place{actions, std::max(at, std::min(point.at, latest)), 0};
    // Counted from the end, since a very long run's beginning may be gone.
    timeline.forEachMarked(point.moment + 1, timeline.end(), Mark::Act,
                           [&](const Moment &) { --place.actions; });
    if (at < place.at)
        return place;
    std::uint64_t first = point.moment;
    while (first > timeline.first() && timeline.moment(first - 1).at == at)
        --first;
    timeline.forEach(first, point.moment + 1, [&](const Moment &moment) {
        if (moment.marks.touches(Mark::Act))
            place.turnsFirst = 0;
        else if (moment.marks.touches(Mark::Timer | Mark::Message))
            ++place.turnsFirst;
    });
    return place;
}

std::optional<BranchPoint> pointBefore(const Timeline &timeline, std::size_t fromEnd)
{
    std::optional<std::uint64_t> action = timeline.end();
    for (std::size_t i = 0; action && i < fromEnd; ++i)
        action = timeline.previous(*action, Mark::Act);
    if (!action || *action <= timeline.first())
        return std::nullopt;
    return BranchPoint{*action - 1, timeline.moment(*action).at};
}

BranchPoint pointOf(const Timeline &timeline, std::size_t actions, const RunPlace &place)
{
    std::uint64_t low = timeline.lastUpTo(place.at - Duration{1});
    for (std::uint64_t high = timeline.lastUpTo(place.at); low < high;) {
        const std::uint64_t middle = high - (high - low) / 2;
        if (placeOf(timeline, actions, {middle, place.at}) <= place)
            low = middle;
        else
            high = middle - 1;
    }
    return {low, place.at};
}

} // namespace flotilla
