#pragma once

#include "model/distribution.h"
#include "session/player/runner.h"

#include <QStringList>

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

namespace flotilla {

/// The results of a scenario, for each seed of a range.
struct SeedSweep {
    enum class Outcome : std::uint8_t { Held, MeasureNotReached, Failed, Violated };

    /// Plays them on the reference simulation. threads: 0 for all cores. progress: is called in the
    /// caller's thread with the number of finished runs. isStopped: is asked in any thread before each
    /// run; the results then end before the first seed that was left out.
    SeedSweep(const Script &script, std::uint64_t first, std::size_t count, unsigned threads = 0,
              const std::function<void(std::size_t)> &progress = {},
              const std::function<bool()> &isStopped = {});

    std::uint64_t firstSeed;
    std::vector<Outcome> outcomes;         ///< by run
    QStringList measureNames;              ///< of the `measure` lines
    std::vector<Samples> measures;         ///< in the order of the names
    std::map<Outcome, std::string> errors; ///< of the lowest seed with each outcome but Held
    std::vector<Unchecked> unchecked;      ///< of the lowest seed that left something unchecked
};

} // namespace flotilla
