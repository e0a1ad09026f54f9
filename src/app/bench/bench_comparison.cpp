#include "app/bench/bench_figures.h"
#include "session/branch_comparison.h"
#include "session/session_checkpoint.h"
#include "sim/pure_engine.h"

#include <QElapsedTimer>

#include <algorithm>

namespace flotilla::bench {

namespace {

BackendCheckpointPtr checkpointWithTimeline(const PureEngine &engine)
{
    auto checkpoint = std::make_shared<BackendCheckpoint>();
    checkpoint->timeline = engine.timeline();
    checkpoint->engine = std::make_shared<const EngineCheckpoint>(engine.checkpoint());
    return checkpoint;
}

/// Plays 7 s, in which the leader is down for two seconds. Returns false if that is not possible.
bool playComparedOutage(Engine &engine)
{
    const auto passSeconds = [&engine](int seconds) {
        return engine.run(engine.now() + Duration::seconds(seconds)).ok();
    };
    const ServerView *leader = passSeconds(2) ? leaderAmong(engine.servers()) : nullptr;
    return leader != nullptr && engine.act(act::Crash{leader->id}) && passSeconds(2)
           && engine.act(act::Restart{}) && passSeconds(3);
}

/// Plays 5 s, in which the leader gets 100 commands while its followers are paused. Returns false
/// if that is not possible.
bool playComparedCommands(Engine &engine)
{
    if (leaderAmong(engine.servers()) == nullptr
        && !engine.run(engine.now() + Duration::seconds(1)))
        return false;
    const ServerView *leader = leaderAmong(engine.servers());
    if (leader == nullptr)
        return false;
    for (const ServerView &server : engine.servers())
        if (&server != leader && isRunning(server) && !engine.act(act::Pause{server.id}))
            return false;
    for (int command = 0; command < 100; ++command)
        if (!engine.act(act::Propose{leader->id, "x=1"})
            || !engine.run(engine.now() + Duration::millis(50)))
            return false;
    return true;
}

/// Returns the comparison of a run with itself. The run consists of `periods` calls of `play`.
Result<BranchComparison> comparisonOfPeriods(int periods, bool (*play)(Engine &))
{
    PureEngine engine(workload());
    engine.keepTimeline();
    if (const auto started = engine.start(); !started)
        return started.error();
    const auto start = std::make_shared<const SessionCheckpoint>(
        SessionCheckpoint{checkpointWithTimeline(engine)});
    for (int period = 0; period < periods; ++period)
        if (!play(engine))
            return Error{"the run for the comparison could not be played"};
    const BackendCheckpointPtr end = checkpointWithTimeline(engine);
    return BranchComparison(start, end, end);
}

/// Plays `count` reruns of both sides, and returns the elapsed time in milliseconds.
double millisOfReruns(const BranchComparison &comparison, std::size_t count)
{
    QElapsedTimer timer;
    timer.start();
    BranchTrials trials;
    for (const auto side : {BranchComparison::Side::Parent, BranchComparison::Side::Branch})
        comparison.play(side, BranchComparison::Timeout::OfClients, 0, count, trials);
    return static_cast<double>(timer.nsecsElapsed()) / 1e6;
}

/// Returns the CPU time for the reruns of ten periods of `play`, divided by that for one period.
Result<double> growthOfReruns(bool (*play)(Engine &))
{
    const auto brief = comparisonOfPeriods(1, play);
    const auto lengthy = brief ? comparisonOfPeriods(10, play) : brief.error();
    if (!lengthy)
        return lengthy.error();
    const auto cpuOf = [](const BranchComparison &comparison) {
        constexpr std::size_t kRuns = 20;
        const double before = cpuMillis();
        millisOfReruns(comparison, kRuns);
        return cpuMillis() - before;
    };
    std::vector<double> growths(kRounds);
    std::ranges::generate(growths, [&] { return cpuOf(*lengthy) / cpuOf(*brief); });
    return median(growths);
}

} // namespace

Result<Done> measureComparison(Figures &figures)
{
    const auto brief = comparisonOfPeriods(1, playComparedOutage);
    const auto withOutages = brief ? growthOfReruns(playComparedOutage) : brief.error();
    const auto withCommands = withOutages ? growthOfReruns(playComparedCommands) : withOutages;
    if (!withCommands)
        return withCommands.error();
    std::vector<double> firstBatches(kRounds);
    std::ranges::generate(firstBatches,
                          [&] { return millisOfReruns(*brief, nextRerunBatchSize(0)); });
    figures.push_back({QStringLiteral("comparison: first bars of a run of 7 s"),
                       QStringLiteral("time to the first bars of a comparison of 7 s"),
                       median(firstBatches), Figure::Bound::AtMost, 1000, QStringLiteral("ms")});
    figures.push_back({QStringLiteral("comparison: time of a run ten times as long"),
                       QStringLiteral("CPU time for a comparison of 70 s / of 7 s"), *withOutages,
                       Figure::Bound::AtMost, 12, QStringLiteral("ratio")});
    figures.push_back({QStringLiteral("comparison: time of ten times as many commands"),
                       QStringLiteral("CPU time for a comparison of 1,000 commands / of 100"),
                       *withCommands, Figure::Bound::AtMost, 12, QStringLiteral("ratio")});
    return Done{};
}

} // namespace flotilla::bench
