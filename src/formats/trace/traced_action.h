#pragma once

#include "model/action.h"

#include <optional>
#include <string_view>

namespace flotilla {

/// Parses the text of a trace's `cmd` line into an action. Arguments that the trace's other lines
/// already give are not read.
///
/// Arguments are read for the commands that change links and the network mode, and for `set`,
/// `create`, `transfer`, `rebuild` and `wipe`. For `submit` and `call`, only the client is read.
/// For the other actions that appear in the story, only the type is set. Returns std::nullopt for
/// any other text, which traces from other programs may contain.
[[nodiscard]] std::optional<Action> actionInTrace(std::string_view text, const Names &names);

} // namespace flotilla
