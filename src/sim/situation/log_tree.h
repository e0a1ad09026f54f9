#pragma once

#include "model/raft_facts.h"
#include "model/situation.h"

#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla::situation {

/// A log, as its place in a LogTree. The higher number is the more up-to-date log; 0 is empty.
using LogRank = std::uint8_t;
/// A set of logs, one bit for each.
using LogSet = std::uint64_t;
inline constexpr std::size_t kMostTreeLogs = 64;

[[nodiscard]] constexpr LogSet logBit(LogRank rank)
{
    return LogSet{1} << rank;
}
/// Returns the logs that are not more up to date than this one.
[[nodiscard]] constexpr LogSet logsUpToRank(LogRank rank)
{
    return logBit(rank) | (logBit(rank) - 1);
}
/// Returns the most up-to-date log of a set; 0 for an empty set.
[[nodiscard]] constexpr LogRank mostUpToDateLogIn(LogSet logSet)
{
    return static_cast<LogRank>(63 - std::countl_zero(logSet | 1));
}
/// Returns the least up-to-date log of a set that is not empty.
[[nodiscard]] constexpr LogRank leastUpToDateLogIn(LogSet logSet)
{
    return static_cast<LogRank>(std::countr_zero(logSet));
}
/// Returns the logs of a set, the most up-to-date first.
[[nodiscard]] std::vector<LogRank> ranksIn(LogSet logSet);

/// The logs of a situation and their prefixes. It keeps the prefixes that end where a log ends,
/// changes its term or is committed. Any other prefix can do only what the next longer one can do.
class LogTree {
public:
    /// The logs have to satisfy Log Matching. vanished: one more log, which no server has now.
    explicit LogTree(const Situation &situation, const Cells &vanishedLog = {});

    /// The other functions require that this is at most kMostTreeLogs.
    [[nodiscard]] std::size_t size() const { return m_logEnds.size(); }
    /// Returns the shortest log in the tree that has the first entries of a row.
    [[nodiscard]] LogRank rankOf(const Row &row, std::uint32_t length) const;
    [[nodiscard]] LogRank rankOf(const Row &row) const { return rankOf(row, row.length()); }
    [[nodiscard]] std::uint32_t lastTerm(LogRank rank) const;
    [[nodiscard]] std::uint32_t length(LogRank rank) const;
    /// Returns the prefixes of a log, with the empty log and itself.
    [[nodiscard]] LogSet prefixes(LogRank rank) const { return m_prefixes[rank]; }
    /// Returns the logs that begin with this one, with itself.
    [[nodiscard]] LogSet extensions(LogRank rank) const { return m_extensions[rank]; }
    /// Returns the logs that end in a lower term.
    [[nodiscard]] LogSet logsBeforeTerm(std::uint32_t term) const;
    /// Returns the entries of a log, without commands.
    [[nodiscard]] Cells cellsOf(LogRank rank) const;

private:
    std::vector<LogEnd> m_logEnds;
    std::vector<LogSet> m_prefixes;
    std::vector<LogSet> m_extensions;
};

} // namespace flotilla::situation
