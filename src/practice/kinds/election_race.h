#pragma once

#include "practice/kinds/mini_cluster.h"

#include <optional>
#include <vector>

namespace flotilla::practice {

/// The election timeouts and message delays of an ElectionRace, in milliseconds.
struct RaceTiming {
    /// The election timeout of each server, indexed by NodeId::value. Each is at least 150.
    std::vector<unsigned> electionTimeoutsMillis;
    unsigned messageDelayMillis = 0;
    /// The server, if any, whose incoming and outgoing messages take `slowServerDelayMillis`
    /// instead of `messageDelayMillis`.
    std::optional<NodeId> slowServer = {};
    unsigned slowServerDelayMillis = 0;
};

/// The elections and votes up to the time at which the first leader is elected.
struct ElectionRace {
    struct Election {
        NodeId candidate;
        unsigned atMillis = 0;
        unsigned term = 0;
        /// The votes that the candidate has counted, including its own.
        NodeSet votes;
        /// The servers that refused their vote because they had already voted or were in a later
        /// term.
        NodeSet votersReachedTooLate;
    };
    struct Vote {
        NodeId voter;
        NodeId candidate;
        unsigned atMillis = 0;
    };

    /// The first leader. It is empty if the result could depend on the order of simultaneous
    /// events. It is also empty if no server wins before 300 ms, when a timer could expire for the
    /// second time.
    std::optional<NodeId> winner;
    unsigned wonAtMillis = 0;
    std::vector<Election> elections;
    std::vector<Vote> votes;
};

/// Starts the election timers of all running servers at time 0, and simulates the elections until a
/// server becomes the leader. The result is empty if there is no clear winner; see
/// ElectionRace::winner.
[[nodiscard]] ElectionRace runElectionRace(const MiniCluster &cluster, const RaceTiming &timing);

} // namespace flotilla::practice
