#include "sim/situation/log_tree.h"

#include <algorithm>

namespace flotilla::situation {

std::vector<LogRank> ranksIn(LogSet logSet)
{
    std::vector<LogRank> list;
    for (; logSet != 0; logSet &= ~logBit(list.back()))
        list.push_back(mostUpToDateLogIn(logSet));
    return list;
}

LogTree::LogTree(const Situation &situation, const Cells &vanishedLog) : m_logEnds(1)
{
    std::vector<Row> rows = situation.rows;
    rows.push_back({{}, vanishedLog});
    for (const Row &row : rows)
        for (std::uint32_t index = 1; index <= row.length(); ++index) {
            // For a server that has voted for nobody, also keep its log without the last entry. The
            // server may have rejected a candidate with exactly that log.
            const bool wasRejected = row.votedFor == kVotedForNobody && index + 1 == row.length();
            if (row.termAt(index) != row.termAt(index + 1) || index == row.commitIndex
                || wasRejected)
                m_logEnds.push_back({row.termAt(index), index});
        }
    std::sort(m_logEnds.begin(), m_logEnds.end());
    m_logEnds.erase(std::unique(m_logEnds.begin(), m_logEnds.end()), m_logEnds.end());
    if (size() > kMostTreeLogs)
        return;
    m_prefixes.assign(size(), 1);
    m_extensions.assign(size(), 0);
    for (const Row &row : rows) {
        LogSet path = 1;
        for (std::uint32_t index = 1; index <= row.length(); ++index) {
            const LogRank rank = rankOf(row, index);
            path |= logBit(rank);
            m_prefixes[rank] = path;
        }
    }
    for (const LogRank rank : ranksIn(logsUpToRank(static_cast<LogRank>(size() - 1))))
        for (const LogRank prefix : ranksIn(m_prefixes[rank]))
            m_extensions[prefix] |= logBit(rank);
}

LogRank LogTree::rankOf(const Row &row, std::uint32_t length) const
{
    const LogEnd end{row.termAt(length), length};
    return static_cast<LogRank>(std::lower_bound(m_logEnds.begin(), m_logEnds.end(), end)
                                - m_logEnds.begin());
}

std::uint32_t LogTree::lastTerm(LogRank rank) const
{
    return static_cast<std::uint32_t>(m_logEnds[rank].term);
}

std::uint32_t LogTree::length(LogRank rank) const
{
    return static_cast<std::uint32_t>(m_logEnds[rank].index);
}

LogSet LogTree::logsBeforeTerm(std::uint32_t term) const
{
    const auto end = std::lower_bound(m_logEnds.begin() + 1, m_logEnds.end(), LogEnd{term, 0});
    return logsUpToRank(static_cast<LogRank>(end - m_logEnds.begin() - 1));
}

Cells LogTree::cellsOf(LogRank rank) const
{
    Cells cells;
    for (LogSet rest = prefixes(rank); rest != 0; rest &= rest - 1)
        cells.resize(length(leastUpToDateLogIn(rest)), {lastTerm(leastUpToDateLogIn(rest))});
    return cells;
}

} // namespace flotilla::situation
