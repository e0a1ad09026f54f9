#pragma once

#include "mixing/generator.h"

#include <cstdint>
#include <set>
#include <string>

namespace flotilla::mixing {

/// The result of one seed.
struct Trial {
    std::string fault;    ///< the first one; "" if there is none
    std::string scenario; ///< of the run with the fault; otherwise of both runs
    bool isSafe = true;   ///< as of Generator, and no saved state is lost
    std::uint64_t filesCompared = 0;
    std::set<std::string> violated = {}; ///< the properties of Figure 3, in the first run
    std::string trace = {}; ///< of the last run; unlike `run`, it goes on after a violation
    int clientsAwaited = 0; ///< that had to get an answer while faults lasted
};

/// Generates a run, and another one that resumes it. Each is played from its scenario and from its
/// record, checked, opened as a trace and as a stored run, sought in its timeline, and drawn.
/// withServers: both are played on real servers too, in one data folder.
[[nodiscard]] Trial tryMix(std::uint64_t seed, bool withServers, Focus focus);

} // namespace flotilla::mixing
