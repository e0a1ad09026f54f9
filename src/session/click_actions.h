#pragma once

// Clicks whose actions depend on the messages in flight. The window makes them, and Repeat makes
// them again for another branch.

#include "core/result.h"
#include "model/action.h"
#include "model/view.h"

#include <vector>

namespace flotilla {

/// Returns the actions that let the voters become candidates together, or says what is in the way.
[[nodiscard]] Result<std::vector<Action>> splitVoteActions(const ClusterView &view,
                                                           const std::vector<RaftOptions> &options);

/// Selects the AppendEntries in flight that a server has sent at one time. The list of ids may be empty.
[[nodiscard]] Match appendsSentAt(const ClusterView &view, NodeId server, Instant at);

} // namespace flotilla
