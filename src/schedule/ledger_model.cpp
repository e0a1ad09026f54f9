#include "schedule/ledger_model.h"

#include <algorithm>

namespace flotilla {

LedgerModel::LedgerModel(const std::vector<LedgerRow> &rows, Index begin) : m_begin(begin)
{
    for (const LedgerRow &row : rows)
        offer(row);
}

bool LedgerModel::has(Index at) const
{
    return at >= m_begin && at > m_gone && (at <= completeUpTo() || m_beyond.count(at) > 0);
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
        return Refused{"entry " + std::to_string(index.value) + " of the ledger is of term "
                       + std::to_string(there.entry.term.value) + ", and " + row.leader
                       + " has committed another one there, of term "
                       + std::to_string(row.entry.term.value)};
    }
    if (row.leaderTerm < m_highestLeaderTerm)
        return Refused{row.leader + " commits entry " + std::to_string(index.value)
                       + " as leader of term " + std::to_string(row.leaderTerm.value)
                       + ", though a leader of term " + std::to_string(m_highestLeaderTerm.value)
                       + " has committed before it"};
    m_highestLeaderTerm = row.leaderTerm;
    if (index != completeUpTo().next()) {
        m_beyond.emplace(index, std::move(row));
        return Written{};
    }
    m_rows.push(std::move(row));
    for (auto next = m_beyond.begin();
         next != m_beyond.end() && next->first == completeUpTo().next();
         next = m_beyond.erase(next))
        m_rows.push(std::move(next->second));
    return Written{};
}

void LedgerModel::letGoUpTo(Index last)
{
    m_gone = std::max(m_gone, std::min(last, completeUpTo()));
    m_rows.letGoBefore(m_gone.next().value - m_begin.value);
}

std::vector<LedgerRow> LedgerModel::rows() const
{
    std::vector<LedgerRow> rows;
    rows.reserve(size());
    for (Index at = std::max(m_begin, m_gone.next()); at <= completeUpTo(); at = at.next())
        rows.push_back(m_rows[at.value - m_begin.value]);
    for (const auto &[index, row] : m_beyond)
        rows.push_back(row);
    const auto isBefore = [](const LedgerRow &a, const LedgerRow &b) {
        return a.leaderTerm < b.leaderTerm;
    };
    if (!std::is_sorted(rows.begin(), rows.end(), isBefore))
        std::stable_sort(rows.begin(), rows.end(), isBefore);
    return rows;
}

} // namespace flotilla
