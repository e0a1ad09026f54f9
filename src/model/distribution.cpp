#include "model/distribution.h"

#include <algorithm>
#include <array>
#include <cstdint>

namespace flotilla {

Distribution::Distribution(const Samples &samples) : m_runCount(samples.size())
{
    for (std::size_t run = 0; run < samples.size(); ++run)
        if (const std::optional<Duration> &took = samples[run])
            m_finishedRuns.push_back({*took, run});
    std::ranges::stable_sort(m_finishedRuns, {}, &Sample::duration);
}

std::span<const Distribution::Sample> Distribution::between(Duration from, Duration to) const
{
    return {std::ranges::lower_bound(m_finishedRuns, from, {}, &Sample::duration),
            std::ranges::lower_bound(m_finishedRuns, to, {}, &Sample::duration)};
}

std::optional<Duration> Distribution::mean() const
{
    if (m_finishedRuns.empty())
        return std::nullopt;
    double micros = 0;
    for (const Sample &sample : m_finishedRuns)
        micros += static_cast<double>(sample.duration.micros);
    return Duration{static_cast<std::int64_t>(micros / static_cast<double>(m_finishedRuns.size()))};
}

std::optional<Duration> Distribution::longest() const
{
    return m_finishedRuns.empty() ? std::nullopt : std::optional(m_finishedRuns.back().duration);
}

std::optional<Duration> Distribution::within(std::size_t perMille) const
{
    const std::uint64_t rank = (std::uint64_t{m_runCount} * perMille + 999) / 1000;
    if (rank == 0 || rank > m_finishedRuns.size())
        return std::nullopt;
    return m_finishedRuns[rank - 1].duration;
}

std::vector<Duration> histogramEdges(Duration shortest, Duration longest, int targetBarCount)
{
    constexpr std::int64_t kWideRatio = 20;
    constexpr std::int64_t kMinBarWidthMicros = 100;
    std::vector<Duration> edges;
    if (shortest.micros >= kMinBarWidthMicros && longest.micros / shortest.micros >= kWideRatio) {
        constexpr std::array kTenths{10, 12, 15, 20, 25, 30, 40, 50, 60, 80};
        for (std::int64_t unit = 1; edges.empty() || edges.back() <= longest; unit *= 10)
            for (const int tenths : kTenths)
                if (const Duration edge{unit * tenths}; edge <= shortest)
                    edges = {edge};
                else if (edges.back() <= longest)
                    edges.push_back(edge);
        return edges;
    }
    for (const std::int64_t micros :
         evenBinEdges(shortest.micros, longest.micros, targetBarCount, kMinBarWidthMicros))
        edges.push_back({micros});
    return edges;
}

std::vector<std::int64_t> evenBinEdges(std::int64_t least, std::int64_t most, int targetBarCount,
                                       std::int64_t minWidth)
{
    std::int64_t step = minWidth;
    for (int i = 0; step * targetBarCount < most - least; ++i)
        step = i % 3 == 1 ? step * 5 / 2 : step * 2;
    std::vector<std::int64_t> edges;
    for (std::int64_t at = least / step * step; at <= most + step; at += step)
        edges.push_back(at);
    return edges;
}

} // namespace flotilla
