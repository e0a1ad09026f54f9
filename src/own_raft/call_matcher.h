#pragma once

#include "own_raft/recording.h"

#include <array>
#include <cstdint>

namespace flotilla {

/// The receiver and the fields of a request. The step that sends a request and the step that
/// handles it have the same key, unless the request changed in transit.
using RequestMatchKey = std::array<std::int64_t, 10>;
[[nodiscard]] RequestMatchKey matchKeyOf(std::uint8_t to, const RecordedRequest &request);

/// Links the steps of each RPC: the call, the locked section that handles it, and the return.
///
/// Messages carry no ids, so they are matched by content. Among equal requests, a handler is linked
/// to the call that returns next with the handler's reply. If a handler replied before its Unlock
/// and was therefore recorded after the return, its step is moved before the return.
void matchCalls(RaftRecording &recording);

} // namespace flotilla
