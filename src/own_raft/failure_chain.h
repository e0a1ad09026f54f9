#pragma once

#include "model/diagnosis.h"
#include "own_raft/evidence.h"
#include "own_raft/stall.h"

#include <cstddef>
#include <vector>

namespace flotilla {

struct ExplainedFailure {
    FailureChain chain;
    /// Points into Evidence::findings; nullptr if unknown.
    const FindingOccurrence *cause = nullptr;
};

/// Traces the complaint of a failed test back to a broken rule; `end` is the test's last step.
/// A broken rule counts as a cause only if causeRulesOf() lists it for that effect, and if it meets
/// the listed conditions on servers, time and log entries.
[[nodiscard]] ExplainedFailure explainFailure(const Evidence &evidence,
                                              const std::vector<Stall> &stalls, std::size_t end);

} // namespace flotilla
