#include "sim/situation/past.h"

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

namespace flotilla::situation {

namespace {

constexpr std::uint64_t kStepsPerComparison = 4;

/// Either one term that the situation or the LogTree mentions, or a range of other terms.
struct TermRange {
    /// Constraints that the search has already explored, with `termsLeft` terms of the range
    /// unused.
    struct TriedConstraints {
        Constraints constraints;
        std::uint32_t termsLeft = 0;
        /// The servers that can swap roles in all earlier terms.
        NodeSet interchangeable;
        /// The allowed logs of the `interchangeable` servers, smallest set first.
        std::vector<LogSet> logSets = {};
    };

    std::uint32_t lowestTerm = 0;
    std::uint32_t termCount = 1;
    bool isMentioned = true;
    std::vector<TriedConstraints> attempts = {};
};

/// Splits the terms into ranges around the terms that `situation` or `tree` mentions, latest range
/// first.
std::vector<TermRange> splitIntoTermRanges(const Situation &situation, const LogTree &tree)
{
    std::set<std::uint32_t> named;
    for (std::size_t rank = 1; rank < tree.size(); ++rank)
        named.insert(tree.lastTerm(static_cast<LogRank>(rank)));
    for (const Row &row : situation.rows)
        if (row.term > 0U)
            named.insert(*row.term);
    std::vector<TermRange> termRanges;
    std::uint32_t next = 1;
    for (const std::uint32_t term : named) {
        if (term > next)
            termRanges.push_back({next, term - next, false});
        termRanges.push_back({term});
        next = term + 1;
    }
    if (!situation.where([](const Row &row) { return !row.term; }).empty())
        termRanges.push_back({next, std::numeric_limits<std::uint32_t>::max(), false});
    std::reverse(termRanges.begin(), termRanges.end());
    return termRanges;
}

/// Tries to pair each set in `hard` with its own superset in `easy`, and returns true on success.
/// The matching is greedy, so it may fail although such a pairing exists.
bool fitIntoSupersets(const std::vector<LogSet> &hard, const std::vector<LogSet> &easy)
{
    std::uint32_t taken = 0;
    for (std::size_t i = hard.size(); i-- > 0;) {
        std::size_t place = 0;
        while (place < easy.size() && ((taken >> place & 1U) != 0 || (hard[i] & ~easy[place]) != 0))
            ++place;
        if (place == easy.size())
            return false;
        taken |= 1U << place;
    }
    return true;
}

/// Compares two sets of constraints. If the result is true, a history that meets `hard` can be
/// turned into one that meets `easy`. The check is conservative, so false proves nothing.
bool isAtLeastAsEasy(const TermRange::TriedConstraints &easy,
                     const TermRange::TriedConstraints &hard, NodeSet all)
{
    const Constraints &own = easy.constraints;
    const Constraints &other = hard.constraints;
    bool holds = easy.termsLeft >= hard.termsLeft && easy.interchangeable == hard.interchangeable
                 && own.serversReachingNextTerm == other.serversReachingNextTerm
                 && (own.serversWithExactCommit - other.serversWithExactCommit).empty()
                 && (own.nextTermCandidates - other.nextTermCandidates).empty()
                 && (own.mustHaveBeenCandidates - other.mustHaveBeenCandidates).empty();
    (all - easy.interchangeable).forEach([&](NodeId id) {
        holds = holds && (other.allowedLogs[id] & ~own.allowedLogs[id]) == 0
                && (own.knownCommittedPrefixes[id] == 0
                    || own.knownCommittedPrefixes[id] == other.knownCommittedPrefixes[id]);
    });
    return holds && fitIntoSupersets(hard.logSets, easy.logSets);
}

/// Searches backwards for a history: depth first across the term ranges, and breadth first through
/// the terms within one range.
class PastSearch {
public:
    PastSearch(const Situation &situation, const LogTree &tree, const RuleRelaxation &relaxation,
               SearchBudget &budget)
        : m_undoer(situation, tree, relaxation, budget), m_budget(budget),
          m_allServers(situation.all()), m_ids(idsOf(situation.all())),
          m_termRanges(splitIntoTermRanges(situation, tree))
    {
    }

