#include "sim/ledger_model.h"

#include "model/names.h"

#include <algorithm>
#include <iterator>

namespace flotilla {

LedgerModel::LedgerModel(const std::vector<LedgerRow> &rows, Index begin) : m_begin(begin)
{
    std::vector<LedgerRow> asWritten = rows; // a later leader may have filled a gap
    std::ranges::stable_sort(asWritten, {}, &LedgerRow::leaderTerm);
    for (LedgerRow &row : asWritten)
        offer(std::move(row));
}

LedgerModel::Ranges::const_iterator LedgerModel::rangeOf(Index at) const
{
    const auto after = m_ranges.upper_bound(at);
    if (after == m_ranges.begin())
        return m_ranges.end();
    const auto range = std::prev(after);
    return at < range->first.plus(range->second.size()) ? range : m_ranges.end();
}

bool LedgerModel::has(Index at) const
{
    return at > m_gone && rangeOf(at) != m_ranges.end();
}

const LedgerRow &LedgerModel::at(Index at) const
{
    const auto range = rangeOf(at);
    return range->second[at.value - range->first.value];
}

Index LedgerModel::completeUpTo(Index first) const
{
    Index missing = std::max(first, m_begin);
    for (auto range = rangeOf(missing); range != m_ranges.end() && range->first <= missing; ++range)
        missing = range->first.plus(range->second.size());
    return missing.previous();
}

LedgerModel::Answer LedgerModel::offer(LedgerRow row)
{
    const Index index = row.index;
    if (index <= m_gone)
        return Known{};
    if (has(index)) {
        const LedgerRow &there = at(index);
        if (there.entry == row.entry)
            return Known{};
        return Refused{
            ViolationKind::LedgerRowDiffers,
            {numeral(index), numeral(there.entry.term), row.leader, numeral(row.entry.term)}};
    }
    if (row.leaderTerm < m_highestLeaderTerm)
        return Refused{
            ViolationKind::LedgerRowOfOldLeader,
            {row.leader, numeral(index), numeral(row.leaderTerm), numeral(m_highestLeaderTerm)}};
    m_highestLeaderTerm = row.leaderTerm;
    const auto before = rangeOf(index.previous());
    m_ranges[before == m_ranges.end() ? index : before->first].push(std::move(row));
    ++m_size;
    return Written{};
}

void LedgerModel::letGoUpTo(Index last)
{
    m_gone = std::max(m_gone, last);
    for (auto &[first, rows] : m_ranges)
        if (first <= m_gone)
            rows.letGoBefore(m_gone.next().value - first.value);
}

std::vector<LedgerRow> LedgerModel::rows() const
{
    std::vector<LedgerRow> rows;
    for (const auto &[first, range] : m_ranges)
        for (Index at = std::max(first, m_gone.next()); at < first.plus(range.size()); at = at.next())
            rows.push_back(range[at.value - first.value]);
    if (!std::ranges::is_sorted(rows, {}, &LedgerRow::leaderTerm))
        std::ranges::stable_sort(rows, {}, &LedgerRow::leaderTerm);
    return rows;
}

} // namespace flotilla
