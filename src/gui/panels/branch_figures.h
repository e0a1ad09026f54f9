#pragma once

#include "servers/data_folder/branches.h"

#include <QStringList>

namespace flotilla {

/// Returns lines of text that say how long `branch` had no working leader, and how long the longest
/// wait of a client was. Both are about the time after `branch` left its parent, but a wait may
/// have begun earlier. There are no lines until time has passed since then.
[[nodiscard]] QStringList branchFigureLines(const BranchFacts &branch);
/// Returns a line that names the first safety violation of `branch`, or "" if it has none.
[[nodiscard]] QString branchViolationLine(const BranchFacts &branch);

} // namespace flotilla
