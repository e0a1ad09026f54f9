#pragma once

#include "practice/kinds/mini_cluster.h"

#include <optional>
#include <vector>

namespace flotilla::practice {

/// Election timeouts and delays, in milliseconds.
struct RaceTiming {
    std::vector<unsigned> electionTimeoutsMillis; ///< by server; at least 150
    unsigned messageDelayMillis = 0;
    std::optional<NodeId> slowServer = {}; ///< messages to and from it take slowDelay
    unsigned slowServerDelayMillis = 0;
};

/// The elections until the first leader. Times are in milliseconds.
struct ElectionRace {
    struct Election {
        NodeId candidate;
        unsigned atMillis = 0;
        unsigned term = 0;
        NodeSet votes;                ///< that it has counted
        NodeSet votersReachedTooLate; ///< refused it for another reason than its log
    };
    struct Vote {
        NodeId voter;
        NodeId candidate;
        unsigned atMillis = 0;
    };

    /// Nothing if the order of simultaneous events could matter, or a timer would expire twice.
    std::optional<NodeId> winner;
    unsigned wonAtMillis = 0;
    std::vector<Election> elections;
    std::vector<Vote> votes;
};

/// Starts all election timers at time 0, and follows them until a server leads.
[[nodiscard]] ElectionRace runElectionRace(const MiniCluster &cluster, const RaceTiming &timing);

} // namespace flotilla::practice
