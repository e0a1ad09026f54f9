#pragma once

#include "own_raft/recording.h"

#include <array>
#include <cstdint>

namespace flotilla {

/// The same for a request where it is sent and where it is handled.
using RequestMatchKey = std::array<std::int64_t, 10>;
[[nodiscard]] RequestMatchKey matchKeyOf(std::uint8_t to, const RecordedRequest &request);

/// Finds for every request where it was handled and what came back, and links these steps. Messages
/// have no numbers of their own, so equal requests are told apart by which of their calls returns
/// next with that reply. A section whose reply has left before its Unlock is moved before the return.
void matchCalls(RaftRecording &recording);

} // namespace flotilla
