#pragma once

#include "model/view.h"

namespace flotilla {

/// True if `view` shows that the entry at the index `at` in the log of `server` is committed. The
/// server itself need not know that yet. The view's history is consulted too, so a commit is not
/// forgotten when a server crashes.
[[nodiscard]] bool isCommitted(const ClusterView &view, const ServerView &server, Index at);

/// Returns the highest index that the servers or the history in `view` show to be committed, or 0
/// if they show none.
[[nodiscard]] Index lastCommitted(const ClusterView &view);

} // namespace flotilla
