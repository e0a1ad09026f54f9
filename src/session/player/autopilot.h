#pragma once

#include <cstdint>

namespace flotilla {

/// The settings of the autopilot, which injects random faults and commands.
struct Autopilot {
    bool on = false;
    double faultsPerSecond = 0.5; ///< The average rate at which faults are tried, in virtual time.
    std::uint64_t seed = 1;

    bool operator==(const Autopilot &) const = default;
};

} // namespace flotilla
