#include "model/view_history.h"

#include "model/timeline.h"

#include <algorithm>
#include <utility>

namespace flotilla {

LedgerView::LedgerView(std::shared_ptr<const Timeline> timeline, std::uint32_t rows)
    : m_timeline(std::move(timeline)), m_rowCount(rows)
{
}

Index LedgerView::lastIndex() const
{
    // Rows are normally appended in the order of their indexes. But a leader may later add the rows
    // of missing lower indexes, so the last row need not have the highest index. Therefore search
    // the last kLongestGap rows.
    constexpr std::uint32_t kLongestGap = 256;
    Index last;
    for (std::uint32_t place = m_rowCount - std::min(m_rowCount, kLongestGap); place < m_rowCount;
         ++place)
        last = std::max(last, m_timeline->ledgerIndex(place));
    return last;
}

std::optional<LedgerRow> LedgerView::row(Index at) const
{
    if (m_rowCount == 0 || at > lastIndex())
        return std::nullopt;
    const std::uint32_t expected = at.value - m_timeline->ledgerIndex(0).value;
    if (expected < m_rowCount && m_timeline->ledgerIndex(expected) == at)
        return m_timeline->ledgerRow(expected);
    for (std::uint32_t place = m_rowCount; place-- > 0;)
        if (m_timeline->ledgerIndex(place) == at)
            return m_timeline->ledgerRow(place);
    return std::nullopt;
}

} // namespace flotilla
