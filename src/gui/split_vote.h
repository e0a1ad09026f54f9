#pragma once

#include "core/result.h"
#include "session/snapshot.h"

#include <vector>

namespace flotilla {

/// Returns the actions that let the voters become candidates together, or says what is in the way.
[[nodiscard]] Result<std::vector<Action>> splitVoteActions(const Snapshot &shown);

} // namespace flotilla
