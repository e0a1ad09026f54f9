#pragma once

#include "core/key_value.h"
#include "model/view.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// The key-value store of one server.
struct ServerValues {
    KeyValueStore store;
    /// The last few keys that the replayed entries have written, newest first. Writes that a
    /// snapshot has replaced may be missing.
    std::vector<std::string> recentlyWrittenKeys;
};

/// Computes a server's key-value store by replaying the entries that the server has applied.
///
/// Recent results are cached, so the next animation frame replays only new entries. Copies of the
/// store at regular intervals (milestones) make it cheap to go back in a long log.
class AppliedValues {
public:
    /// Returns the key-value store of `server`. Returns nothing if the server is down, or if its
    /// applied entries cannot be replayed. Also returns nothing for a run without a ledger, such as
    /// etcd or a recorded program, because their state machines are not Flotilla's.
    [[nodiscard]] std::optional<ServerValues> of(const ClusterView &view, const ServerView &server);

private:
    /// A cached store: the result of applying a log up to the index `applied`. It is valid for
    /// every log that has the hash `hash` at that index.
    struct CachedStore {
        Index applied;
        std::uint64_t hash = 0;
        ServerValues values;
    };

    [[nodiscard]] std::optional<CachedStore> findStoreToReplayFrom(const Log &log,
                                                                   Index applied) const;
    static void apply(CachedStore &state, const Entry &entry);
    void cacheRecentStore(const CachedStore &state);
    void addPeriodicStoreCopy(const CachedStore &state);

    std::vector<CachedStore> m_recentlyUsedStores; ///< The cached results, most recently used last.
    std::vector<CachedStore> m_periodicStoreCopies;
};

} // namespace flotilla
