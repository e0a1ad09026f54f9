#pragma once

#include "model/action.h"
#include "servers/data_folder/branches.h"

namespace flotilla {

/// True if the action `later` would change or reset a Raft, disk or network setting that the action
/// `change` has made. A switch from automatic to manual delivery does not count.
[[nodiscard]] bool overwritesSetting(const Action &later, const Action &change);

/// Returns the value for BranchFacts::causeReplacement of `branch`, whose recording is `actions`.
/// The replacement is a setting from the branch's first instant that is still in force.
[[nodiscard]] std::optional<QString>
causeReplacementOf(const BranchFacts &branch, const Recording &actions, const Names &names);

} // namespace flotilla
