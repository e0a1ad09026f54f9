#pragma once

#include "model/view.h"

#include <string>
#include <vector>

namespace flotilla {

/// Returns a count such as "3 of 5", or "2 of 3 old and 1 of 3 new" in joint consensus.
[[nodiscard]] std::string talliesWords(const std::vector<Tally> &tallies);

/// True for a voter or a learner of the cluster.
[[nodiscard]] bool isMember(const ClusterView &view, const ServerView &server);
/// Returns the configuration that `server` acts on. If that is unknown, returns the cluster's.
[[nodiscard]] Configuration membersFor(const ClusterView &view, const ServerView &server);

} // namespace flotilla
