#pragma once

#include "model/diagnosis.h"
#include "own_raft/finding_list.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace flotilla {

/// The stage at which a cluster is stuck when its test ends. The inherited `server` is the leader,
/// and `peer` is the server that lags behind. Both are -1 for NoLeader and UnstableLeader.
struct Stall : ProblemScope {
    enum class Kind {
        NoLeader,
        UnstableLeader, ///< Leaders keep being replaced.
        CommandMissing, ///< The leader's log lacks the command that the test waits for.
        NotReplicated,  ///< The peer lacks an entry of the leader.
        NotCommitted,   ///< A majority has an entry, but the leader has not committed it.
        /// The leader has committed an entry that the peer has but has not committed, or the peer
        /// keeps refusing the leader's requests.
        CommitNotLearned,
        NotApplied, ///< The peer has committed an entry, but has not applied it.
        AllApplied  ///< No server that the leader reaches is known to lag behind.
    };

    Kind kind = Kind::AllApplied;
    std::size_t sinceStep = 0;
    bool mayPeerBeDisconnected = false; ///< True if the peer does not answer the leader.
    /// The explanation of why the test is stuck. Each item is the reason for the previous item.
    std::vector<FindingDetail> reasons;
    /// A description of each failed election, keyed by term and candidate.
    std::map<std::pair<std::int64_t, std::int64_t>, FindingDetail> failedElections;
};

} // namespace flotilla
