#pragma once

#include "explain/argument.h"
#include "model/view.h"

#include <vector>

namespace flotilla {

// Finds the log entries that Raft is comparing in a cluster state, so that the drawing can frame
// them.

/// One attempt of a leader to find the last entry that a follower's log shares with its own (§5.3).
struct LogProbe {
    NodeId follower;
    /// The index being compared: the leader's nextIndex for the follower, minus one.
    Index prevLogIndex;
    /// True if the follower's log passes the consistency check at prevLogIndex.
    bool matches = false;

    bool operator==(const LogProbe &) const = default;
};

/// Returns a probe for each follower for which `leader`, since its election, is still lowering
/// nextIndex to find where their logs match. Followers that are down, are unreachable, need a
/// snapshot or have a higher term are skipped.
///
/// The leader's first attempt is included only if the logs disagree there, and its request or reply
/// is in flight. It is left out while the follower is being rejected as the leader of an old term,
/// because the picture would then seem to blame the logs for that rejection.
[[nodiscard]] std::vector<LogProbe> logProbesOf(const ClusterView &view, const ServerView &leader);

/// Returns the entries that decide a vote in a current election (§5.4.1): the last log entry of the
/// candidate and that of the voter. A pair is included only if both servers are up and their logs
/// end differently. For an empty log, the cell has index 1.
[[nodiscard]] std::vector<Argument::Cell> entriesDecidingVotes(const ClusterView &view);

} // namespace flotilla
