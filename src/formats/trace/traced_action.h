#pragma once

#include "model/action.h"

#include <optional>
#include <string_view>

namespace flotilla {

/// Parses the text of a trace's `cmd` line into an action. The action may be incomplete, because
/// the trace's other lines already show its effects.
///
/// How much is read depends on the command:
/// - Arguments are read for changes to links and the network mode, and for `set`, `create`,
///   `transfer`, `rebuild` and `wipe`.
/// - Some arguments are read for `submit`, `call`, `reconfig` and `learner promote`.
/// - Several others, such as `timeout` and `drop`, get the right type but default arguments.
///
/// Returns std::nullopt for the remaining commands, such as `crash`, and for text that is not
/// understood.
[[nodiscard]] std::optional<Action> actionInTrace(std::string_view text, const Names &names);

} // namespace flotilla
