#pragma once

#include "servers/data_folder/branches.h"

#include <QStringList>

namespace flotilla {

/// Returns lines of text that say how long `branch` had no working leader, and how long a client
/// had to wait. `parent` may be null. If the parent continues after the branch point, the first
/// line names the time range that both have run through, and the others compare the two in that
/// range.
[[nodiscard]] QStringList branchFigureLines(const BranchFacts &branch, const BranchFacts *parent);

} // namespace flotilla
