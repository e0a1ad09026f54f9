#pragma once

#include "model/action.h"

#include <optional>
#include <string_view>

namespace flotilla {

/// Reads of a trace's `cmd` line what its other lines do not say: the links and their traits, whether
/// the network is held, the options of `set`, and `create`, `transfer`, `rebuild` and `wipe`. Of the
/// other actions that the story tells, it reads only the kind. Returns nothing for any other text,
/// which other programs may write.
[[nodiscard]] std::optional<Action> actionInTrace(std::string_view text, const Names &names);

} // namespace flotilla
