#pragma once

#include "model/setup.h"
#include "model/view.h"
#include "sim/situation/verdicts.h"

#include <string>
#include <vector>

namespace flotilla::situation {

/// A run on real servers that shows an answer.
struct Demonstration {
    RunSetup setup;
    std::string lessonLines; ///< of a lesson, after the set-up; they check the run's end
    std::vector<ServerView> finalServers; ///< the servers after the last line
};

// These functions require verdicts that have a history.

/// Returns a run from empty logs to the situation.
[[nodiscard]] Demonstration demonstrateHistory(const Verdicts &verdicts);
/// Returns the situation as a cluster that can go on, with the terms and votes of its history.
[[nodiscard]] Demonstration demonstrateLiveCluster(const Verdicts &verdicts);
/// Returns the next election of a server that is up, whether it wins or not.
[[nodiscard]] Demonstration demonstrateElection(const Verdicts &verdicts, NodeId candidate);
/// Returns a run in which an entry is committed, or lost. Its leaderWithEntry or leaderWithoutEntry has to be set.
[[nodiscard]] Demonstration demonstrateEntryFate(const Verdicts &verdicts, const JudgedEntry &entry,
                                                 bool isKept);

} // namespace flotilla::situation
