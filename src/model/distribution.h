#pragma once

#include "core/types.h"

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace flotilla {

/// The time that one wait took in each of many runs; nothing for a run in which it never ended.
using Samples = std::vector<std::optional<Duration>>;

/// Samples in the order of their lengths.
class Distribution {
public:
    struct Sample {
        Duration duration;
        std::size_t run = 0; ///< its place in the Samples
    };

    explicit Distribution(const Samples &samples = {});

    [[nodiscard]] std::size_t runs() const { return m_runCount; }
    [[nodiscard]] std::size_t notReached() const { return m_runCount - m_finishedRuns.size(); }
    /// Returns the runs that ended, the shortest first.
    [[nodiscard]] const std::vector<Sample> &finishedRuns() const { return m_finishedRuns; }
    /// Returns those from one length up to, but without, another.
    [[nodiscard]] std::span<const Sample> between(Duration from, Duration to) const;

    // Of the runs that ended; nothing if there is none.
    [[nodiscard]] std::optional<Duration> mean() const;
    [[nodiscard]] std::optional<Duration> longest() const;
    /// Returns the time within which so many of 1,000 runs ended; nothing if fewer ended at all.
    [[nodiscard]] std::optional<Duration> within(std::size_t perMille) const;

private:
    std::size_t m_runCount;
    std::vector<Sample> m_finishedRuns;
};

/// Returns the round limits of about `most` bars that hold all these lengths. The bars of a very
/// wide range grow in a constant ratio.
[[nodiscard]] std::vector<Duration> histogramEdges(Duration shortest, Duration longest,
                                                   int targetBarCount);

} // namespace flotilla
