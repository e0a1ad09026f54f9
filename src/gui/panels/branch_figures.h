#pragma once

#include "servers/data_folder/branches.h"

#include <QStringList>

namespace flotilla {

/// Returns lines of text that say how long `branch` had no working leader, and how long the longest
/// wait of a client was. Both cover the time after the parting, but a wait may have begun earlier.
/// Returns no lines if `branch` has a parent and no time has passed since the parting.
[[nodiscard]] QStringList branchFigureLines(const BranchFacts &branch);
/// Returns a line that names the first safety violation of `branch`, or "" if it has none.
[[nodiscard]] QString branchViolationLine(const BranchFacts &branch);

} // namespace flotilla
