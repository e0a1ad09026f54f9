#pragma once

#include "model/durations.h"
#include "servers/data_folder/branches.h"

#include <optional>
#include <string>

namespace flotilla {

/// The figures of a branch and of its parent, for the time range in which both met the same faults.
/// The range begins where the branch leaves its parent.
struct BranchComparison {
    /// The action of the parent that ends the range before either branch ends.
    struct Cut {
        enum class Reason {
            Missing, ///< The branch lacks the action, or a match cannot be told.
            LeaderOnlyInParent,
            LeaderOnlyInBranch,
        };

        Reason reason = Reason::Missing;
        std::string action; ///< The action, in the scenario language.
    };

    Instant to;                  ///< The end of the range, which may be empty.
    std::optional<Cut> cut = {}; ///< Empty if the range lasts until one of the branches ends.
    /// The parent's action whose absence is part of the change under test, in the scenario
    /// language; "" if there is none in the range.
    std::string omittedAction = {};
    OutageStatistics own = {};
    /// Empty if the range was cut, and both branches had a working leader throughout. Equal figures
    /// would then suggest that the change has no effect, although nothing has tested it.
    std::optional<OutageStatistics> parent = {};
    /// False if the branch lacks a command that the parent sent before `to`. The clients' waits are
    /// not comparable then.
    bool hasParentsCommands = false;
};

/// Compares `branch` with its `parent`. Both need their `actions` and their `timeline`.
///
/// The range ends at the parent's first action, other than a command, that the branch lacks, or
/// that concerns the working leader in only one of the two. The change under test ends nothing. It
/// consists of the actions that the branch adds, and the settings that it overrides. If the branch
/// began with a fault or an Undo, it also includes the parent's first fault that the branch lacks,
/// or the undone action if that comes first.
[[nodiscard]] BranchComparison compareBranches(const BranchFacts &branch,
                                               const BranchFacts &parent);

/// Sets the leader and the term of `branch` from `view`, the state at the branch's end.
void describeLeader(BranchFacts &branch, const ClusterView &view);

} // namespace flotilla
