#include "model/figure_verdict.h"

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

/// The sorted values of a figure. Runs without a value count as higher than all others.
struct RankedValues {
    std::vector<std::int64_t> values;
    std::size_t runs = 0;

    /// Returns the value whose rank is `errors` standard errors above the rank of a quantile.
    /// `share` selects the quantile: 0.5 is the median. Returns nothing if no value has that rank.
    [[nodiscard]] std::optional<std::int64_t> valueNear(double share, double errors) const
    {
        const auto count = static_cast<double>(runs);
        const double rank =
            std::round(count * share + errors * std::sqrt(count * share * (1 - share)));
        if (rank < 1 || rank > static_cast<double>(values.size()))
            return std::nullopt;
        return values[static_cast<std::size_t>(rank) - 1];
    }
};

RankedValues rankedValuesOf(const Samples &samples)
{
    RankedValues ranked{{}, samples.size()};
    for (const std::optional<Duration> &sample : samples)
        if (sample)
            ranked.values.push_back(sample->micros);
    std::ranges::sort(ranked.values);
    return ranked;
}

RankedValues rankedValuesOf(CountSamples counts)
{
    std::ranges::sort(counts);
    const std::size_t runs = counts.size();
    return {std::move(counts), runs};
}

/// True if the quantile `share` of `one` is clearly lower than the same quantile of `other`.
bool isClearlyLower(const RankedValues &one, const RankedValues &other, double share)
{
    const auto most = one.valueNear(share, 2);
    const auto least = other.valueNear(share, -2);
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
        const auto isShorter = [share](const FigureSamples &one, const FigureSamples &other) {
            return isClearlyLower(rankedValuesOf(one.finished()),
                                  rankedValuesOf(other.lowerBounds()), share);
        };
        if (isShorter(branch, parent))
            return Better;
        return isShorter(parent, branch) ? Worse : Unclear;
    };
    return {trendOf(0.5), trendOf(0.9)};
}

FigureVerdict verdictOn(CountSamples branch, CountSamples parent)
{
    const RankedValues ours = rankedValuesOf(std::move(branch));
    const RankedValues theirs = rankedValuesOf(std::move(parent));
    const auto trendOf = [&](double share) {
        using enum FigureVerdict::Trend;
        if (isClearlyLower(theirs, ours, share))
            return Better;
        return isClearlyLower(ours, theirs, share) ? Worse : Unclear;
    };
    return {trendOf(0.5), trendOf(0.1)};
}

} // namespace flotilla
