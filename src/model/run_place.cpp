#include "model/run_place.h"

#include <algorithm>

namespace flotilla {

RunPlace lastCommonPlace(const Recording &one, const Names &names, const RunPlace &end,
                         const Recording &other, const Names &otherNames, const RunPlace &otherEnd)
{
    const auto isShared = [&](std::size_t i) {
        return one[i].at == other[i].at && one[i].turnsFirst == other[i].turnsFirst
               && actionText(one[i].action, names) == actionText(other[i].action, otherNames);
    };
    std::size_t count = 0;
    while (count < std::min(one.size(), other.size()) && isShared(count))
        ++count;
    return std::min(lastPlaceWith(count, one, end), lastPlaceWith(count, other, otherEnd));
}

} // namespace flotilla
