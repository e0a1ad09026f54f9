#pragma once

#include "model/diagnosis.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla {

class Evidence;

/// Describes some of the last requests up to step `end`, with their replies and immediate effects.
/// Equal exchanges are listed once, with a count of their recent occurrences. If `server` is not
/// -1, only requests from or to that server are listed. The list ends with the state of each server
/// that has started.
[[nodiscard]] std::vector<FindingDetail>
lastRpcExchangeDetails(const Evidence &evidence, std::size_t end, std::int64_t server);

} // namespace flotilla
