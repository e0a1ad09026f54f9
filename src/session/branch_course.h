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

/// Returns the last place that two runs with the same set-up have in common. Each run is given by
/// its actions, the names in them, and its end.
[[nodiscard]] RunPlace lastCommonPlace(const Recording &one, const Names &names,
                                       const RunPlace &end, const Recording &other,
                                       const Names &otherNames, const RunPlace &otherEnd);

/// Returns the last point in the timeline of `one` that `other` has too. Both are among `branches`.
[[nodiscard]] BranchPoint partingOf(const BranchCourse &one, const BranchCourse &other,
                                    const Branches &branches);

/// Returns those of a run's `bookmarks` that belong to `course`, which is one of `branches`.
[[nodiscard]] ShownBookmarks bookmarksIn(const BranchCourse &course, const Branches &branches,
                                         const std::vector<RunBookmark> &bookmarks);

} // namespace flotilla
