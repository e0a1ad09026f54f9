#pragma once

#include "model/action.h"

#include <optional>
#include <string_view>

namespace flotilla {

/// Parses the text of a trace's `cmd` line into an action. The action may be incomplete, because
/// the trace's other lines already show its effects.
///
/// Arguments are read for the commands that change links and the network mode, and for `set`,
/// `create`, `transfer`, `rebuild` and `wipe`. They are read in part for `submit`, `call`,
/// `reconfig` and `learner promote`. For some more commands, such as `timeout` and `drop`, the
/// action has the right type but default arguments. Returns std::nullopt for the remaining
/// commands, such as `crash`, and for text that is not understood, such as `wipe` with an unknown
/// server.
[[nodiscard]] std::optional<Action> actionInTrace(std::string_view text, const Names &names);

} // namespace flotilla
