#pragma once

#include "model/timeline.h"

#include <cstdint>
#include <optional>

namespace flotilla {

/// Returns the server whose election started `term`, which `server` has reached by `moment`. Other
/// servers may have passed that term on. If several candidates started the term, returns the one
/// whose messages brought it to `server`. Returns nothing if the timeline does not show this.
[[nodiscard]] std::optional<NodeId> termStarterOf(const Timeline &timeline, std::uint64_t moment,
                                                  NodeId server, Term term);

} // namespace flotilla
