#pragma once

#include "model/distribution.h"

namespace flotilla {

/// The values that a time, such as the longest wait of a client, had in many runs of one branch.
class FigureSamples {
public:
    /// Adds the value of one run. `isOpen` means that the run ended before the figure was final, so
    /// that `value` is only a lower bound.
    void add(Duration value, bool isOpen);

    /// Returns one item per run. The item is empty if the run was added with `isOpen`.
    [[nodiscard]] const Samples &finished() const { return m_finished; }
    /// Returns one value per run, including the lower bounds that were added with `isOpen`.
    [[nodiscard]] const Samples &lowerBounds() const { return m_lowerBounds; }

private:
    Samples m_finished;
    Samples m_lowerBounds;
};

/// How a figure of a branch compares with its parent's.
struct FigureVerdict {
    enum class Trend { Unclear, Better, Worse };

    Trend usual = Trend::Unclear;   ///< Judged by the median.
    Trend badRuns = Trend::Unclear; ///< Judged by the worst tenth of the runs.

    /// True if the usual runs or the bad runs have `trend`.
    [[nodiscard]] bool has(Trend trend) const { return usual == trend || badRuns == trend; }
    bool operator==(const FigureVerdict &) const = default;
};

/// Compares the median and the 90th percentile of `branch` with those of `parent`. Each of these
/// quantiles gets a confidence interval of two standard errors in rank to either side. The trend is
/// Unclear unless one interval begins more than 10% above the end of the other. If only a lower
/// bound is known for a run, the intervals allow for any value at or above that bound.
[[nodiscard]] FigureVerdict verdictOn(const FigureSamples &branch, const FigureSamples &parent);
/// Compares counts by the same rule as times. But a higher count is better, so the bad runs are
/// judged by the 10th percentile.
[[nodiscard]] FigureVerdict verdictOn(CountSamples branch, CountSamples parent);

} // namespace flotilla
