#pragma once

#include "core/types.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <vector>

namespace flotilla {

/// A value for some indexes of the log. Its memory follows the number of values, however high their
/// indexes are. Old values can be let go, so that a run without end takes no memory without end.
template <typename T>
class ByIndex {
public:
    /// True if the value at an index was let go.
    [[nodiscard]] bool isGone(Index at) const { return at <= m_discardedUpTo; }
    /// Returns the value at an index; a default value if there is none.
    [[nodiscard]] T value(Index at) const
    {
        const std::size_t count = countRangesUpTo(at);
        if (count == 0)
            return T{};
        const Range &range = m_ranges[count - 1];
        return at < range.end() ? range.values[at.value - range.first.value] : T{};
    }
    /// Returns the value at an index that is not gone. A default value is added if there is none.
    [[nodiscard]] T &operator[](Index at)
    {
        const std::size_t count = countRangesUpTo(at);
        auto range = m_ranges.begin() + static_cast<std::ptrdiff_t>(count);
        if (count == 0 || at > std::prev(range)->end())
            range = m_ranges.insert(range, Range{at, {}});
        else
            --range;
        if (at == range->end())
            range->values.emplace_back();
        return range->values[at.value - range->first.value];
    }
    /// Lets go of most values up to an index.
    void letGoUpTo(Index last)
    {
        constexpr std::uint32_t kMinDiscardBatch = 4096; // for a few it is not worth it
        if (last < m_discardedUpTo.plus(kMinDiscardBatch))
            return;
        m_discardedUpTo = last;
        std::erase_if(m_ranges, [&](const Range &range) { return range.end() <= last.next(); });
        if (m_ranges.empty() || m_ranges.front().first > last)
            return;
        Range &range = m_ranges.front();
        const auto gone = static_cast<std::ptrdiff_t>(last.next().value - range.first.value);
        range = {last.next(), {range.values.begin() + gone, range.values.end()}};
    }

private:
    /// Values of consecutive indexes.
    struct Range {
        Index first;
        std::vector<T> values;

        [[nodiscard]] Index end() const { return first.plus(values.size()); }
    };

    /// Returns how many ranges begin at or before an index. Nearly always these are all.
    [[nodiscard]] std::size_t countRangesUpTo(Index at) const
    {
        std::size_t count = m_ranges.size();
        while (count > 0 && m_ranges[count - 1].first > at)
            --count;
        return count;
    }

    Index m_discardedUpTo;
    std::vector<Range> m_ranges; ///< in order
};

} // namespace flotilla
