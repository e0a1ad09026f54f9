#include "app/bench/bench_figures.h"
#include "formats/situation/situation_text.h"
#include "sim/situation/random_situation.h"
#include "sim/situation/verdicts.h"

#include <algorithm>

namespace flotilla::bench {

namespace {

void measureRandomSituations(Figures &figures, std::size_t servers)
{
    constexpr std::uint64_t kSituations = 1000;
    std::vector<double> millis;
    double undecided = 0;
    for (std::uint64_t seed = 0; seed < kSituations; ++seed) {
        const situation::Situation logs = situation::randomSituation(seed, servers, 12, 20);
        const double before = fineCpuMillis();
        const situation::Verdicts verdicts = *judge(logs);
        millis.push_back(fineCpuMillis() - before);
        const auto isOpen = [](const situation::JudgedEntry &entry) {
            return entry.fate == situation::EntryFate::Undecided;
        };
        if (!verdicts.reachability.isPossible || std::ranges::any_of(verdicts.entries, isOpen))
            undecided += 100.0 / kSituations;
    }
    const QString name = QStringLiteral("situation: %1 servers, %2").arg(servers);
    const QString label = QStringLiteral("random logs of %1 servers: %2").arg(servers);
    const QString unit = QStringLiteral("ms of CPU");
    figures.push_back({name.arg(u"median"), label.arg(u"median time"), median(millis),
                       Figure::Bound::None, 0, unit});
    figures.push_back({name.arg(u"worst"), label.arg(u"longest time"),
                       *std::max_element(millis.begin(), millis.end()), Figure::Bound::None, 0,
                       unit});
    figures.push_back({name.arg(u"undecided"), label.arg(u"undecided cases"), undecided,
                       Figure::Bound::AtMost, servers > 5 ? 1.0 : 0.0, QStringLiteral("%")});
}

} // namespace

Result<Done> measureSituations(Figures &figures)
{
    const auto figure7 = situation::readSituation(
        QStringLiteral("L: 1 1 1 4 4 5 5 6 6 6 term=8 leader\na: 1 1 1 4 4 5 5 6 6\nb: 1 1 1 4\n"
                       "c: 1 1 1 4 4 5 5 6 6 6 6\nd: 1 1 1 4 4 5 5 6 6 6 7 7\ne: 1 1 1 4 4 4 4\n"
                       "f: 1 1 1 2 2 2 3 3 3 3 3"));
    if (!figure7)
        return figure7.error();
    std::vector<double> millis;
    for (int round = 0; round < kRounds; ++round) {
        const double before = fineCpuMillis();
        if (const auto verdicts = judge(figure7->situation); !verdicts)
            return verdicts.error();
        millis.push_back(fineCpuMillis() - before);
    }
    figures.push_back({QStringLiteral("situation: all verdicts on Figure 7"),
                       QStringLiteral("time to judge the logs of Figure 7"), median(millis),
                       Figure::Bound::AtMost, 16, QStringLiteral("ms of CPU")});
    for (const std::size_t servers : {5U, 7U, 9U})
        measureRandomSituations(figures, servers);
    return Done{};
}

} // namespace flotilla::bench
