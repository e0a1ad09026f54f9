#pragma once

#include <QString>

namespace flotilla::practice {

/// Extends `scenario`, a lesson script that ends in a safety violation, to show data being lost. In
/// the added lines, a server that lacks an already applied entry is elected, unless it leads
/// already. It then replicates its log until no server has that entry. Returns the script unchanged
/// if no such continuation is found.
[[nodiscard]] QString extendToEntryLoss(const QString &scenario);

} // namespace flotilla::practice
