#pragma once

#include "model/raft_facts.h"
#include "model/situation.h"

#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla::situation {

/// Identifies a log by its rank in a LogTree. A higher rank is a more up-to-date log (§5.4.1), and
/// rank 0 is the empty log.
using LogRank = std::uint8_t;
/// A set of the logs in a LogTree, with one bit per LogRank.
using LogSet = std::uint64_t;
inline constexpr std::size_t kMostTreeLogs = 64;

[[nodiscard]] constexpr LogSet logBit(LogRank rank)
{
    return LogSet{1} << rank;
}
/// Returns the set of logs that are at most as up to date as the log `rank`.
[[nodiscard]] constexpr LogSet logsUpToRank(LogRank rank)
{
    return logBit(rank) | (logBit(rank) - 1);
}
/// Returns the most up-to-date log in `logSet`, or 0 if the set is empty.
[[nodiscard]] constexpr LogRank mostUpToDateLogIn(LogSet logSet)
{
    return static_cast<LogRank>(63 - std::countl_zero(logSet | 1));
}
/// Returns the least up-to-date log in `logSet`, which must not be empty.
[[nodiscard]] constexpr LogRank leastUpToDateLogIn(LogSet logSet)
{
    return static_cast<LogRank>(std::countr_zero(logSet));
}
/// Returns the logs of a set, the most up-to-date first.
[[nodiscard]] std::vector<LogRank> ranksIn(LogSet logSet);

/// The logs of a situation and some of their prefixes, ranked by how up to date they are. The tree
/// holds the empty log, each whole log, and the prefixes that end before a change of term or at a
/// commitIndex. For a server that has voted for nobody, it also holds the log without its last
/// entry. The searches represent any other prefix by its shortest extension in the tree.
class LogTree {
public:
    /// Builds the tree from the logs of `situation`, which must satisfy Log Matching. `vanishedLog`
    /// is an extra log that a server once had, but that has since been overwritten everywhere.
    explicit LogTree(const Situation &situation, const Cells &vanishedLog = {});

    /// Returns the number of logs. The other functions require that it is at most kMostTreeLogs.
    [[nodiscard]] std::size_t size() const { return m_logEnds.size(); }
    /// Returns the shortest log in the tree that begins with the first `length` entries of `row`.
    [[nodiscard]] LogRank rankOf(const Row &row, std::uint32_t length) const;
    [[nodiscard]] LogRank rankOf(const Row &row) const { return rankOf(row, row.length()); }
    [[nodiscard]] std::uint32_t lastTerm(LogRank rank) const;
    [[nodiscard]] std::uint32_t length(LogRank rank) const;
    /// Returns the prefixes of the log `rank`, including the empty log and the log itself.
    [[nodiscard]] LogSet prefixes(LogRank rank) const { return m_prefixes[rank]; }
    /// Returns the logs that have the log `rank` as a prefix, including that log itself.
    [[nodiscard]] LogSet extensions(LogRank rank) const { return m_extensions[rank]; }
    /// Returns the empty log and the logs whose last term is lower than `term`.
    [[nodiscard]] LogSet logsBeforeTerm(std::uint32_t term) const;
    /// Returns the entries of a log, without commands.
    [[nodiscard]] Cells cellsOf(LogRank rank) const;

private:
    std::vector<LogEnd> m_logEnds;
    std::vector<LogSet> m_prefixes;
    std::vector<LogSet> m_extensions;
};

} // namespace flotilla::situation
