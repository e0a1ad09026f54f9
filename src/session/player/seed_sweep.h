#pragma once

#include "model/distribution.h"
#include "session/player/runner.h"

#include <QStringList>

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

namespace flotilla {

/// The results of playing one scenario with each seed of a range.
struct SeedSweep {
    enum class Outcome : std::uint8_t { Held, MeasureNotReached, Failed, Violated };

    /// Plays `script` in the reference simulation with `count` seeds, starting at `first`. If
    /// `threads` is 0, all cores are used. `progress` is called in the caller's thread after each
    /// batch of runs, with the number of finished runs. `isStopped` is called in any thread before
    /// each run. Once it returns true, the results end before the first seed that was skipped.
    SeedSweep(const Script &script, std::uint64_t first, std::size_t count, unsigned threads = 0,
              const std::function<void(std::size_t)> &progress = {},
              const std::function<bool()> &isStopped = {});

    std::uint64_t firstSeed;
    std::vector<Outcome> outcomes; ///< The outcome of each run, in order of the seeds.
    QStringList measureNames;      ///< The names of the script's `measure` lines.
    std::vector<Samples> measures; ///< The samples for each of `measureNames`.
    /// For each outcome except Held, the error of the lowest seed with that outcome.
    std::map<Outcome, std::string> errors;
    /// The safety properties that could not be checked, from the first run that had any.
    std::vector<Unchecked> unchecked;
};

} // namespace flotilla
