#pragma once

#include "servers/data_folder/branches.h"

#include <QStringList>

namespace flotilla {

/// Returns lines of text that say how long `branch` had no working leader, and how long the longest
/// wait of a client was. Both are about the time after `branch` left its parent, but a wait may
/// have begun earlier. `parent` is the parent branch, and may be null.
///
/// If the parent branch continues after `branch` has left it, and both have their actions, the
/// lines show the result of compareBranches(). The first line then names the compared time range.
/// If an action has ended that range, the sentence continues with the reason in a second line.
/// There are no lines until time has passed in `branch` since it left its parent.
[[nodiscard]] QStringList branchFigureLines(const BranchFacts &branch, const BranchFacts *parent);

} // namespace flotilla
