#pragma once

#include "model/action.h"

namespace flotilla {

/// True if the action `later` would change or reset a Raft, disk or network setting that the action
/// `change` has made. A switch from automatic to manual delivery does not count.
[[nodiscard]] bool overwritesSetting(const Action &later, const Action &change);

} // namespace flotilla
