#pragma once

#include "model/story/reign.h"

#include <cstddef>

namespace flotilla {

/// True if this reign only interrupts a time without a leader: the former leader has worked again,
/// for no time at all. A resumed leader does that if a message with a higher term has waited.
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

/// Returns where the time without a leader begins that includes this place.
template <typename Reigns>
[[nodiscard]] std::size_t firstLeaderlessReignIndex(const Reigns &reigns, std::size_t index)
{
    while (index > 0 && isZeroLengthLeaderReturn(reigns, index - 1))
        index -= 2;
    return index;
}

/// Returns the place of the reign that ends it, or the number of reigns.
template <typename Reigns>
[[nodiscard]] std::size_t reignIndexAfterLeaderless(const Reigns &reigns, std::size_t index)
{
    while (isZeroLengthLeaderReturn(reigns, index + 1))
        index += 2;
    return index + 1;
}

} // namespace flotilla
