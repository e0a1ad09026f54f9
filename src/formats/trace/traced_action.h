#pragma once

#include "model/action.h"

#include <optional>
#include <string_view>

namespace flotilla {

/// Reads of a trace's `cmd` line what its other lines do not say: which links are up, whether the
/// network is held, the rules and `persist` of `set`, and `create`, `rebuild` and `wipe`. Returns
/// nothing for any other text, which other programs may write.
[[nodiscard]] std::optional<Action> actionInTrace(std::string_view text, const Names &names);

} // namespace flotilla
