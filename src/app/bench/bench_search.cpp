#include "app/bench/bench_figures.h"
#include "sim/exhaustive/breaking.h"

namespace flotilla::bench {

Result<Done> measureSearch(Figures &figures)
{
    search::ViolationSearchQuery figure8;
    figure8.broken.insert(Rule::CurrentTermCommit);
    figure8.late = 0;
    std::vector<double> seconds;
    search::Progress progress;
    for (int round = 0; round < kRounds; ++round) {
        const double before = cpuMillis();
        progress = search::findBreakingRun(figure8).progress;
        seconds.push_back((cpuMillis() - before) / 1000);
    }
    const double taken = median(seconds);
    const auto states = static_cast<double>(progress.states);
    figures.push_back({QStringLiteral("search: Figure 8 from empty logs"),
                       QStringLiteral("time to find Figure 8, starting with empty logs"), taken,
                       Figure::Bound::AtMost, 1, QStringLiteral("s of CPU")});
    figures.push_back({QStringLiteral("search: distinct states"),
                       QStringLiteral("distinct states searched"), states / taken,
                       Figure::Bound::None, 0, QStringLiteral("per s of CPU")});
    figures.push_back({QStringLiteral("search: memory per state"),
                       QStringLiteral("memory per state"),
                       static_cast<double>(progress.peakBytes) / states, Figure::Bound::AtMost, 64,
                       QStringLiteral("bytes")});
    return Done{};
}

} // namespace flotilla::bench
