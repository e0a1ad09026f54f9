#pragma once

#include "model/timeline.h"

#include <string>
#include <utility>
#include <vector>

namespace flotilla::mixing {

/// Goes to some times of a timeline, asks "Why?" there, and draws one of them as the window does.
void lookAt(const Timeline &timeline, std::uint64_t seed);

/// Compares a timeline with the states that the run had. Returns the first difference, or "".
[[nodiscard]] std::string
viewsThatDiffer(const Timeline &timeline,
                const std::vector<std::pair<std::uint64_t, ClusterView>> &views);

/// Compares the end of a trace's timeline with the run's. Returns the first difference, or "".
[[nodiscard]] std::string logsThatDiffer(const Timeline &timeline, const ClusterView &end);

} // namespace flotilla::mixing
