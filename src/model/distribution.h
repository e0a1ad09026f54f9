#pragma once

#include "core/types.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace flotilla {

/// The measured durations of several waits, such as the wait for a new leader in each of many runs.
/// An item is empty if its wait was not seen to end.
using Samples = std::vector<std::optional<Duration>>;
/// One count for each of many runs, such as the number of answered commands.
using CountSamples = std::vector<std::int64_t>;

/// Statistics over the durations that a wait took in many runs.
class Distribution {
public:
    struct Sample {
        Duration duration;
        std::size_t run = 0; ///< The run's position in the Samples vector.
    };

    explicit Distribution(const Samples &samples = {});

    [[nodiscard]] std::size_t runs() const { return m_runCount; }
    [[nodiscard]] std::size_t notReached() const { return m_runCount - m_finishedRuns.size(); }
    /// Returns the runs in which the wait ended, sorted by duration, shortest first.
    [[nodiscard]] const std::vector<Sample> &finishedRuns() const { return m_finishedRuns; }
    /// Returns the samples whose duration is at least `from` and less than `to`.
    [[nodiscard]] std::span<const Sample> between(Duration from, Duration to) const;

    // mean() and longest() cover the runs in which the wait ended. Both return nothing if there is
    // no such run.
    [[nodiscard]] std::optional<Duration> mean() const;
    [[nodiscard]] std::optional<Duration> longest() const;
    /// Returns a quantile: the time within which the wait ended in `perMille` thousandths of all
    /// runs. Returns nothing if the wait ended in too few runs, if there are no runs, or if
    /// `perMille` is 0.
    [[nodiscard]] std::optional<Duration> within(std::size_t perMille) const;

private:
    std::size_t m_runCount;
    std::vector<Sample> m_finishedRuns;
};

/// Returns round bin edges for a histogram that covers `shortest` to `longest`. Bins of equal width
/// are at least 0.1 ms wide, and `targetBarCount` is a rough goal for their number. A wide range
/// gets as many logarithmic bins as it needs instead. A range is wide if it starts at 0.1 ms or
/// more, and spans a factor of at least 20.
[[nodiscard]] std::vector<Duration> histogramEdges(Duration shortest, Duration longest,
                                                   int targetBarCount);
/// Returns round edges for bins of equal width that cover the values from `least` to `most`. The
/// width is `minWidth` times 1, 2, 5, 10 and so on, and aims at `targetBarCount` bins.
[[nodiscard]] std::vector<std::int64_t> evenBinEdges(std::int64_t least, std::int64_t most,
                                                     int targetBarCount, std::int64_t minWidth);

} // namespace flotilla
