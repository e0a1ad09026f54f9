#pragma once

#include "model/diagnosis.h"
#include "own_raft/finding_list.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace flotilla {

/// Describes where a cluster is stuck when its test ends. The inherited `server` is the leader.
/// `peer` is the server that lags behind, or the leader itself if the stall concerns no follower.
/// Both are -1 for NoLeader and UnstableLeader.
struct Stall : ProblemScope {
    enum class Kind {
        NoLeader,
        UnstableLeader, ///< Leaders keep being replaced, or an election was needless.
        /// The leader's log lacks the command that the test waits for, or got it only just before
        /// the test ended.
        CommandMissing,
        NotReplicated, ///< The peer lacks an entry of the leader.
        NotCommitted,  ///< A majority has an entry, but the leader has not committed it.
        /// The peer has an entry that the leader has committed, but does not commit it. Also used
        /// if the peer keeps refusing the leader's requests.
        CommitNotLearned,
        NotApplied, ///< The peer has committed an entry, but has not applied it.
        /// No server that the leader reaches is known to lag behind, apart from very recent
        /// entries.
        AllApplied
    };

    Kind kind = Kind::AllApplied;
    std::size_t sinceStep = 0;
    /// True if the leader has called the lagging follower `peer`, but that follower has stopped
    /// answering or has never answered. The test may then have disconnected it on purpose. Always
    /// false for NotApplied.
    bool mayPeerBeDisconnected = false;
    /// The explanation of why the test is stuck. Each item is the reason for the previous item. The
    /// list may be empty for AllApplied.
    std::vector<FindingDetail> reasons;
    /// For NoLeader, a description of each failed election since `sinceStep`, keyed by term and
    /// candidate.
    std::map<std::pair<std::int64_t, std::int64_t>, FindingDetail> failedElections;
};

} // namespace flotilla
