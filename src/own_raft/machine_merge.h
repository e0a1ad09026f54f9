#pragma once

#include "own_raft/recording.h"

#include <cstdint>
#include <vector>

namespace flotilla {

/// The steps of the servers of one machine, by its own clock.
struct MachineSteps {
    std::int64_t startUnixMicros = 0; ///< Unix time of t = 0, in microseconds; 0 if unknown
    std::vector<RecordedStep> steps;
};

/// Puts the steps of several machines into one order, in which a request is handled after it is sent,
/// and its reply returns after that. The messages also show how far the clocks differ.
[[nodiscard]] std::vector<RecordedStep> mergeMachineSteps(std::vector<MachineSteps> machines);

} // namespace flotilla
