#pragma once

// Builds the actions of clicks that depend on the messages in flight. The window uses these
// functions, and ActionRepeater uses them to repeat such a click in another branch.

#include "core/result.h"
#include "model/action.h"
#include "model/view.h"

#include <vector>

namespace flotilla {

/// Returns the actions that provoke a split vote by making election timers expire together. Returns
/// an error if there is a working leader, or if a vote or a vote request in flight may still help a
/// candidate to win.
[[nodiscard]] Result<std::vector<Action>> splitVoteActions(const ClusterView &view,
                                                           const std::vector<RaftOptions> &options);

/// Returns a Match for the AppendEntries in flight that `server` sent at the time `at`. Its list of
/// ids may be empty.
[[nodiscard]] Match appendsSentAt(const ClusterView &view, NodeId server, Instant at);

} // namespace flotilla
