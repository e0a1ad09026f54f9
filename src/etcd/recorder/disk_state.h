#pragma once

#include "core/result.h"
#include "etcd/proxy/wire_message.h"

#include <QString>

#include <cstdint>
#include <vector>

namespace flotilla {

/// The state on a member's disk: Raft's persistent state, and the last saved commit index.
struct DiskState {
    std::uint64_t term = 0;
    std::uint64_t vote = 0; ///< The etcd id of the member voted for; 0 if there is no vote.
    std::uint64_t commit = 0;
    std::vector<WireEntry> entries;
    /// The entry that precedes `entries`: the last one in a snapshot received from a leader. Its
    /// index is 0 if there is no such snapshot.
    WireIndexAndTerm snapshotLastIncluded = {};

    [[nodiscard]] std::uint64_t lastIndex() const
    {
        return snapshotLastIncluded.index + entries.size();
    }
};

/// Reads the write-ahead log in `dataFolder`, a member's --data-dir. If the member is running, its
/// newest records may be missing. Returns an empty state if no log file is found, and an error if a
/// file cannot be read or its entries are invalid.
[[nodiscard]] Result<DiskState> readDiskState(const QString &dataFolder);

} // namespace flotilla
