#pragma once

#include "sim/situation/undo_term.h"

#include <vector>

namespace flotilla::situation {

/// A leader replicates a prefix of its log to one follower, and sends no more.
struct PartialReplication {
    NodeId leader;
    NodeId follower;
    LogRank prefix = 0;
    /// False if `leader` already leads in the situation, and acts in that term.
    bool needsElection = true;
};

/// A server that can be elected later, with the log that it has then. `replications` must happen
/// first; they change logs so that the server can win.
struct FutureLeader {
    std::vector<PartialReplication> replications;
    NodeId leader;
    LogRank log = 0;
};

/// The result of searchFutureLeaders(): the logs that later leaders can have.
struct FutureLeadersResult {
    /// Example leaders. For each entry, the search looks for a later leader that has it, and for
    /// one that lacks it. Examples may be missing if the budget runs out. Otherwise the list is
    /// assumed to be complete; see "What is tested, but not proved" in README.md.
    std::vector<FutureLeader> futureLeaders;
    /// Log prefixes for which it is undecided whether a later leader can have them.
    /// searchFutureLeaders() leaves this set empty unless its budget runs out.
    LogSet undecidedIfKeptPrefixes = 0;
    /// Log prefixes for which it is undecided whether a later leader can lack them.
    /// searchFutureLeaders() leaves this set empty unless its budget runs out.
    LogSet undecidedIfLostPrefixes = 0;
};

/// Searches for the logs that later leaders can have. For each current leader, `reachableFollowers`
/// holds the servers that still accept its entries, because their term is not higher. The set may
/// be left empty for a leader that can be elected again.
[[nodiscard]] FutureLeadersResult searchFutureLeaders(const Situation &situation,
                                                      const LogTree &tree,
                                                      const PerServer<NodeSet> &reachableFollowers,
                                                      SearchBudget &budget);

} // namespace flotilla::situation
