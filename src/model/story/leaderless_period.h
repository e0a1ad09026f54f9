#pragma once

#include "model/story/reign.h"

#include <cstddef>

namespace flotilla {

/// True if the reign at `index` lasts for zero time, lies between two leaderless reigns, and has
/// the same leader and term as the reign before those. For example, a paused leader resumes, and at
/// once steps down because a message with a higher term is waiting.
template <typename Reigns>
[[nodiscard]] bool isZeroLengthLeaderReturn(const Reigns &reigns, std::size_t index)
{
    if (index < 2 || index + 1 >= reigns.size())
        return false;
    const Reign &reign = reigns[index];
    return reign.isLed() && !reigns[index - 1].isLed() && !reigns[index + 1].isLed()
           && reigns[index + 1].from == reign.from && reigns[index - 2].term == reign.term
           && reigns[index - 2].leader == reign.leader;
}

/// Returns the index of the first reign of the leaderless period that includes the reign at
/// `index`. Zero-length returns of the former leader do not end such a period.
template <typename Reigns>
[[nodiscard]] std::size_t firstLeaderlessReignIndex(const Reigns &reigns, std::size_t index)
{
    while (index > 0 && isZeroLengthLeaderReturn(reigns, index - 1))
        index -= 2;
    return index;
}

/// Returns the index of the reign that ends the leaderless period at `index`, or the number of
/// reigns if the period has not ended.
template <typename Reigns>
[[nodiscard]] std::size_t reignIndexAfterLeaderless(const Reigns &reigns, std::size_t index)
{
    while (isZeroLengthLeaderReturn(reigns, index + 1))
        index += 2;
    return index + 1;
}

} // namespace flotilla
