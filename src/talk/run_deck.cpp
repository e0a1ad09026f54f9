#include "talk/run_deck.h"

#include "session/branch_course.h"
#include "session/branch_title.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace flotilla {

namespace {

/// Returns all branches, each followed by its descendants.
std::vector<const BranchFacts *> inDepthFirstOrder(const Branches &branches)
{
    std::vector<const BranchFacts *> waiting;
    for (const BranchFacts &branch : branches.all | std::views::reverse)
        if (branches.find(branch.parent) == nullptr)
            waiting.push_back(&branch);
    std::vector<const BranchFacts *> ordered;
    while (!waiting.empty()) {
        ordered.push_back(waiting.back());
        waiting.pop_back();
        for (const BranchFacts &branch : branches.all | std::views::reverse)
            if (branch.parent == ordered.back()->id)
                waiting.push_back(&branch);
    }
    return ordered;
}

/// Returns the bookmarks of `course` that have a caption on the stage, and that `known` lacks.
ShownBookmarks newBookmarksIn(const BranchCourse &course, const Branches &branches,
                              const std::vector<RunBookmark> &bookmarks,
                              const ShownBookmarks &known)
{
    ShownBookmarks found = bookmarksIn(course, branches, bookmarks);
    found.removeIf([&](const ShownBookmark &one) {
        return !one.place || std::ranges::contains(known, one.mark, &ShownBookmark::mark);
    });
    return found;
}

} // namespace

std::vector<int> toldBranchesOf(const Snapshot &live, const std::vector<RunBookmark> &bookmarks)
{
    const Branches &branches = *live.branches;
    std::map<int, ShownBookmarks> withInherited;
    std::vector<int> told;
    for (const BranchFacts *branch : inDepthFirstOrder(branches)) {
        const ShownBookmarks inherited = withInherited[branch->parent];
        const ShownBookmarks own =
            newBookmarksIn(courseOf(live, branch->id), branches, bookmarks, inherited);
        withInherited[branch->id] = inherited + own;
        if (!branch->name.isEmpty() || !own.isEmpty()
            || std::ranges::contains(branches.withChildren(branch->id), branches.current))
            told.push_back(branch->id);
    }
    return told;
}

std::vector<Deck::Branch> deckBranchesOf(const Snapshot &live,
                                         const std::vector<RunBookmark> &bookmarks,
                                         const std::vector<int> &told)
{
    const Branches &branches = *live.branches;
    std::vector<Deck::Branch> all;
    std::vector<BranchCourse> courses;
    ShownBookmarks toldBookmarks;
    for (const int id : told) {
        BranchCourse course = courseOf(live, id);
        Deck::Branch branch{course.timeline, course.violations};
        branch.name = branchTitle(*branches.find(id));
        for (std::size_t earlier = 0; earlier < courses.size(); ++earlier)
            if (const BranchPoint point = partingOf(course, courses[earlier], branches);
                !branch.parting || branch.parting->point < point)
                branch.parting = {earlier, point};
        const ShownBookmarks own = newBookmarksIn(course, branches, bookmarks, toldBookmarks);
        for (const ShownBookmark &one : own)
            branch.bookmarks.push_back({one.place->point(), one.mark.caption, one.mark.entry});
        toldBookmarks += own;
        all.push_back(std::move(branch));
        courses.push_back(std::move(course));
    }
    return all;
}

} // namespace flotilla
