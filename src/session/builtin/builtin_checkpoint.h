#pragma once

#include <utility>

#include "servers/cluster/live_cluster.h"
#include "session/backend/backend.h"

#include <vector>

namespace flotilla {

/// The state from which new built-in servers continue a run.
struct BuiltInCheckpoint : BackendCheckpoint {
    std::vector<FeedLine> feed;
    Observations observations;

    [[nodiscard]] LiveCluster::Past past() const
    {
        return {timeline, earlierCheckpoints, observations};
    }
};

} // namespace flotilla
