#pragma once

#include "servers/data_folder/branches.h"

#include <QStringList>

namespace flotilla {

/// Returns two lines of text about `branch`: its time without a working leader, and the longest
/// wait of a client. Both cover the time since the branch left its parent, although the longest
/// wait may have begun earlier. Returns an empty list if `branch` has a parent and no time has
/// passed since it left that parent.
[[nodiscard]] QStringList branchFigureLines(const BranchFacts &branch);
/// Returns a line that names the first safety violation of `branch`, or "" if it has none.
[[nodiscard]] QString branchViolationLine(const BranchFacts &branch);

} // namespace flotilla
