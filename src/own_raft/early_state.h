#pragma once

#include "own_raft/recording/recorded_cluster.h"

#include <cstddef>
#include <optional>

namespace flotilla {

/// Returns the locked section from which the request at step `call` may have been sent. That is the
/// sender's next section that changes its term, role, log or commitIndex. Returns nullptr if no
/// such section follows soon, or if the sender first idles, stops or repeats the request.
[[nodiscard]] const RecordedStep *lockedSectionAroundCall(const RaftRecording &recording,
                                                          std::size_t call);

/// Builds an extra step that shows a state change before the request that results from it. The
/// request is sent at step `call`, where `sender` is the sender's recorded state.
///
/// A locked section is recorded at its Unlock. A request sent under the lock therefore appears
/// before its cause, such as the start of an election. The extra step copies that cause from the
/// section that lockedSectionAroundCall() finds. Returns nothing if the request already fits
/// `sender`, or if no cause is found.
[[nodiscard]] std::optional<RecordedStep> stateChangeBeforeCall(const RaftRecording &recording,
                                                                std::size_t call,
                                                                const RecordedServer &sender);

} // namespace flotilla
