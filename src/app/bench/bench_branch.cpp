#include "app/bench/bench_figures.h"
#include "core/hash.h"
#include "servers/cluster/cluster.h"

#include <QElapsedTimer>

#include <algorithm>

namespace flotilla::bench {

namespace {

constexpr std::uint64_t kBranchEvents = 1'000'000;
constexpr Duration kBranchStretch = Duration::seconds(1);
constexpr int kJumps = 100;
constexpr int kRestores = 41;

/// A long run, with the checkpoints that a live one keeps.
Result<Checkpoints> checkpointsOf(PureEngine &engine)
{
    Checkpoints checkpoints;
    auto done = engine.start();
    while (done && engine.turns() < kBranchEvents) {
        if (checkpoints.isDue(engine.turns()))
            checkpoints.add(std::make_shared<const EngineCheckpoint>(engine.checkpoint()));
        fillLines(engine, kBranchStretch);
        done = engine.run(engine.now() + kBranchStretch);
    }
    if (!done)
        return done.error();
    return checkpoints;
}

/// From the nearest checkpoint to any instant; it waits for nothing, so its CPU is its time.
Result<double> jumpMillis(const PureEngine &engine, const Checkpoints &checkpoints)
{
    const auto &recording = engine.recording();
    std::vector<double> millis;
    for (std::uint64_t i = 0; i < kJumps; ++i) {
        // The place of one of the actions, which are spread over all of the run.
        const std::size_t actions = hashOf(i, std::uint64_t{2}) % recording.size();
        const RunPlace place{actions, recording[actions].at, recording[actions].turnsFirst};
        const double before = fineCpuMillis();
        PureEngine there(*checkpoints.nearest(place));
        auto done = there.start();
        if (done)
            done = replayTo(there, recording, place);
        if (!done)
            return done.error();
        millis.push_back(fineCpuMillis() - before);
    }
    std::sort(millis.begin(), millis.end());
    return millis[millis.size() * 99 / 100];
}

/// Until real servers stand as the run did, ready for the first grant, with all of its past.
Result<double> restoreMillis(const EngineCheckpoint &from, const Cluster::Past &past)
{
    ClusterOptions options;
    options.stores = false; // node files are not counted
    std::vector<double> millis;
    for (int i = 0; i < kRestores; ++i) {
        QElapsedTimer timer;
        timer.start();
        auto branch = Cluster::branch(from, options, past);
        if (!branch)
            return branch.error();
        if (auto started = (*branch)->start(); !started)
            return started.error();
        millis.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6);
    }
    return median(std::move(millis));
}

} // namespace

Result<Done> measureBranch(Figures &figures)
{
    using B = Figure::Bound;
    PureEngine engine(workload());
    engine.keepTimeline();
    const auto checkpoints = checkpointsOf(engine);
    if (!checkpoints)
        return checkpoints.error();
    const auto jump = jumpMillis(engine, *checkpoints);
    if (!jump)
        return jump.error();
    const auto restore = restoreMillis(engine.checkpoint(), {engine.timeline(), *checkpoints});
    if (!restore)
        return restore.error();
    figures.push_back({QStringLiteral("checkpoints of 1,000,000 events: all take"),
                       QStringLiteral("memory for the checkpoints of 1,000,000 events"),
                       static_cast<double>(checkpoints->bytes()) / 1e6, B::AtMost,
                       static_cast<double>(Checkpoints::kMostBytes) / 1e6, QStringLiteral("MB")});
    figures.push_back({QStringLiteral("from a checkpoint to any instant, 99 of 100 within"),
                       QStringLiteral("time to replay to any moment, 99th percentile"), *jump,
                       B::None, 0, QStringLiteral("ms of CPU")});
    figures.push_back({QStringLiteral("branch: 5 real servers stand as they did"),
                       QStringLiteral("time to restart 5 real servers in an earlier state"),
                       *restore, B::AtMost, 20, QStringLiteral("ms")});
    if (auto saved = measureSavedRun(figures); !saved)
        return saved;
    return measureComparison(figures);
}

} // namespace flotilla::bench
