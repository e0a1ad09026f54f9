#pragma once

#include "model/event.h"
#include "model/view.h"
#include "sim/exhaustive/move.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla::search {

/// Returns what happened in a move, in the user's language. received: the first message that arrived.
[[nodiscard]] std::string moveOutcomeWords(const Move &move, const std::vector<ServerView> &before,
                                           const std::vector<ServerView> &after,
                                           const std::optional<what::Receive> &received);

} // namespace flotilla::search
