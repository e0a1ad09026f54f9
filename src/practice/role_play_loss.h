#pragma once

#include <QString>

namespace flotilla::practice {

/// Extends `scenario`, a lesson script that ends in a safety violation, until an entry that a
/// server has applied is deleted from every log. Returns the script unchanged if it finds no way to
/// cause such a loss with a single new leader.
[[nodiscard]] QString extendToEntryLoss(const QString &scenario);

} // namespace flotilla::practice
