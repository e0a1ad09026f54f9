#pragma once

#include "model/view.h"
#include "servers/data_folder/branches.h"

namespace flotilla {

/// Sets the leader and the term of `branch` from `view`, the state at the branch's end.
void describeLeader(BranchFacts &branch, const ClusterView &view);

} // namespace flotilla
