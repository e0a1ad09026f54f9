#include "session/branch_course.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns nothing if `course` has not passed the bookmark. A bookmark without an anchor is about
/// the original run. `digests` is empty if the course has no actions.
std::optional<BranchPoint> pointOfBookmark(const RunBookmark &mark, const BranchCourse &course,
                                           const Branches &branches,
                                           std::optional<ActionDigests> &digests)
{
    const Timeline &timeline = course.timeline;
    if (mark.anchor && digests) {
        if (!digests->hasPassed(mark, course.end))
            return std::nullopt;
        return pointOf(timeline, course.actions->size(), mark.place());
    }
    if (mark.anchor) {
        if (mark.at > branches.sharedUntil(course.id, static_cast<int>(mark.anchor->branch)))
            return std::nullopt;
        return BranchPoint{std::min(mark.anchor->turnsFirst, timeline.end() - 1), mark.at};
    }
    const Instant shared = branches.sharedUntil(course.id, branches.all.front().id);
    if (mark.isOnlyFlag || mark.at > course.end.at + Duration{1})
        return std::nullopt;
    if (mark.at == shared && course.parting && course.parting->at == shared)
        return pointOf(timeline, course.actions->size(), *course.parting);
    if (mark.at >= shared)
        return std::nullopt;
    return BranchPoint{timeline.lastUpTo(mark.at), mark.at};
}

} // namespace

BranchCourse courseOf(const Snapshot &live, int id)
{
    if (id != live.branches->current)
        return *live.branches->find(id)->course;
    const RunPlace end = live.actions ? live.livePlace : RunPlace{.at = live.view->now};
    return {id, live.timeline, live.actions, end, live.violations, live.parting};
}

RunPlace lastCommonPlace(const Recording &one, const Names &names, const RunPlace &end,
                         const Recording &other, const Names &otherNames, const RunPlace &otherEnd)
{
    const auto isShared = [&](std::size_t i) {
        return one[i].at == other[i].at && one[i].turnsFirst == other[i].turnsFirst
               && actionText(one[i].action, names) == actionText(other[i].action, otherNames);
    };
    std::size_t count = 0;
    while (count < std::min(one.size(), other.size()) && isShared(count))
        ++count;
    return std::min(lastPlaceWith(count, one, end), lastPlaceWith(count, other, otherEnd));
}

BranchPoint partingOf(const BranchCourse &one, const BranchCourse &other, const Branches &branches)
{
    const Timeline &timeline = one.timeline;
    if (one.actions && other.actions)
        return pointOf(timeline, one.actions->size(),
                       lastCommonPlace(*one.actions, timeline.names(), one.end, *other.actions,
                                       other.timeline.names(), other.end));
    const Instant at = std::max(Instant{}, branches.sharedUntil(one.id, other.id));
    return {timeline.lastUpTo(at - Duration{1}), at};
}

ShownBookmarks bookmarksIn(const BranchCourse &course, const Branches &branches,
                           const std::vector<RunBookmark> &bookmarks)
{
    const Timeline &timeline = course.timeline;
    std::optional<ActionDigests> digests;
    if (course.actions)
        digests.emplace(*course.actions, timeline.names());
    ShownBookmarks shown;
    for (const RunBookmark &mark : bookmarks) {
        const auto point = pointOfBookmark(mark, course, branches, digests);
        if (point && point->moment >= timeline.first()
            && point->at >= timeline.moment(timeline.first()).at)
            shown.append({mark, placeAfter(timeline, point->moment, point->at)});
        else if (point || !mark.anchor)
            shown.append({mark});
    }
    std::stable_sort(shown.begin(), shown.end(), [](const auto &one, const auto &other) {
        return std::pair(one.mark.at, one.place ? one.place->moment : 0)
               < std::pair(other.mark.at, other.place ? other.place->moment : 0);
    });
    return shown;
}

} // namespace flotilla
