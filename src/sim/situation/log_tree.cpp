#include "sim/situation/log_tree.h"

#include <algorithm>

namespace flotilla::situation {

std::vector<Twig> twigsOf(Twigs twigs)
{
    std::vector<Twig> list;
    for (; twigs != 0; twigs &= ~twigBit(list.back()))
        list.push_back(highestOf(twigs));
    return list;
}

LogTree::LogTree(const Situation &situation, const Cells &vanished) : m_ends(1)
{
    std::vector<Row> rows = situation.rows;
    rows.push_back({{}, vanished});
    for (const Row &row : rows)
        for (std::uint32_t index = 1; index <= row.length(); ++index) {
            // A server without a vote may have rejected a log that was only one entry shorter.
            const bool wasRejected = row.votedFor == kVotedForNobody && index + 1 == row.length();
            if (row.termAt(index) != row.termAt(index + 1) || index == row.commitIndex
                || wasRejected)
                m_ends.push_back({row.termAt(index), index});
        }
    std::sort(m_ends.begin(), m_ends.end());
    m_ends.erase(std::unique(m_ends.begin(), m_ends.end()), m_ends.end());
    if (size() > kMostTwigs)
        return;
    m_prefixes.assign(size(), 1);
    m_extensions.assign(size(), 0);
    for (const Row &row : rows) {
        Twigs path = 1;
        for (std::uint32_t index = 1; index <= row.length(); ++index) {
            const Twig twig = twigOf(row, index);
            path |= twigBit(twig);
            m_prefixes[twig] = path;
        }
    }
    for (const Twig twig : twigsOf(notAbove(static_cast<Twig>(size() - 1))))
        for (const Twig prefix : twigsOf(m_prefixes[twig]))
            m_extensions[prefix] |= twigBit(twig);
}

Twig LogTree::twigOf(const Row &row, std::uint32_t length) const
{
    const LogEnd end{row.termAt(length), length};
    return static_cast<Twig>(std::lower_bound(m_ends.begin(), m_ends.end(), end) - m_ends.begin());
}

std::uint32_t LogTree::lastTerm(Twig twig) const
{
    return static_cast<std::uint32_t>(m_ends[twig].term);
}

std::uint32_t LogTree::length(Twig twig) const
{
    return static_cast<std::uint32_t>(m_ends[twig].index);
}

Twigs LogTree::before(std::uint32_t term) const
{
    const auto end = std::lower_bound(m_ends.begin() + 1, m_ends.end(), LogEnd{term, 0});
    return notAbove(static_cast<Twig>(end - m_ends.begin() - 1));
}

Cells LogTree::cellsOf(Twig twig) const
{
    Cells cells;
    for (Twigs rest = prefixes(twig); rest != 0; rest &= rest - 1)
        cells.resize(length(lowestOf(rest)), {lastTerm(lowestOf(rest))});
    return cells;
}

} // namespace flotilla::situation
