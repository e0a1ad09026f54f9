#pragma once

#include "core/raft.h"

namespace flotilla {

/// Returns true if the server's log allows it to start elections. That holds for a voter of the
/// latest configuration. While that configuration is uncommitted, it also holds for a voter of the
/// previous one, because the cluster may still need that server's log (dissertation, 4.2.2).
[[nodiscard]] bool mayStartElections(const Identity &identity, const Log &log, Index commitIndex);

} // namespace flotilla
