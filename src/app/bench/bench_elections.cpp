#include "app/bench/bench_figures.h"
#include "formats/scenario/parser.h"
#include "session/player/seed_sweep.h"

#include <QElapsedTimer>

#include <thread>

namespace flotilla::bench {

Result<Done> measureElections(Figures &figures)
{
    constexpr std::size_t kRuns = 10'000;
    const auto script = parseScript(QStringLiteral("elections"),
                                    "cluster 5 electionTimeout=300ms..600ms heartbeat=150ms\n"
                                    "net delay=30ms..40ms\n"
                                    "crash S5\n"
                                    "measure election until followed\n");
    if (!script)
        return script.error();
    const auto secondsOf = [&script](std::size_t runs, unsigned threads) {
        QElapsedTimer timer;
        timer.start();
        const SeedSweep played(*script, 1, runs, threads);
        return static_cast<double>(timer.nsecsElapsed()) / 1e9;
    };
    std::vector<double> rates;
    std::vector<double> gains;
    std::vector<double> growths;
    for (int round = 0; round < kRounds; ++round) {
        const double before = cpuMillis();
        const double alone = secondsOf(kRuns, 1);
        rates.push_back(kRuns * 1000 / (cpuMillis() - before));
        gains.push_back(alone / secondsOf(kRuns, 2));
        growths.push_back(alone / secondsOf(kRuns / 10, 1));
    }
    using enum Figure::Bound;
    figures.push_back({QStringLiteral("elections of five servers"),
                       QStringLiteral("simulated elections with 5 servers"), median(rates), AtLeast,
                       5000, QStringLiteral("per s of CPU")});
    figures.push_back({QStringLiteral("elections: two cores / one core"),
                       QStringLiteral("speed on two cores / on one core"), median(gains),
                       std::thread::hardware_concurrency() > 1 ? AtLeast : None, 1.7,
                       QStringLiteral("ratio")});
    figures.push_back({QStringLiteral("elections: time of ten times the seeds"),
                       QStringLiteral("time for 10,000 elections / for 1,000"), median(growths),
                       AtMost, 12, QStringLiteral("ratio")});
    return Done{};
}

} // namespace flotilla::bench
