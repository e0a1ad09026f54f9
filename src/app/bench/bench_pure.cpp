#include "app/bench/bench_figures.h"
#include "app/bench/bench_limits.h"
#include "session/backend/backend.h"
#include "session/backend_list.h"
#include "sim/pure_engine.h"

#include <algorithm>

namespace flotilla::bench {

namespace {

constexpr Duration kLength = Duration::seconds(500);
constexpr int kBareEvents = 2'000'000;
/// A kept timeline includes the story, which takes over a quarter of an event's instructions. The
/// limit also leaves room for processors that favour the small loop of the bare queue.
constexpr double kLeastShareOfBare = 0.06;

Result<double> pureTurnsPerSecond()
{
    PureEngine engine(workload());
    engine.keepTimeline();
    return turnsPerSecond(engine, Grant::Step, kLength);
}

/// Returns the events per second of CPU of a window with simulated servers: with the safety monitor, the event
/// list, the timeline and a report per frame.
Result<double> eventsPerSecondOfWindow()
{
    constexpr Duration kFrame = Duration::seconds(1);
    constexpr int kReports = 100;
    RunSetup setup = workload();
    setup.invariants = true;
    RunSource source{NewRun{std::move(setup)}};
    source.options.simulated = true;
    const auto made = makeBackend(source);
    if (!made)
        return made.error();
    Backend &backend = **made;
    if (auto started = backend.start(); !started)
        return started.error();
    const double before = cpuMillis();
    BackendReport report;
    for (int frame = 1; frame <= kReports; ++frame) {
        for (const Action &command : commandsFor(kFrame))
            (void)backend.apply(command);
        if (auto done = backend.run(Instant{} + kFrame * frame); !done)
            return done.error();
        backend.maintain();
        report.timeline = backend.timeline();
        backend.report(report);
    }
    return static_cast<double>(report.turns) * 1000 / (cpuMillis() - before);
}

} // namespace

Result<Done> measurePure(Figures &figures)
{
    // Other programs on a shared core slow the simulation down more than bare events, so they would
    // change each round's ratio. The best rate of each kind is the least disturbed one.
    double bestBare = 0;
    double bestHops = 0;
    double bestPure = 0;
    double bestOfWindow = 0;
    for (int i = 0; i < 2 * kRounds; ++i) {
        bestBare = std::max(bestBare, bareEventsPerSecond(kBareEvents));
        const auto raw = rawTcpHopsPerSecond(kHops);
        if (!raw)
            return raw.error();
        const auto pure = pureTurnsPerSecond();
        if (!pure)
            return pure.error();
        const auto ofWindow = eventsPerSecondOfWindow();
        if (!ofWindow)
            return ofWindow.error();
        bestOfWindow = std::max(bestOfWindow, *ofWindow);
        bestHops = std::max(bestHops, *raw);
        bestPure = std::max(bestPure, *pure);
    }
    using B = Figure::Bound;
    const QString ratio = QStringLiteral("ratio");
    figures.push_back({QStringLiteral("pure engine, its timeline kept / bare events"),
                       QStringLiteral("speed of the simulation / of a bare event queue"),
                       bestPure / bestBare, B::AtLeast, kLeastShareOfBare, ratio, true});
    figures.push_back({QStringLiteral("pure engine, its timeline kept / raw TCP hops"),
                       QStringLiteral("speed of the simulation / of TCP within one thread"),
                       bestPure / bestHops, B::None, 0, ratio});
    figures.push_back({QStringLiteral("simulated servers, as the window plays them"),
                       QStringLiteral("speed with the window's safety checks and event list"),
                       bestOfWindow, B::None, 0, QStringLiteral("events a second of CPU")});
    return Done{};
}

} // namespace flotilla::bench