    std::optional<std::vector<TermRecord>> run()
    {
        if (!canReachStart(0, m_undoer.finalConstraints()))
            return std::nullopt;
        return std::move(m_terms);
    }

private:
    /// A node of the breadth-first search within one range of terms. `next` is the queue index of
    /// the parent node. The search goes backwards in time, so the parent holds the next later term.
    struct QueuedTerm {
        TermRecord record;
        std::size_t next = 0;
        std::uint32_t depth = 0;
    };

    /// Searches backwards from `constraints` to empty logs, through the term ranges from index
    /// `place` on. Returns true if it finds a way. It recurses once per range; there are at most
    /// two ranges for each log in the tree and each server.
    bool canReachStart(std::size_t place, const Constraints &constraints)
    {
        if (place == m_termRanges.size())
            return m_undoer.isMetByInitialState(constraints);
        TermRange &range = m_termRanges[place];
        const std::size_t failures = range.attempts.size();
        if (!recordIfNew(range, constraints, range.termCount))
            return false;
        const bool isReached = range.isMentioned ? undoMentionedTerm(place, constraints)
                                                 : canReachStart(place + 1, constraints)
                                                       || undoUnmentionedTerms(place, constraints);
        if (isReached)
            range.attempts.resize(failures);
        return isReached;
    }

    bool undoMentionedTerm(std::size_t place, const Constraints &constraints)
    {
        for (const TermRecord &record : sortedUndoResults(constraints, m_termRanges[place]))
            if (!m_budget.isSpent() && canReachStart(place + 1, record.before)) {
                m_terms.push_back(record);
                return true;
            }
        return false;
    }

    bool undoUnmentionedTerms(std::size_t place, const Constraints &constraints)
    {
        TermRange &range = m_termRanges[place];
        if (place == 0 && !canReachStart(1, loosenConstraints(constraints, range)))
            return false;
        m_terms.clear();
        std::vector<QueuedTerm> queue(1);
        queue.front().record.before = constraints;
        for (std::size_t at = 0; at < queue.size() && queue[at].depth < range.termCount; ++at) {
            const std::uint32_t depth = queue[at].depth + 1;
            for (const TermRecord &record : sortedUndoResults(queue[at].record.before, range)) {
                if (m_budget.isSpent())
                    return false;
                if (!recordIfNew(range, record.before, range.termCount - depth))
                    continue;
                queue.push_back({record, at, depth});
                if (!canReachStart(place + 1, record.before))
                    continue;
                std::uint32_t term = range.lowestTerm;
                for (std::size_t i = queue.size() - 1; i != 0; i = queue[i].next)
                    m_terms.emplace_back(queue[i].record).term = term++;
                return true;
            }
        }
        return false;
    }

    /// Returns an optimistic version of `constraints`: it allows every log that the servers could
    /// have had before any number of terms of `range`. If no history meets even the result, the
    /// search need not try the terms of the range one by one.
    Constraints loosenConstraints(const Constraints &constraints, const TermRange &range)
    {
        Constraints loose;
        loose.allowedLogs = constraints.allowedLogs;
        for (bool grows = true; grows;) {
            const Constraints before = loose;
            for (const TermRecord &record : m_undoer.undo(before, range.lowestTerm, false)) {
                for (const NodeId id : m_ids)
                    loose.allowedLogs[id] |= record.before.allowedLogs[id];
                loose.serversReachingNextTerm =
                    loose.serversReachingNextTerm | record.before.serversReachingNextTerm;
            }
            grows = loose.allowedLogs != before.allowedLogs
                    || loose.serversReachingNextTerm != before.serversReachingNextTerm;
        }
        return loose;
    }

    /// Returns the ways to undo one term of `range`. Those without a leader come first. Within each
    /// group, looser constraints come first.
    std::vector<TermRecord> sortedUndoResults(const Constraints &after, const TermRange &range)
    {
        const std::vector<TermRecord> records =
            m_undoer.undo(after, range.lowestTerm, range.isMentioned);
        std::vector<std::pair<int, std::size_t>> order;
        for (const TermRecord &record : records) {
            int freedom = record.leader ? 0 : std::numeric_limits<int>::max() / 2;
            for (const NodeId id : m_ids)
                freedom += std::popcount(record.before.allowedLogs[id])
                           - record.before.knownCommittedPrefixes[id];
            order.emplace_back(-freedom, order.size());
        }
        std::sort(order.begin(), order.end());
        std::vector<TermRecord> sorted;
        sorted.reserve(records.size());
        for (const auto &[freedom, place] : order)
            sorted.push_back(records[place]);
        return sorted;
    }

