#pragma once

#include "model/diagnosis.h"
#include "own_raft/evidence.h"
#include "own_raft/stall.h"

#include <cstddef>
#include <vector>

namespace flotilla {

struct ExplainedFailure {
    FailureChain chain;
    const FindingOccurrence *cause = nullptr; ///< in Evidence::findings
};

/// Follows a test's complaint back to a broken rule. A rule is a cause only if it can have that effect
/// and was broken by the servers, in the time or with the entries concerned. end: the test's last step.
[[nodiscard]] ExplainedFailure explainFailure(const Evidence &evidence,
                                              const std::vector<Stall> &stalls, std::size_t end);

} // namespace flotilla
