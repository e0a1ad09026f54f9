#pragma once

#include "servers/data_folder/branches.h"

#include <QString>

namespace flotilla {

/// Returns the name of `branch`, or else words for the action that began it.
[[nodiscard]] QString branchTitle(const BranchFacts &branch);
/// Returns branchTitle(), shortened for a sentence or a menu.
[[nodiscard]] QString briefBranchTitle(const BranchFacts &branch);

} // namespace flotilla
