#pragma once

#include "own_raft/recorded_cluster.h"

#include <cstddef>
#include <optional>

namespace flotilla {

/// Returns the sender's next section that changes its term, role, log or commitIndex, if that section
/// may have made the call. Returns nullptr if the sender is idle or repeats the request in between.
[[nodiscard]] const RecordedStep *lockedSectionAroundCall(const RaftRecording &recording,
                                                          std::size_t call);

/// A section is recorded at its Unlock, so a request that it sends comes before its cause.
///
/// Returns that cause as a section of its own: the changes of enclosingSectionOf() that the
/// request of a call shows. Returns nothing if the request fits the sender's current state.
[[nodiscard]] std::optional<RecordedStep> stateChangeBeforeCall(const RaftRecording &recording,
                                                                std::size_t call,
                                                                const RecordedServer &sender);

} // namespace flotilla
