#pragma once

#include <QString>

namespace flotilla::practice {

/// Continues a scenario with pages that ends in a violation, until an entry that a server has
/// applied is deleted from every log. Returns it unchanged if no single election leads there.
[[nodiscard]] QString extendToEntryLoss(const QString &scenario);

} // namespace flotilla::practice
