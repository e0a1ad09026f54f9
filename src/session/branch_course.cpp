#include "session/branch_course.h"

#include "formats/scenario/saved_branches.h"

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

std::vector<RunBookmark> bookmarksOfOrdinaryLines(const Snapshot &live,
                                                  std::vector<RunBookmark> bookmarks)
{
    const BranchFacts &original = live.branches->all.front();
    const bool isOriginal = original.id == live.branches->current;
    ActionDigests digests(*live.actions, live.timeline.names());
    std::erase_if(bookmarks, [&](const RunBookmark &mark) {
        return mark.anchor
                   ? !digests.hasPassed(mark, live.livePlace)
                   : mark.at > live.livePlace.at || (!isOriginal && mark.at <= original.end);
    });
    return bookmarks;
}

QString savedBranchLinesOf(const Snapshot &live, const std::vector<RunBookmark> &bookmarks)
{
    if (!live.actions || !live.branches)
        return {};
    const Branches &branches = *live.branches;
    const auto positionOf = [&branches](int id) {
        return static_cast<std::size_t>(std::ranges::find(branches.all, id, &BranchFacts::id)
                                        - branches.all.begin());
    };
    std::vector<BranchToSave> saved;
    for (const BranchFacts &branch : branches.all) {
        const BranchCourse course = courseOf(live, branch.id);
        // In a damaged folder, a later branch can lack its parent. It is saved below the first.
        const std::size_t parent = positionOf(branch.parent);
        saved.push_back(
            {parent < saved.size() ? parent + 1 : std::min<std::size_t>(saved.size(), 1),
             branch.name, *course.actions, course.timeline.names(), course.end});
    }
    const std::vector<RunBookmark> ordinary = bookmarksOfOrdinaryLines(live, bookmarks);
    std::vector<RunBookmark> rest = bookmarks;
    std::erase_if(rest,
                  [&](const RunBookmark &mark) { return std::ranges::contains(ordinary, mark); });
    return branchLinesOf(saved, positionOf(branches.current), std::move(rest));
}

} // namespace flotilla
