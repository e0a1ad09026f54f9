#pragma once

#include <utility>

#include "backend/backend.h"
#include "cluster/live_cluster.h"

#include <vector>

namespace flotilla {

/// Everything that new built-in servers need to continue a run.
struct BuiltInCheckpoint : BackendCheckpoint {
    Checkpoints earlier;
    std::vector<FeedLine> feed;

    [[nodiscard]] LiveCluster::Past past() const { return {timeline, earlier}; }
};

} // namespace flotilla
