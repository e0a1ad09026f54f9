#pragma once

#include "model/distribution.h"

namespace flotilla {

/// The values that one figure, such as the time without a leader, had in many runs of one branch.
class FigureSamples {
public:
    /// Adds a run. If `isOpen`, the run ended too early, and its figure is at least `value`.
    void add(Duration value, bool isOpen);

    /// Returns the values, with an empty item for each open run.
    [[nodiscard]] const Samples &finished() const { return m_finished; }
    /// Returns the values, with the lower bound of each open run.
    [[nodiscard]] const Samples &lowerBounds() const { return m_lowerBounds; }

private:
    Samples m_finished;
    Samples m_lowerBounds;
};

/// How a figure of a branch compares with its parent's. A shorter time is better.
struct FigureVerdict {
    enum class Trend { Unclear, Better, Worse };

    Trend usual = Trend::Unclear;   ///< Judged by the median.
    Trend badRuns = Trend::Unclear; ///< Judged by the time within which 9 of 10 runs end.

    bool operator==(const FigureVerdict &) const = default;
};

/// Compares two quantiles of `branch` and `parent`. Each quantile gets a range of two standard
/// errors in rank, and differs only if the two ranges are more than a tenth apart. An open run
/// counts with any value from its lower bound on.
[[nodiscard]] FigureVerdict verdictOn(const FigureSamples &branch, const FigureSamples &parent);

} // namespace flotilla
