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
    std::vector<WireEntry> entries; ///< from index 1 on
};

/// Reads the write-ahead log of a member that is down, stopped, or at rest. dataFolder: its --data-dir.
[[nodiscard]] Result<DiskState> readDiskState(const QString &dataFolder);

} // namespace flotilla
