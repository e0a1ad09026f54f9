#pragma once

#include "sim/situation/undo_term.h"

#include <vector>

namespace flotilla::situation {

/// A leader gives one follower a prefix of its log.
struct PartialReplication {
    NodeId leader;
    NodeId follower;
    LogRank prefix = 0;
    bool needsElection = true; ///< false: it leads already, in the situation
};

/// A server that can be elected later, and the shortened logs that make this possible.
struct FutureLeader {
    std::vector<PartialReplication> replications;
    NodeId leader;
    LogRank log = 0;
};

/// The logs that later leaders can have.
struct FutureLeadersResult {
    /// Enough of them to show every entry that a leader can have, and every one that it can lack.
    std::vector<FutureLeader> futureLeaders;
    /// These prefixes may be in the log of another leader too; none unless the budget ran out.
    LogSet undecidedIfKeptPrefixes = 0;
    /// The same for prefixes that another leader may lack.
    LogSet undecidedIfLostPrefixes = 0;
};

/// Searches the future. reach: for each server that leads, the servers whose term is not higher.
[[nodiscard]] FutureLeadersResult searchFutureLeaders(const Situation &situation,
                                                      const LogTree &tree,
                                                      const PerServer<NodeSet> &reachableFollowers,
                                                      SearchBudget &budget);

} // namespace flotilla::situation
