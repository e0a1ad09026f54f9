#include "model/figure_verdict.h"

#include <cmath>

namespace flotilla {

namespace {

/// True if a quantile of `one` is clearly shorter than the same quantile of `other`. `share`
/// selects the quantile: 0.5 is the median.
bool isClearlyShorter(const FigureSamples &one, const FigureSamples &other, double share)
{
    // Returns the sample whose rank is `errors` standard errors above the rank of the quantile.
    // Returns std::nullopt if no finished run has that rank.
    const auto valueAt = [share](const Samples &samples, double errors) -> std::optional<Duration> {
        const Distribution all(samples);
        const auto runs = static_cast<double>(all.runs());
        const double rank =
            std::round(runs * share + errors * std::sqrt(runs * share * (1 - share)));
        if (rank < 1 || rank > static_cast<double>(all.finishedRuns().size()))
            return std::nullopt;
        return all.finishedRuns()[static_cast<std::size_t>(rank) - 1].duration;
    };
    const auto most = valueAt(one.finished(), 2);
    const auto least = valueAt(other.lowerBounds(), -2);
    return most && least && *most * 11 < *least * 10;
}

} // namespace

void FigureSamples::add(Duration value, bool isOpen)
{
    m_finished.push_back(isOpen ? std::nullopt : std::optional(value));
    m_lowerBounds.emplace_back(value);
}

FigureVerdict verdictOn(const FigureSamples &branch, const FigureSamples &parent)
{
    const auto trendOf = [&](double share) {
        using enum FigureVerdict::Trend;
        if (isClearlyShorter(branch, parent, share))
            return Better;
        return isClearlyShorter(parent, branch, share) ? Worse : Unclear;
    };
    return {trendOf(0.5), trendOf(0.9)};
}

} // namespace flotilla
