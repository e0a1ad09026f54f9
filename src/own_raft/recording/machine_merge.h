#pragma once

#include "own_raft/recording/recording.h"

#include <cstdint>
#include <vector>

namespace flotilla {

/// The steps of all servers on one machine, timed by that machine's clock.
struct MachineSteps {
    /// The Unix time at which the steps' clock was 0, in microseconds; 0 if unknown.
    std::int64_t startUnixMicros = 0;
    std::vector<RecordedStep> steps;
};

/// Merges the steps of several machines into one sequence, and keeps the order of each machine's
/// steps. Tries to order the steps so that a request is sent, then handled, and then answered.
/// Corrects the steps' times for clock offsets, which it estimates from the messages or else from
/// the machines' start times.
[[nodiscard]] std::vector<RecordedStep> mergeMachineSteps(std::vector<MachineSteps> machines);

} // namespace flotilla