    /// Records `constraints` as tried in `range`. Returns false, and records nothing, if
    /// isAtLeastAsEasy() shows that an earlier attempt covers them.
    bool recordIfNew(TermRange &range, const Constraints &constraints, std::uint32_t termsLeft)
    {
        TermRange::TriedConstraints next{constraints, termsLeft,
                                         m_undoer.interchangeableServers(constraints)};
        next.interchangeable.forEach(
            [&](NodeId id) { next.logSets.push_back(constraints.allowedLogs[id]); });
        std::ranges::sort(next.logSets, {},
                          [](LogSet set) { return std::pair(std::popcount(set), set); });
        const auto found =
            std::find_if(range.attempts.rbegin(), range.attempts.rend(), [&](const auto &tried) {
                return isAtLeastAsEasy(tried, next, m_allServers);
            });
        m_budget.spend(kStepsPerComparison
                       * static_cast<std::uint64_t>(found - range.attempts.rbegin() + 1));
        if (found != range.attempts.rend())
            return false;
        range.attempts.push_back(std::move(next));
        return true;
    }

    TermUndoer m_undoer;
    SearchBudget &m_budget;
    NodeSet m_allServers;
    std::vector<NodeId> m_ids;
    std::vector<TermRange> m_termRanges;
    std::vector<TermRecord> m_terms;
};

Reachability searchTree(const Situation &situation, LogTree tree, SearchBudget &budget,
                        const RuleRelaxation &relaxation)
{
    if (tree.size() > kMostTreeLogs)
        return {};
    if (auto terms = PastSearch(situation, tree, relaxation, budget).run())
        return {true, History{std::move(tree), *std::move(terms)}};
    return budget.isSpent() ? Reachability{} : Reachability{false};
}

/// Returns guesses for a log that a server once had, but whose last entry has since been
/// overwritten on all servers. Each guess is a log of `tree` plus one entry, of a term up to
/// `highestTerm`.
std::vector<Cells> vanishedLogs(const LogTree &tree, std::uint32_t highestTerm)
{
    std::vector<Cells> logs;
    for (std::uint32_t term = 1; term <= highestTerm; ++term) {
        const LogSet own = tree.logsBeforeTerm(term + 1) & ~tree.logsBeforeTerm(term);
        for (const LogRank base :
             ranksIn(own != 0 ? logBit(mostUpToDateLogIn(own)) : tree.logsBeforeTerm(term)))
            logs.emplace_back(tree.cellsOf(base)).push_back({term});
    }
    return logs;
}

} // namespace

Reachability searchHistoryLeadingTo(const Situation &situation, SearchBudget &budget,
                                    const RuleRelaxation &relaxation)
{
    const LogTree tree(situation);
    Reachability reachability = searchTree(situation, tree, budget, relaxation);
    if (reachability.isPossible != false)
        return reachability;

    // A given vote may be explainable only by an entry that has since been overwritten on all
    // servers. So if the votes may be the obstacle, retry with one such entry added.
    Situation withoutVotes = situation;
    std::uint32_t highestTerm = 0;
    for (Row &row : withoutVotes.rows)
        if (std::exchange(row.votedFor, std::nullopt))
            highestTerm = std::max(
                highestTerm,
                row.term.value_or(tree.lastTerm(static_cast<LogRank>(tree.size() - 1)) + 2));
    if (highestTerm == 0
        || searchHistoryLeadingTo(withoutVotes, budget, relaxation).isPossible == false)
        return reachability;
    for (const Cells &vanished : vanishedLogs(tree, highestTerm - 1)) {
        reachability = searchTree(situation, LogTree(situation, vanished), budget, relaxation);
        if (reachability.isPossible != false)
            break;
    }
    return reachability;
}

} // namespace flotilla::situation
