#pragma once

#include "core/types.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <vector>

namespace flotilla {

/// A sparse map from log indexes to values. Its memory use depends on the number of values, not on
/// how high the indexes are. Old values can be discarded, which bounds the memory of an endless
/// run.
template <typename T>
class ByIndex {
public:
    /// True if letGoUpTo() has discarded the values up to and including the index `at`. Index 0
    /// always counts as gone.
    [[nodiscard]] bool isGone(Index at) const { return at <= m_discardedUpTo; }
    /// Returns the value at the index `at`, or a default value if that index has no value.
    [[nodiscard]] T value(Index at) const
    {
        const std::size_t count = countRangesUpTo(at);
        if (count == 0)
            return T{};
        const Range &range = m_ranges[count - 1];
        return at < range.end() ? range.values[at.value - range.first.value] : T{};
    }
    /// Returns the value at the index `at`, and inserts a default value first if necessary. The
    /// index must not have been discarded (see isGone()).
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
    /// Discards the values up to the index `last`. Does nothing until `last` is at least
    /// kMinDiscardBatch indexes beyond the previous discard.
    void letGoUpTo(Index last)
    {
        // Smaller batches are not worth the copying.
        constexpr std::uint32_t kMinDiscardBatch = 4096;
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
    /// The values of consecutive indexes, starting at `first`.
    struct Range {
        Index first;
        std::vector<T> values;

        [[nodiscard]] Index end() const { return first.plus(values.size()); }
    };

    /// Returns the number of ranges that begin at or before the index `at`. The search runs
    /// backwards, because `at` is nearly always in the last range or beyond it.
    [[nodiscard]] std::size_t countRangesUpTo(Index at) const
    {
        std::size_t count = m_ranges.size();
        while (count > 0 && m_ranges[count - 1].first > at)
            --count;
        return count;
    }

    Index m_discardedUpTo;
    std::vector<Range> m_ranges; ///< Sorted by index.
};

} // namespace flotilla
