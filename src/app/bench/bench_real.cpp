#include "app/bench/bench_figures.h"
#include "app/bench/bench_limits.h"
#include "servers/cluster/cluster.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>

namespace flotilla::bench {

namespace {

/// An event without SQLite mostly waits for threads to wake, so a machine that wakes them faster
/// has a larger share with the same program.
constexpr double kMostShareOfSqlite = 2;

Result<double> realTurnsPerSecond(Grant grant, Duration length, const ClusterOptions &options)
{
    auto cluster = Cluster::make(workload(), options);
    if (!cluster)
        return cluster.error();
    return turnsPerSecond(**cluster, grant, length);
}

Result<double> storedTurnsPerSecond(const QString &where, Durability durability, Duration length)
{
    QTemporaryDir folder(where + QStringLiteral("/flotilla-bench-XXXXXX"));
    ClusterOptions options;
    options.dataFolder = folder.path();
    options.durability = durability;
    return realTurnsPerSecond(Grant::Window, length, options);
}

/// Turns a second of each way to run, and the raw rate, taken side by side: a machine that changes its
/// speed changes all of them.
struct Rates {
    double raw = 0;   ///< hops in one thread
    double cores = 0; ///< hops from core to core
    double oneByOne = 0;
    double windowed = 0;
    double stored = 0; ///< 0: there is no folder in memory

