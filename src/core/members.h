#pragma once

#include "core/raft.h"

namespace flotilla {

/// True of a server that starts elections: a voter, and one that loses its vote by an entry that may not be
/// committed yet, since its log may be needed until then (dissertation, 4.2.2).
[[nodiscard]] bool mayStartElections(const Identity &identity, const Log &log, Index commitIndex);

} // namespace flotilla
