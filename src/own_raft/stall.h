#pragma once

#include "model/diagnosis.h"
#include "own_raft/finding_list.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace flotilla {

/// A point at which a cluster has stopped when its test ends. `server` is the leader, and `peer` the
/// server that lags.
struct Stall : ProblemScope {
    enum class Kind {
        NoLeader,
        UnstableLeader,   ///< leaders keep losing their terms
        CommandMissing,   ///< the leader lacks the command that the test waits for
        NotReplicated,    ///< the peer lacks an entry
        NotCommitted,     ///< a majority has it
        CommitNotLearned, ///< the leader has committed it, and the peer has not
        NotApplied,       ///< the peer has committed it
        AllApplied        ///< all servers that the leader reaches have applied everything
    };

    Kind kind = Kind::AllApplied;
    std::size_t sinceStep = 0;
    bool mayPeerBeDisconnected = false; ///< the peer does not answer
    std::vector<FindingDetail>
        reasons; ///< how it keeps the test from going on, each the reason for the one before
    /// How the failed elections went, by term and candidate.
    std::map<std::pair<std::int64_t, std::int64_t>, FindingDetail> failedElections;
};

} // namespace flotilla