    /// Returns the events per second if each took three TCP messages in a row: its request and its
    /// result between cores, and one within a thread. The servers can be faster, since they get
    /// their requests without TCP, and several at once.
    [[nodiscard]] double threeMessages() const { return 1 / (2 / cores + 1 / raw); }
};

/// Timeline and pure engine run along, as they do in the window.
Result<Rates> measureRates()
{
    const auto raw = rawTcpHopsPerSecond(kHops);
    if (!raw)
        return raw.error();
    const auto cores = coreHopsPerSecond(kHops);
    if (!cores)
        return cores.error();
    ClusterOptions onSockets;
    onSockets.stores = false;
    const auto oneByOne = realTurnsPerSecond(Grant::Step, Duration::seconds(15), onSockets);
    if (!oneByOne)
        return oneByOne.error();
    const auto windowed = realTurnsPerSecond(Grant::Window, Duration::seconds(20), onSockets);
    if (!windowed)
        return windowed.error();
    Rates rates{*raw, *cores, *oneByOne, *windowed, 0};
    if (const QString memory = QStringLiteral("/dev/shm"); QFileInfo(memory).isWritable()) {
        const auto stored = storedTurnsPerSecond(memory, Durability::Os, Duration::seconds(20));
        if (!stored)
            return stored.error();
        rates.stored = *stored;
    }
    return rates;
}

/// Each figure is the median of the rounds' own ratios.
Result<Done> measureThroughput(Figures &figures)
{
    using B = Figure::Bound;
    const QString ratio = QStringLiteral("ratio");
    std::vector<Rates> rounds;
    for (int i = 0; i < kRounds; ++i) {
        const auto rates = measureRates();
        if (!rates)
            return rates.error();
        rounds.push_back(*rates);
    }
    const auto of = [&](auto &&figure) {
        std::vector<double> values;
        for (const Rates &rates : rounds)
            values.push_back(figure(rates));
        return median(std::move(values));
    };
    const QString perSecond = QStringLiteral("per second");
    figures.push_back({QStringLiteral("TCP hops between cores"),
                       QStringLiteral("TCP messages between two cores"),
                       of([](const Rates &r) { return r.cores; }), B::None, 0, perSecond});
    figures.push_back({QStringLiteral("one by one, pure engine along / TCP hops between cores"),
                       QStringLiteral("speed of servers in turn / of TCP between cores"),
                       of([](const Rates &r) { return r.oneByOne / r.cores; }), B::None, 0, ratio});
    figures.push_back({QStringLiteral("windowed, pure engine along / TCP hops between cores"),
                       QStringLiteral("speed of servers in parallel / of TCP between cores"),
                       of([](const Rates &r) { return r.windowed / r.cores; }), B::None, 0, ratio});
    figures.push_back({QStringLiteral("raw TCP hops, in one thread"),
                       QStringLiteral("TCP messages within one thread"),
                       of([](const Rates &r) { return r.raw; }), B::None, 0, perSecond});
    figures.push_back({QStringLiteral("one by one, pure engine along / raw TCP hops"),
                       QStringLiteral("speed of servers in turn / of TCP within one thread"),
                       of([](const Rates &r) { return r.oneByOne / r.raw; }), B::None, 0, ratio});
    figures.push_back({QStringLiteral("windowed, pure engine along / raw TCP hops"),
                       QStringLiteral("speed of servers in parallel / of TCP within one thread"),
                       of([](const Rates &r) { return r.windowed / r.raw; }), B::None, 0, ratio});
    figures.push_back({QStringLiteral("one by one / two hops between cores and a raw one"),
                       QStringLiteral("speed of servers in turn / at 3 TCP messages per event"),
                       of([](const Rates &r) { return r.oneByOne / r.threeMessages(); }),
                       B::AtLeast, 0.6, ratio});
    figures.push_back({QStringLiteral("windowed / two hops between cores and a raw one"),
                       QStringLiteral("speed of servers in parallel / at 3 TCP messages per event"),
                       of([](const Rates &r) { return r.windowed / r.threeMessages(); }),
                       B::AtLeast, 1.2, ratio});
    if (rounds.front().stored > 0)
        figures.push_back(
            {QStringLiteral("what SQLite adds to an event (durability=os, in memory)"),
             QStringLiteral("time that SQLite adds (on a RAM disk) / time without it"),
             of([](const Rates &r) { return r.windowed / r.stored - 1; }), B::AtMost,
             kMostShareOfSqlite, QStringLiteral("times the event")});
    return Done{};
}

/// The share of short runs whose every turn was the pure engine's.
Result<double> shareOfEqualRuns()
{
    int equal = 0;
    int runs = 0;
    for (const Grant grant : {Grant::Step, Grant::Window})
        for (std::uint64_t seed = 1; seed <= 5; ++seed) {
            RunSetup setup = workload();
            setup.seed = seed;
            ClusterOptions options;
            options.stores = false;
            auto made = Cluster::make(std::move(setup), options);
            if (!made)
                return made.error();
            Cluster &cluster = **made;
            if (auto rate = turnsPerSecond(cluster, grant, Duration::seconds(1)); !rate)
                return rate.error();
            for (int i = 0; i < 3; ++i) {
                const NodeId victim =
                    Names::serverId((seed + static_cast<std::uint64_t>(i)) % kServers);
                if (auto done = cluster.act(act::Crash{victim}); !done)
                    return done.error();
                if (auto done = cluster.run(cluster.now() + Duration::millis(400)); !done)
                    return done.error();
                if (auto done = cluster.act(act::Restart{{}}); !done)
                    return done.error();
            }
            ++runs;
            equal += cluster.determinism().equal ? 1 : 0;
        }
    return static_cast<double>(equal) / runs;
}

/// Adds nothing if the temporary folder cannot be written. A disk changes its speed from one second
/// to the next, so the ratio is the median of several rounds.
void measureDisk(Figures &figures)
{
    std::vector<double> syncRates;
    std::vector<double> ratios;
    for (int i = 0; i < kRounds; ++i) {
        const auto syncs = rawSyncsPerSecond(QDir::tempPath(), 200);
        const auto full =
            storedTurnsPerSecond(QDir::tempPath(), Durability::Full, Duration::seconds(2));
        if (!syncs || !full)
            return;
        syncRates.push_back(*syncs);
        ratios.push_back(*full / *syncs);
    }
    figures.push_back({QStringLiteral("fdatasync of the disk"),
                       QStringLiteral("writes flushed to the disk"), median(std::move(syncRates)),
                       Figure::Bound::None, 0, QStringLiteral("per second")});
    figures.push_back({QStringLiteral("windowed on that disk (durability=full) / its fdatasync"),
                       QStringLiteral("speed of servers with durability=full / of those writes"),
                       median(std::move(ratios)), Figure::Bound::None, 0, QStringLiteral("ratio")});
}

} // namespace

Result<Done> measureReal(Figures &figures)
{
    using B = Figure::Bound;
    if (auto done = measureThroughput(figures); !done)
        return done;
    const auto equal = shareOfEqualRuns();
    if (!equal)
        return equal.error();
    figures.push_back({QStringLiteral("runs equal to the pure engine"),
                       QStringLiteral("runs that equal the reference simulation / all runs"),
                       *equal, B::AtLeast, 1, QStringLiteral("share")});
    measureDisk(figures);
    return Done{};
}

} // namespace flotilla::bench
