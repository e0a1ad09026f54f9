#pragma once

#include "model/view.h"

#include <vector>

namespace flotilla {

using ServerGroups = std::vector<std::vector<NodeId>>;

/// Servers that a chain of links joins which work both ways, in the order of their first.
[[nodiscard]] ServerGroups groupsOf(const ClusterView &view);
/// Every link within a group is up, and every one between groups is cut.
[[nodiscard]] bool arePartitioned(const ServerGroups &groups, const LinkTable &links);

} // namespace flotilla
