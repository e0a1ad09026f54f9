#include "app/bench/bench_figures.h"
#include "servers/cluster/cluster.h"

namespace flotilla::bench {

namespace {

/// What a run takes, from its first handshake on. Both kinds do the same work, so that the CPU tells the
/// difference better than a clock that other programs hold up.
Result<double> millisOfRun(Checksums checksums, Grant grant)
{
    const double before = cpuMillis();
    ClusterOptions options;
    options.stores = false;
    options.checksums = checksums;
    auto cluster = Cluster::make(workload(), options);
    if (!cluster)
        return cluster.error();
    if (auto rate = turnsPerSecond(**cluster, grant, Duration::seconds(5)); !rate)
        return rate.error();
    return cpuMillis() - before;
}

} // namespace

Result<Done> measureGuard(Figures &figures)
{
    for (const auto &[grant, name] : {std::pair(Grant::Step, QStringLiteral("one by one")),
                                      {Grant::Window, QStringLiteral("windowed")}}) {
        std::vector<double> ratios;
        for (int i = 0; i < 2 * kRounds; ++i) {
            const auto one = millisOfRun(i % 2 == 0 ? Checksums::Made : Checksums::Left, grant);
            const auto other = millisOfRun(i % 2 == 0 ? Checksums::Left : Checksums::Made, grant);
            if (!one || !other)
                return one ? other.error() : one.error();
            ratios.push_back(i % 2 == 0 ? *other / *one : *one / *other);
        }
        figures.push_back({QStringLiteral("%1, without checksums / with them").arg(name),
                           QStringLiteral("servers %1: CPU time without checksums / with them")
                               .arg(grant == Grant::Step ? QStringLiteral("in turn")
                                                         : QStringLiteral("in parallel")),
                           median(std::move(ratios)), Figure::Bound::AtLeast, 0.95,
                           QStringLiteral("of the CPU")});
    }
    return Done{};
}

} // namespace flotilla::bench
