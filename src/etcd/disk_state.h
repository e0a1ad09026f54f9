#pragma once

#include "core/result.h"
#include "etcd/wire_message.h"

#include <QString>

#include <cstdint>
#include <vector>

namespace flotilla {

/// What a member has on its disk: Raft's persistent state, and its commit index as of the last save.
struct DiskState {
    std::uint64_t term = 0;
    std::uint64_t vote = 0; ///< a member's id; 0: none
    std::uint64_t commit = 0;
    std::vector<WireEntry> entries;
    WireIndexAndTerm snapshotLastIncluded =
        {}; ///< the entry before the first, which came with a leader's snapshot

    [[nodiscard]] std::uint64_t lastIndex() const
    {
        return snapshotLastIncluded.index + entries.size();
    }
};

/// Reads the write-ahead log of a member that is down, stopped, or at rest. dataFolder: its --data-dir.
/// The state is empty if there is no log, and an error if there is one that cannot be read.
[[nodiscard]] Result<DiskState> readDiskState(const QString &dataFolder);

} // namespace flotilla
