#include "model/text/phrases.h"
#include "sim/situation/flaws.h"
#include "sim/situation/past.h"

#include <algorithm>
#include <utility>

// Finds out why a situation is impossible, by relaxing its constraints one at a time. The cause is
// the constraint whose removal makes the situation possible.

namespace flotilla::situation {

namespace {

/// Returns `situation` with the field `value` cleared in the rows of `servers`.
template <typename Value>
Situation withFieldCleared(Situation situation, std::optional<Value> Row::*value, NodeSet servers)
{
    servers.forEach([&](NodeId id) { (situation[id].*value).reset(); });
    return situation;
}

/// Finds the server whose field `value` makes the situation impossible. It clears the field in all
/// rows, restores it row by row, and searches for a history each time. Returns the first server for
/// which no history exists, or nothing if the searches find no such server.
template <typename Value>
std::optional<NodeId> findFirstImpossibleRow(const Situation &situation,
                                             std::optional<Value> Row::*value, SearchBudget &budget,
                                             const RuleRelaxation &relaxation)
{
    NodeSet later = situation.where([value](const Row &row) { return (row.*value).has_value(); });
    for (const NodeId id : idsOf(later)) {
        later.erase(id);
        if (searchHistoryLeadingTo(withFieldCleared(situation, value, later), budget, relaxation)
                .isPossible
            == false)
            return id;
    }
    return std::nullopt;
}

std::optional<Reason> blameCommit(const Situation &situation, SearchBudget &budget)
{
    RuleRelaxation relaxation;
    relaxation.allowsUnmarkedLeader = true;
    if (const auto history = searchHistoryLeadingTo(situation, budget, relaxation).history)
        for (const TermRecord &record : history->terms)
            if (const auto id = record.leader; id && record.serversWithThisFinalTerm.contains(*id)
                                               && record.after.knownCommittedPrefixes[*id] != 0
                                               && !situation[*id].leads
                                               && !situation[*id].isCrashed)
                return Reason{phrase("Situation",
                                     "With these commit indexes, the leader of term %1 still "
                                     "leads: a restart would have reset its commitIndex (Figure "
                                     "2). No server is marked so. %2 could be that leader.")
                                  .arg(numeral(record.term), situation[*id].name),
                              {},
                              only(*id)};
    const auto id = findFirstImpossibleRow(situation, &Row::commitIndex, budget, {});
    if (!id)
        return std::nullopt;
    const Row &row = situation[*id];
    const EntryKey entry{*row.commitIndex, row.termAt(*row.commitIndex)};
    const Situation alone =
        withFieldCleared(situation, &Row::commitIndex, situation.all() - only(*id));
    std::string why;
    if (entry.index == 0 || searchHistoryLeadingTo(alone, budget).isPossible != false)
        why = phrase("Situation", "That does not fit the commitIndex of the servers above it. A "
                                  "follower learns commitIndex from a leader, whose own is at "
                                  "least as high (Figure 2).");
    else if (const NodeSet holders = situation.holders(entry);
             holders.size() < majorityOf(situation.rows.size()))
        why = phrase("Situation", "But that entry is on only %1 of %2 servers, and a committed "
                                  "entry stays on a majority (§5.3).")
                  .arg(numeral(holders.size()), numeral(situation.rows.size()));
    else
        why = phrase("Situation", "But no leader can have committed that entry and told it so. A "
                                  "leader commits only when an entry of its own term is on a "
                                  "majority (§5.4.2).");
    return Reason{
        joinWithSpaces(
            {phrase("Situation", "%1 has commitIndex %2.").arg(row.name, numeral(entry.index)),
             why}),
        entry.index > 0 ? cellsHolding(situation, entry) : std::vector<CellPosition>(), only(*id)};
}

std::optional<Reason> blameVote(const Situation &situation, SearchBudget &budget,
                                const RuleRelaxation &relaxation)
{
    const auto id = findFirstImpossibleRow(situation, &Row::votedFor, budget, relaxation);
    if (!id)
        return std::nullopt;
    const Row &row = situation[*id];
    if (row.votedFor == kVotedForNobody)
        return Reason{phrase("Situation", "%1 cannot have reached its term without voting in it, "
                                          "for itself or for a candidate (§5.2).")
                          .arg(row.name),
                      {},
                      only(*id)};
    return Reason{phrase("Situation", "%1 cannot have voted for %2. In every run that leads to "
                                      "these logs, %1 has the more up-to-date log, or one of them "
                                      "votes for another server in that term (§5.2, §5.4.1).")
                      .arg(row.name, situation[*row.votedFor].name),
                  {},
                  only(*id) | only(*row.votedFor)};
}

/// Explains why the election in `record` cannot be won. `record` comes from a history with relaxed
/// rules, in which the leader wins with fewer votes than a majority.
Reason explainLostElection(const Situation &situation, const LogTree &tree,
                           const TermRecord &record, bool isTermKnown)
{
    const std::string term = numeral(record.term);
    const NodeSet others = situation.all() - record.voters;
    const NodeSet absent = others - record.before.serversReachingNextTerm;
    const NodeSet votedOtherwise = situation.where(
        [&](const Row &row) { return row.votedFor && row.votedFor != record.leader; });
    const NodeSet taken =
        others & (record.losers | (record.serversWithThisFinalTerm & votedOtherwise));
    const NodeSet ahead = others - absent - taken;
    const bool isMarked =
        situation[*record.leader].leads && record.serversWithThisFinalTerm.contains(*record.leader);
    const std::string &leader = situation[*record.leader].name;

    std::vector<std::string> parts;
    if (!isMarked)
        parts.push_back(
            phrase("Situation", "Nobody can have won the election of term %1.").arg(term));
    else if (isTermKnown)
        parts.push_back(
            phrase("Situation", "%1 cannot have won the election of term %2.").arg(leader, term));
    else
        parts.push_back(phrase("Situation", "%1 cannot have been elected.").arg(leader));
    if (isTermKnown && !ahead.empty() && record.logAtElection == 0)
        parts.push_back(phrase("Situation", "The winner's log was empty."));
    else if (isTermKnown && !ahead.empty())
        parts.push_back(phrase("Situation", "The winner's log ended with entry %1 of term %2.")
                            .arg(numeral(tree.length(record.logAtElection)),
                                 numeral(tree.lastTerm(record.logAtElection))));
    parts.push_back(
        phrase("Situation", "At most %1 of %2 servers can have voted for it, and it needs %3.")
            .arg(numeral(record.voters.size()), numeral(situation.rows.size()),
                 numeral(majorityOf(situation.rows.size()))));
    if (!absent.empty())
        parts.push_back(phrase("Situation", "That term has not reached %1 (§5.1).")
                            .arg(namesOf(situation, absent)));
    if (!taken.empty())
        parts.push_back(phrase("Situation", "It did not get the vote of %1 (§5.2).")
                            .arg(namesOf(situation, taken)));
    if (!ahead.empty())
        parts.push_back(phrase("Situation", "Even in the best case, %1 already had a more "
                                            "up-to-date log (§5.4.1).")
                            .arg(namesOf(situation, ahead)));
    return {joinWithSpaces(parts),
            record.finalLog == record.logAtElection
                ? std::vector<CellPosition>()
                : cellsHolding(situation, {tree.length(record.logAtElection) + 1, record.term}),
            others};
}

/// Looks for an election that cannot be won, and explains it. The elections in question are those
/// of the terms in the logs, and of the servers marked as leaders. A first search lets one vote win
/// each of them. Further searches require a majority in one election after another, until no
/// history remains. If even the first search finds no history, the function tries to blame a vote
/// that the situation gives.
std::optional<Reason> blameElection(const Situation &situation, SearchBudget &budget)
{
    RuleRelaxation relaxation;
    for (const NodeId id : idsOf(situation.all())) {
        const Row &row = situation[id];
        for (const Cell &cell : row.log)
            relaxation.votesNeededInTerm[cell.term] = 1;
        if (row.leads)
            (row.term ? relaxation.votesNeededInTerm[*row.term]
                      : relaxation.votesNeededByLeader[id]) = 1;
    }
    std::optional<History> best = searchHistoryLeadingTo(situation, budget, relaxation).history;
    if (!best)
        return blameVote(situation, budget, relaxation);
    const auto fails = [&](std::size_t &votes) {
        for (votes = majorityOf(situation.rows.size()); votes > 1; --votes)
            if (auto history = searchHistoryLeadingTo(situation, budget, relaxation).history) {
                best = std::move(history);
                break;
            }
        return votes < majorityOf(situation.rows.size()) && !budget.isSpent();
    };
    const auto reason = [&](bool isTermKnown, const auto &isWanted) {
        return explainLostElection(situation, best->tree,
                                   *std::ranges::find_if(best->terms, isWanted), isTermKnown);
    };
    for (auto &election : relaxation.votesNeededInTerm)
        if (fails(election.second))
            return reason(true,
                          [&](const TermRecord &record) { return record.term == election.first; });
    for (auto &election : relaxation.votesNeededByLeader)
        if (fails(election.second))
            return reason(false, [&](const TermRecord &record) {
                return record.serversWithThisFinalTerm.contains(election.first);
            });
    return std::nullopt;
}

} // namespace

Reason findCauseOfImpossibility(const Situation &situation, SearchBudget &budget)
{
    const Situation plain = withFieldCleared(situation, &Row::commitIndex, situation.all());
    const Situation bare = withFieldCleared(plain, &Row::votedFor, situation.all());
    const bool isCommit =
        plain != situation && searchHistoryLeadingTo(plain, budget).isPossible == true;
    const bool isVote =
        !isCommit && bare != plain && searchHistoryLeadingTo(bare, budget).isPossible == true;
    if (auto reason = isCommit ? blameCommit(situation, budget)
                               : blameElection(isVote ? plain : bare, budget))
        return *std::move(reason);
    return {phrase("Situation", "In every order of elections that could lead here, one leader "
                                "lacks the votes of a majority (§5.2, §5.4.1).")};
}

} // namespace flotilla::situation
