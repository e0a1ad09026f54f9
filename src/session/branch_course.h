#pragma once

#include "session/snapshot.h"

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// What has happened in one branch of a run. The window can read it without switching there.
struct BranchCourse {
    int id = 1;
    Timeline timeline;
    std::shared_ptr<const Recording> actions = {}; ///< Null without Capabilities::repeats.
    RunPlace end = {};                             ///< Without `actions`, only its time is set.
    /// Empty for a branch that was left, if the back end lacks Capabilities::repeats.
    std::vector<Violation> violations = {};
    /// The place at which the branch left its parent. It is known only for the current branch.
    std::optional<RunPlace> parting = {};
};

/// Returns the course of the branch `id`, which `live` must have.
[[nodiscard]] BranchCourse courseOf(const Snapshot &live, int id);

/// Returns the last point in the timeline of `one` that `other` has too. Both are among `branches`.
[[nodiscard]] BranchPoint partingOf(const BranchCourse &one, const BranchCourse &other,
                                    const Branches &branches);

/// Returns those of a run's `bookmarks` that belong to `course`, which is one of `branches`.
[[nodiscard]] ShownBookmarks bookmarksIn(const BranchCourse &course, const Branches &branches,
                                         const std::vector<RunBookmark> &bookmarks);

/// Returns those of a run's `bookmarks` that a saved run has among its ordinary lines. These are the
/// bookmarks of the current branch, except for flags whose caption is in the original run.
[[nodiscard]] std::vector<RunBookmark> bookmarksOfOrdinaryLines(const Snapshot &live,
                                                                std::vector<RunBookmark> bookmarks);
/// Returns the lines with which a saved run lists the branches of `live`, with the rest of its
/// `bookmarks`. No bookmark is written twice, so an edit of a caption applies to all branches.
[[nodiscard]] QString savedBranchLinesOf(const Snapshot &live,
                                         const std::vector<RunBookmark> &bookmarks);

} // namespace flotilla
