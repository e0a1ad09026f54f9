#include "app/bench/bench_figures.h"
#include "session/branch_comparison.h"
#include "session/session_checkpoint.h"
#include "sim/pure_engine.h"

#include <QElapsedTimer>

namespace flotilla::bench {

namespace {

BackendCheckpointPtr checkpointWithTimeline(const PureEngine &engine)
{
    auto checkpoint = std::make_shared<BackendCheckpoint>();
    checkpoint->timeline = engine.timeline();
    checkpoint->engine = std::make_shared<const EngineCheckpoint>(engine.checkpoint());
    return checkpoint;
}

/// Returns the comparison of a run with itself. The run lasts for `outages` times 7 s. In each of
/// these periods, the leader is down for two seconds.
Result<BranchComparison> comparisonOfOutages(int outages)
{
    PureEngine engine(workload());
    engine.keepTimeline();
    if (const auto started = engine.start(); !started)
        return started.error();
    const auto start = std::make_shared<const SessionCheckpoint>(
        SessionCheckpoint{checkpointWithTimeline(engine)});
    const auto passSeconds = [&engine](int seconds) {
        return engine.run(engine.now() + Duration::seconds(seconds)).ok();
    };
    for (int outage = 0; outage < outages; ++outage) {
        const ServerView *leader = passSeconds(2) ? leaderAmong(engine.servers()) : nullptr;
        if (leader == nullptr || !engine.act(act::Crash{leader->id}) || !passSeconds(2)
            || !engine.act(act::Restart{}) || !passSeconds(3))
            return Error{"the run for the comparison could not be played"};
    }
    const BackendCheckpointPtr end = checkpointWithTimeline(engine);
    return BranchComparison(start, end, end);
}

/// Plays `count` reruns of both sides, and returns the elapsed time in milliseconds.
double millisOfReruns(const BranchComparison &comparison, std::size_t count)
{
    QElapsedTimer timer;
    timer.start();
    BranchTrials trials;
    comparison.play(BranchComparison::Side::Parent, 0, count, trials);
    comparison.play(BranchComparison::Side::Branch, 0, count, trials);
    return static_cast<double>(timer.nsecsElapsed()) / 1e6;
}

} // namespace

Result<Done> measureComparison(Figures &figures)
{
    const auto brief = comparisonOfOutages(1);
    const auto lengthy = brief ? comparisonOfOutages(10) : brief.error();
    if (!lengthy)
        return lengthy.error();
    const auto cpuOf = [](const BranchComparison &comparison) {
        constexpr std::size_t kRuns = 20;
        const double before = cpuMillis();
        millisOfReruns(comparison, kRuns);
        return cpuMillis() - before;
    };
    std::vector<double> firstBatches;
    std::vector<double> growths;
    for (int round = 0; round < kRounds; ++round) {
        firstBatches.push_back(millisOfReruns(*brief, nextRerunBatchSize(0)));
        growths.push_back(cpuOf(*lengthy) / cpuOf(*brief));
    }
    figures.push_back({QStringLiteral("comparison: first bars of a run of 7 s"),
                       QStringLiteral("time to the first bars of a comparison of 7 s"),
                       median(firstBatches), Figure::Bound::AtMost, 1000, QStringLiteral("ms")});
    figures.push_back({QStringLiteral("comparison: time of a run ten times as long"),
                       QStringLiteral("CPU time for a comparison of 70 s / of 7 s"),
                       median(growths), Figure::Bound::AtMost, 12, QStringLiteral("ratio")});
    return Done{};
}

} // namespace flotilla::bench
