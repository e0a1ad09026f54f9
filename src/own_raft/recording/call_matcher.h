#pragma once

#include "own_raft/recording/recording.h"

#include <array>
#include <cstdint>

namespace flotilla {

/// The receiver and the fields of a request. As they are recorded, the step that sends a request
/// and the step that handles it have the same key, unless the request changed in transit.
using RequestMatchKey = std::array<std::int64_t, 10>;
[[nodiscard]] RequestMatchKey matchKeyOf(std::uint8_t to, const RecordedRequest &request);

/// Links the steps of each RPC: the call, the locked section that handles it, and the return.
///
/// Messages carry no ids, so they are matched by content. If several pending calls are equal, a
/// handler prefers the first call that returns with the handler's reply.
///
/// A handler is recorded at its Unlock, which may come after the call has returned. If such a late
/// handler is matched to its call, the handler's step is moved before the return.
void matchCalls(RaftRecording &recording);

} // namespace flotilla
