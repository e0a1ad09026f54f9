#pragma once

#include "model/situation.h"

#include <QString>

#include <optional>

namespace flotilla::situation {

/// Reads lines such as "S1: 1 2:x term=2 leader # a comment". Returns nothing for any other text.
///
/// The ids of assignments depend on the result. So this reader guesses nothing, shares no code with
/// readSituation(), and must not change.
[[nodiscard]] std::optional<Situation> readStrictLogTable(const QString &text);

} // namespace flotilla::situation
