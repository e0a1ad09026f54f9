#pragma once

#include "model/diagnosis.h"
#include "own_raft/evidence.h"
#include "own_raft/stall.h"

#include <cstddef>
#include <vector>

namespace flotilla {

struct ExplainedFailure {
    FailureChain chain;
    /// The broken rule at the root of `chain`. Points into Evidence::findings; nullptr if unknown.
    const FindingOccurrence *cause = nullptr;
};

/// Tries to trace the complaint of a failed test back to a broken rule, directly or through one of
/// `stalls`. `end` is the step at which the test ends; see lastStepBeforeShutdown(). causeRulesOf()
/// lists the rules that can cause each complaint and stall, and the conditions under which they
/// count as the cause.
[[nodiscard]] ExplainedFailure explainFailure(const Evidence &evidence,
                                              const std::vector<Stall> &stalls, std::size_t end);

} // namespace flotilla
