#include "model/applied_values.h"

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::size_t kMostRecentKeys = 8;
constexpr std::size_t kEntriesPerMilestone = 512;
constexpr std::size_t kMostMilestones = 1024;

} // namespace

std::optional<ServerValues> AppliedValues::of(const ClusterView &view, const ServerView &server)
{
    const Index applied = server.status.lastApplied;
    if (!server.up || !view.history.ledger.exists() || applied > server.log.lastIndex())
        return std::nullopt;
    const Log *log = &server.log;
    std::optional<CachedStore> state = findStoreToReplayFrom(*log, applied);
    if (const Log &committed = view.history.committed;
        !state && committed.has(applied) && log->mayHold(applied, committed.hashAt(applied))) {
        // The server's own log gives no state to replay from, so use the cluster's committed log.
        // This happens for a trace, which lacks the data of snapshots. It also happens if a
        // disabled Raft rule lets a snapshot reach beyond the applied entries.
        log = &committed;
        state = findStoreToReplayFrom(committed, applied);
    }
    if (!state)
        return std::nullopt;
    for (std::size_t sinceMilestone = 0; state->applied < applied;) {
        state->applied = state->applied.next();
        apply(*state, log->at(state->applied));
        // Cache a copy of the store (a milestone) at regular intervals. Copying a large store is
        // expensive, so the interval grows with the number of keys.
        if (++sinceMilestone >= std::max(kEntriesPerMilestone, state->values.store.all().size())) {
            addPeriodicStoreCopy({state->applied, log->hashAt(state->applied), state->values});
            sinceMilestone = 0;
        }
    }
    state->hash = log->hashAt(applied);
    cacheRecentStore(*state);
    return state->values;
}

/// Returns the latest known store from which replaying `log` reaches the index `applied`. The
/// replay must be possible from the log's snapshot or from the empty store; otherwise returns
/// nothing. A later cached store is preferred if it matches `log`.
std::optional<AppliedValues::CachedStore> AppliedValues::findStoreToReplayFrom(const Log &log,
                                                                               Index applied) const
{
    const auto leadsThere = [&](Index from) { return from <= applied && !log.isForgotten(from); };
    std::optional<CachedStore> start;
    if (const SnapshotPtr &snapshot = log.snapshot();
        snapshot && !snapshot->data.empty() && leadsThere(snapshot->lastIncludedIndex))
        start = CachedStore{snapshot->lastIncludedIndex, 0, {stateIn(*snapshot).values, {}}};
    else if (leadsThere(Index{}))
        start = CachedStore{};
    if (!start)
        return std::nullopt;
    const CachedStore *latest = &*start;
    for (const std::vector<CachedStore> *states : {&m_periodicStoreCopies, &m_recentlyUsedStores})
        for (const CachedStore &kept : *states)
            if (kept.applied >= latest->applied && leadsThere(kept.applied)
                && log.hashAt(kept.applied) == kept.hash)
                latest = &kept;
    return *latest;
}

void AppliedValues::apply(CachedStore &state, const Entry &entry)
{
    const auto call = entry.fromClient() ? callIn(entry.value()) : std::nullopt;
    if (!call || call->kind == Call::Kind::Get
        || state.values.store.apply(*call, entry.command) != "ok")
        return;
    std::vector<std::string> &keys = state.values.recentlyWrittenKeys;
    std::erase(keys, call->key);
    keys.insert(keys.begin(), call->key);
    keys.resize(std::min(keys.size(), kMostRecentKeys));
}

void AppliedValues::cacheRecentStore(const CachedStore &state)
{
    std::erase_if(m_recentlyUsedStores, [&](const CachedStore &kept) {
        return kept.applied == state.applied && kept.hash == state.hash;
    });
    if (m_recentlyUsedStores.size() > 2 * kMaxServers)
        m_recentlyUsedStores.erase(m_recentlyUsedStores.begin());
    m_recentlyUsedStores.push_back(state);
}

void AppliedValues::addPeriodicStoreCopy(const CachedStore &state)
{
    if (m_periodicStoreCopies.size() == kMostMilestones)
        m_periodicStoreCopies.erase(m_periodicStoreCopies.begin());
    m_periodicStoreCopies.push_back(state);
}

} // namespace flotilla
