#pragma once

#include "model/action.h"

namespace flotilla {

/// True if a later action gives another value to a setting that a change has set.
[[nodiscard]] bool overwritesSetting(const Action &later, const Action &change);

} // namespace flotilla
