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
    std::vector<std::string>
        recentlyWrittenKeys; ///< the keys that were written last, the newest first
};

/// Finds the values of servers from the entries that they have applied. It keeps its last results,
/// so the next frame costs only the entries that are new, and milestones for going back in a long log.
class AppliedValues {
public:
    /// Returns nothing if the server is down, or if its values are unknown. They are unknown for
    /// etcd and for recordings, whose state machines are not Flotilla's.
    [[nodiscard]] std::optional<ServerValues> of(const ClusterView &view, const ServerView &server);

private:
    /// The values after the entries up to an index, of logs with this hash there.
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

    std::vector<CachedStore> m_recentlyUsedStores; ///< the one that was used last comes last
    std::vector<CachedStore> m_periodicStoreCopies;
};

} // namespace flotilla
