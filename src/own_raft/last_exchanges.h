#pragma once

#include "model/diagnosis.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla {

class Evidence;

/// Returns the last requests up to a step, each with its reply and with what it has changed, and then
/// the state of each server. Equal ones are told once. server: only those with it; -1: all.
[[nodiscard]] std::vector<FindingDetail>
lastRpcExchangeDetails(const Evidence &evidence, std::size_t end, std::int64_t server);

} // namespace flotilla
