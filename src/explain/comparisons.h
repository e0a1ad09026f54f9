#pragma once

#include "explain/argument.h"
#include "model/view.h"

#include <vector>

namespace flotilla {

// The entries that Raft compares at one time, for the stage to frame.

/// A leader looks for the last entry that a follower's log shares with its own (§5.3).
struct LogProbe {
    NodeId follower;
    Index prevLogIndex; ///< prevLogIndex: the index before nextIndex
    bool matches = false;

    bool operator==(const LogProbe &) const = default;
};

/// Returns the repairs that a leader has under way. A follower that only lacks the newest entries
/// needs none.
[[nodiscard]] std::vector<LogProbe> logProbesOf(const ClusterView &view, const ServerView &leader);

/// Returns the last entries of candidates and voters where they differ and decide a vote (§5.4.1).
[[nodiscard]] std::vector<Argument::Cell> entriesDecidingVotes(const ClusterView &view);

} // namespace flotilla
