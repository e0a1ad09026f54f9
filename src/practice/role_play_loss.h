#pragma once

#include <QString>

namespace flotilla::practice {

/// Extends `scenario`, a lesson script that ends in a safety violation, to show data being lost. In
/// the added lines, a leader overwrites an already applied entry in every log. At most one new
/// leader is elected for this. Returns the script unchanged if no such continuation is found.
[[nodiscard]] QString extendToEntryLoss(const QString &scenario);

} // namespace flotilla::practice
