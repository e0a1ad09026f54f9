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

/// Returns a run from empty logs to the situation.
[[nodiscard]] Demonstration demonstrateHistory(const Verdicts &verdicts);
/// Returns the situation as a cluster that the user can keep running, with the terms and votes that
/// its history ends with.
[[nodiscard]] Demonstration demonstrateLiveCluster(const Verdicts &verdicts);
/// Returns a run in which `candidate` starts the next election, whether it wins or not. The
/// candidate must be up.
[[nodiscard]] Demonstration demonstrateElection(const Verdicts &verdicts, NodeId candidate);
/// Returns a run in which `entry` is committed if `isKept`, and lost otherwise. The entry's
/// leaderWithEntry or leaderWithoutEntry, respectively, must be set.
[[nodiscard]] Demonstration demonstrateEntryFate(const Verdicts &verdicts, const JudgedEntry &entry,
                                                 bool isKept);

} // namespace flotilla::situation
