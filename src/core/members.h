#pragma once

#include "core/raft.h"

namespace flotilla {

/// Returns true if the server may start elections. That holds for a voter. It also holds for a
/// server whose removal from the voters is not known to be committed, because its log may be needed
/// until then (dissertation, 4.2.2).
[[nodiscard]] bool mayStartElections(const Identity &identity, const Log &log, Index commitIndex);

} // namespace flotilla
