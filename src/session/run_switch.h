#pragma once

#include "model/branch_point.h"
#include "session/session_checkpoint.h"
#include "session/snapshot.h"

#include <optional>
#include <variant>

namespace flotilla {

/// The plan to continue a run from another state. It holds copies, since restoring that state
/// destroys the engine. RunHistory makes the plan, and commits it when the restore has succeeded.
struct RunSwitch {
    struct NewBranch {
        BranchFacts facts;
    };
    struct OtherBranch {
        int id = 0;
        bool showsForkPoint = false; ///< True if the window is to show where the left branch began.
    };
    struct Undo {
        BranchFacts branch; ///< The current branch before the Undo.
        QString action;     ///< The action that is taken back, in the scenario language.
        Instant at;         ///< The time of the action.
        /// The point before the action; empty if the timeline no longer reaches back so far.
        std::optional<BranchPoint> point;
        std::size_t furtherCommands = 0; ///< The commands that were sent together with the action.
        bool removesBranch = false; ///< True if the branch began with the action, and goes with it.
        bool renamesBranch = false; ///< True if the branch stays, but its title must change.
    };
    struct Redo {};
    struct Repeat {
        std::size_t firstActionIndex =
            0; ///< The place of the first repeated action in the recording.
        BranchArrival arrival;
    };

    SessionCheckpoint target;
    std::variant<NewBranch, OtherBranch, Undo, Redo, Repeat> kind;
};

} // namespace flotilla
