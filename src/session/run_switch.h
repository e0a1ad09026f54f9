#pragma once

#include "model/branch_point.h"
#include "session/session_checkpoint.h"
#include "session/snapshot.h"

#include <optional>
#include <variant>

namespace flotilla {

/// A plan to continue a run from another state. It holds copies of its data, because restoring that
/// state destroys the current engine. RunHistory makes the plan, and commits it when the restore
/// has succeeded.
struct RunSwitch {
    struct NewBranch {
        BranchFacts facts;
    };
    struct OtherBranch {
        int id = 0;
        /// True if the window should show the point at which the branch that is being left forked
        /// from the branch `id`.
        bool showsForkPoint = false;
    };
    struct Undo {
        BranchFacts branch = {}; ///< The current branch before the Undo.
        /// The undone action as a scenario line, or a description of a Repeat or a deletion.
        QString action;
        Instant at = {}; ///< The time of the action.
        /// The point before the action; empty if the timeline no longer reaches back that far.
        std::optional<BranchPoint> point = {};
        /// If the Undo takes back several commands submitted at the time `at`, their number minus
        /// one. It is 0 otherwise, and when a Repeat is undone.
        std::size_t furtherCommands = 0;
        /// True if the Undo removes the branch, which began with the action.
        bool removesBranch = false;
        bool renamesBranch = false; ///< True if the branch stays, but its title must change.
    };
    struct Redo {};
    struct Repeat {
        /// The index of the first repeated action in the recording.
        std::size_t firstActionIndex = 0;
        BranchArrival arrival;
    };

    SessionCheckpoint target;
    std::variant<NewBranch, OtherBranch, Undo, Redo, Repeat> kind;
};

} // namespace flotilla
