#pragma once

#include "model/action.h"

namespace flotilla {

/// True if the action `later` gives another value to a setting that the action `change` has set.
[[nodiscard]] bool overwritesSetting(const Action &later, const Action &change);

} // namespace flotilla
