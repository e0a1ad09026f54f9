#pragma once

#include "model/view.h"

namespace flotilla {

/// True if this entry of a server's log is committed. That is a fact about the entry: the server
/// need not know it, and it stays true after every crash.
[[nodiscard]] bool isCommitted(const ClusterView &view, const ServerView &server, Index at);

/// Returns the highest index that is committed, or 0.
[[nodiscard]] Index lastCommitted(const ClusterView &view);

} // namespace flotilla
