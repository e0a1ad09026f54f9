#pragma once

#include "own_raft/recorded_cluster.h"

#include <cstddef>
#include <optional>

namespace flotilla {

/// Returns the locked section from which the request at step `call` may have been sent. That is the
/// sender's next section that changes its term, role, log or commitIndex. Returns nullptr if no
/// such section follows soon, or if the sender first idles, stops or repeats the request.
[[nodiscard]] const RecordedStep *lockedSectionAroundCall(const RaftRecording &recording,
                                                          std::size_t call);

/// Returns an extra step with the state change that caused the request at step `call`.
///
/// A locked section is recorded at its Unlock, so a request that it sends is recorded before its
/// cause. The extra step has those changes of lockedSectionAroundCall() that the request reveals.
/// `sender` is the sender's recorded state at step `call`. Returns nothing if the request already
/// fits that state, or if no such change is found.
[[nodiscard]] std::optional<RecordedStep> stateChangeBeforeCall(const RaftRecording &recording,
                                                                std::size_t call,
                                                                const RecordedServer &sender);

} // namespace flotilla
