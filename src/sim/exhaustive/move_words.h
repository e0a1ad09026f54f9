#pragma once

#include "model/event.h"
#include "model/view.h"
#include "sim/exhaustive/move.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla::search {

/// Describes the outcome of `move` in the user's language, from the servers before and after it.
/// `received` is the first message that arrived during the move, if any.
[[nodiscard]] std::string moveOutcomeWords(const Move &move, const std::vector<ServerView> &before,
                                           const std::vector<ServerView> &after,
                                           const std::optional<what::Receive> &received);

} // namespace flotilla::search
