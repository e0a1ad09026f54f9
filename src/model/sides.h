#pragma once

#include "model/view.h"

#include <vector>

namespace flotilla {

/// Returns the sides of a network partition: groups of members such that every link between two
/// groups is cut in both directions. Returns an empty list if there is no partition.
[[nodiscard]] std::vector<NodeSet> partitionOf(const ClusterView &view);

} // namespace flotilla
