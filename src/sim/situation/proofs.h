#pragma once

#include "model/setup.h"
#include "model/view.h"
#include "sim/situation/verdicts.h"

#include <string>
#include <vector>

namespace flotilla::situation {

/// A scripted run that demonstrates an answer about a situation.
struct Demonstration {
    RunSetup setup;
    /// The lines of the lesson that follow the set-up, including any checks of the final state.
    std::string lessonLines;
    /// The servers after the last line. demonstrateLiveCluster() leaves this empty.
    std::vector<ServerView> finalServers;
};

// These functions require that `verdicts.reachability` has a history.

/// Returns a run from empty logs to the logs of the situation. A server's commitIndex or vote may
/// end up different from the given one. The last page then says so, except for the commitIndex of a
/// crashed server.
[[nodiscard]] Demonstration demonstrateHistory(const Verdicts &verdicts);
/// Returns the situation as a cluster that the user can keep running. The servers' terms and votes
/// are taken from the end of the history that the search has found.
[[nodiscard]] Demonstration demonstrateLiveCluster(const Verdicts &verdicts);
/// Returns a run in which `candidate` starts the next election, whether it wins or not. The
/// candidate must be up.
[[nodiscard]] Demonstration demonstrateElection(const Verdicts &verdicts, NodeId candidate);
/// Returns a run in which `entry` is committed if `isKept`, and lost otherwise. Requires
/// `entry.leaderWithEntry` in the first case, and `entry.leaderWithoutEntry` in the second.
[[nodiscard]] Demonstration demonstrateEntryFate(const Verdicts &verdicts, const JudgedEntry &entry,
                                                 bool isKept);

} // namespace flotilla::situation
