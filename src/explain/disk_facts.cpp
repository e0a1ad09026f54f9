#include "explain/disk_facts.h"

#include "model/timeline.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Returns the first index at which `after` lacks the entry of the earlier log `before`. If no
/// entry was lost, returns the index after the last entry of `before`.
Index firstLostIndexOf(const Log &before, const Log &after)
{
    Index kept = std::min(after.lastIndex(), before.lastIndex());
    while (before.has(kept) && !after.mayHold(kept, before.hashAt(kept)))
        kept = kept.previous();
    return kept.next();
}

/// Looks for entries that servers have recently deleted from their logs. Compaction does not count.
/// Servers that are down are skipped, and only the latest change of each log is examined.
std::vector<LostEntries> overwrittenEntriesOf(const ClusterView &view, const Timeline &timeline)
{
    constexpr std::int64_t kRecentMicros = 100'000;
    constexpr std::uint64_t kMostMomentsSearched = 256;
    const std::uint64_t end = timeline.lastUpTo(view.now) + 1;
    const std::uint64_t begin =
        std::max(timeline.lastUpTo(Instant{view.now.micros - kRecentMicros}),
                 end - std::min(end, kMostMomentsSearched));
    // This function runs for every frame, so first skip the servers that should not have deleted
    // anything. If a log already ended with an entry of the server's current term, correct Raft has
    // overwritten none of its entries since.
    std::vector<ServerView> before = timeline.at(begin).servers;
    std::erase_if(before, [&](const ServerView &was) {
        const ServerView *is = view.server(was.id);
        return is == nullptr || !is->up || is->log == was.log
               || was.log.lastTerm() == is->status.currentTerm;
    });
    std::vector<LostEntries> all;
    if (before.empty())
        return all;
    NodeSet done; // The servers whose log has reached the state that it has in `view`.
    timeline.forEachView(begin + 1, end, [&](const Moment &, const ClusterView &then) {
        for (ServerView &was : before) {
            const ServerView &next = *then.server(was.id);
            if (!done.contains(was.id) && next.log == view.server(was.id)->log) {
                done.insert(was.id);
                const Index first = firstLostIndexOf(was.log, next.log);
                if (next.up && was.log.has(first))
                    all.push_back({was.id, first, was.log});
            }
            was.log = next.log;
        }
        return done.size() < before.size();
    });
    return all;
}

} // namespace

EntryPlace placeOf(const ServerView &server, Index at)
{
    const DiskRef &disk = server.disk;
    if (!disk || at <= disk->flushed.lastIndex)
        return EntryPlace::Disk;
    if (at <= disk->saved.lastIndex)
        return EntryPlace::Cache;
    return disk->save && at <= disk->save->content.lastIndex ? EntryPlace::Saving
                                                             : EntryPlace::Memory;
}

bool savesToCache(const ClusterView &view)
{
    return std::ranges::any_of(view.servers, [](const ServerView &server) {
        return server.disk && server.disk->options.hasCache();
    });
}

std::vector<LostEntries> lostEntriesOf(const ClusterView &view, const Timeline &timeline)
{
    if (timeline.isEmpty())
        return {};
    std::vector<LostEntries> all = overwrittenEntriesOf(view, timeline);
    for (const ServerView &server : view.servers) {
        if (server.up || !server.disk)
            continue;
        // Scan all moments of the crash's microsecond, because the server may have received its
        // last entries within that microsecond.
        LostEntries lost{server.id, {}, {}};
        timeline.forEachView(timeline.lastUpTo(Instant{server.downSince.micros - 1}),
                             timeline.lastUpTo(server.downSince) + 1,
                             [&](const Moment &, const ClusterView &then) {
                                 if (const ServerView *was = then.server(server.id); was && was->up)
                                     lost.logBeforeLoss = was->log;
                                 return true;
                             });
        lost.firstLostIndex = firstLostIndexOf(lost.logBeforeLoss, server.log);
        if (lost.firstLostIndex <= lost.logBeforeLoss.lastIndex())
            all.push_back(std::move(lost));
    }
    return all;
}

} // namespace flotilla
