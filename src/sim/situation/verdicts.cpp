#include "sim/situation/verdicts.h"

#include "model/text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla::situation {

namespace {

std::optional<std::string> whyBeyondLimits(const Situation &situation)
{
    if (situation.rows.empty() || situation.rows.size() > kMaxServers)
        return phrase("Situation", "A situation has 1 to %1 servers, not %2.")
            .arg(numeral(kMaxServers), numeral(situation.rows.size()));
    for (const Row &row : situation.rows) {
        if (row.log.size() > kMostJudgedLogEntries)
            return phrase("Situation", "%1 has %2 entries, and at most %3 can be judged. Leave out "
                                       "entries that all logs share.")
                .arg(row.name, numeral(row.log.size()), numeral(kMostJudgedLogEntries));
        std::uint32_t highest = row.term.value_or(0);
        for (const Cell &cell : row.log) {
            if (cell.term == 0 && !cell.isHole)
                return phrase("Situation", "%1 has an entry whose term is unknown. Replace each ? "
                                           "by a term.")
                    .arg(row.name);
            highest = std::max(highest, cell.term);
        }
        if (highest > kHighestJudgedTerm)
            return phrase("Situation", "%1 has term %2, and terms up to %3 can be judged. Use "
                                       "smaller numbers, with spaces between them.")
                .arg(row.name, numeral(highest), numeral(kHighestJudgedTerm));
    }
    return std::nullopt;
}

/// Returns the highest term that a server can have after a history.
std::uint32_t highestTermAfter(const History &history, NodeId id)
{
    std::uint32_t term = 0;
    for (const TermRecord &record : history.terms)
        if (record.before.serversReachingNextTerm.contains(id))
            term = record.term;
    return term;
}

/// Returns, for each running leader, the servers that still accept its entries. The set is left
/// empty for a leader that can be elected again, because it can send the same entries in a later
/// term. The servers' terms come from `history`. If that is null, they come from the situation, and
/// missing terms are chosen so that the leader reaches as many servers as possible.
PerServer<NodeSet> reachableFollowersOf(const Situation &situation, const History *history)
{
    const auto termOf = [&](NodeId id, std::uint32_t otherwise) {
        return history ? highestTermAfter(*history, id) : situation[id].term.value_or(otherwise);
    };
    PerServer<NodeSet> reachableFollowers;
    const NodeSet all = situation.all();
    (situation.where([](const Row &row) { return row.leads; }) & situation.up())
        .forEach([&](NodeId leader) {
            if (possibleVotersFor(situation, leader, all).size() >= majorityOf(all.size()))
                return;
            reachableFollowers[leader] = all.where([&](NodeId id) {
                const Row &row = situation[id];
                return termOf(id, row.termAt(row.length())) <= termOf(leader, kHighestJudgedTerm);
            });
        });
    return reachableFollowers;
}

void judgeEntries(Verdicts &verdicts, const LogTree &tree, const SearchBudget &budget)
{
    const Situation &situation = verdicts.situation;
    const History *history =
        verdicts.reachability.history ? &*verdicts.reachability.history : nullptr;
    const auto search = [&](const PerServer<NodeSet> &reachableFollowers) {
        SearchBudget own = budget;
        FutureLeadersResult future = searchFutureLeaders(situation, tree, reachableFollowers, own);
        verdicts.ranOutOfBudget = verdicts.ranOutOfBudget || own.isSpent();
        return future;
    };
    const PerServer<NodeSet> widest = reachableFollowersOf(situation, nullptr);
    const PerServer<NodeSet> reachableFollowers =
        history ? reachableFollowersOf(situation, history) : PerServer<NodeSet>();
    FutureLeadersResult future = search(reachableFollowers);
    // The situation may omit the servers' terms. With other terms than those of `history`, a leader
    // may reach more servers. Outcomes that need such terms count as undecided.
    if (widest != reachableFollowers) {
        const FutureLeadersResult wider = search(widest);
        future.undecidedIfKeptPrefixes |= wider.undecidedIfKeptPrefixes;
        future.undecidedIfLostPrefixes |= wider.undecidedIfLostPrefixes;
        for (const FutureLeader &futureLeader : wider.futureLeaders) {
            future.undecidedIfKeptPrefixes |= tree.prefixes(futureLeader.log);
            future.undecidedIfLostPrefixes |= ~tree.prefixes(futureLeader.log);
        }
    }
    verdicts.futureLeaders = std::move(future.futureLeaders);

    for (const Row &row : situation.rows)
        for (std::uint32_t index = 1; index <= row.length(); ++index) {
            JudgedEntry entry{{index, row.termAt(index)}};
            if (verdicts.find(entry.key))
                continue;
            const LogSet entryBit = logBit(tree.rankOf(row, index));
            for (std::size_t i = verdicts.futureLeaders.size(); i-- > 0;)
                ((tree.prefixes(verdicts.futureLeaders[i].log) & entryBit) != 0
                     ? entry.leaderWithEntry
                     : entry.leaderWithoutEntry) = i;
            if (entry.leaderWithEntry && entry.leaderWithoutEntry)
                entry.fate = EntryFate::Open;
            else if (((entry.leaderWithEntry ? future.undecidedIfLostPrefixes
                                             : future.undecidedIfKeptPrefixes)
                      & entryBit)
                     == 0)
                entry.fate = entry.leaderWithEntry ? EntryFate::Safe : EntryFate::Doomed;
            verdicts.entries.push_back(entry);
        }
    std::ranges::sort(verdicts.entries, {}, [](const JudgedEntry &entry) {
        return std::pair(entry.key.index, entry.key.term);
    });
}

/// For an impossible situation of two servers, looks for a third server that makes it possible.
/// Users often enter only a leader and one follower. The third server is tried with an empty log,
/// so that it can vote for anyone. It is then tried with a copy of each log, which puts that log's
/// entries on a majority.
void addThirdServer(Verdicts &verdicts, const SearchBudget &budget)
{
    const Situation &two = verdicts.situation;
    for (const Cells &log : {Cells(), two.rows.front().log, two.rows.back().log}) {
        const Situation three = withExtraServer(two, log);
        const Result<Verdicts> past = judgeReachability(three, budget);
        verdicts.ranOutOfBudget = verdicts.ranOutOfBudget || (past && past->ranOutOfBudget);
        if (past && past->reachability.isPossible == true) {
            verdicts.enablingThirdServer = three.rows.back();
            return;
        }
    }
}

} // namespace

Situation withExtraServer(Situation situation, const Cells &log)
{
    std::size_t number = situation.rows.size() + 1;
    while (situation.names().find("S" + numeral(number)))
        ++number;
    situation.rows.push_back({"S" + numeral(number), log});
    return situation;
}

const JudgedEntry *Verdicts::find(EntryKey key) const
{
    const auto found = std::ranges::find(entries, key, &JudgedEntry::key);
    return found == entries.end() ? nullptr : &*found;
}

Result<Verdicts> judgeReachability(const Situation &situation, const SearchBudget &budget)
{
    if (auto why = whyBeyondLimits(situation))
        return Error{*std::move(why), Fault::BadInput};
    if (auto flaw = findAllFlawsWithoutSearch(situation))
        return Verdicts{situation, {false}, *std::move(flaw)};
    if (const std::size_t size = LogTree(situation).size(); size > kMostTreeLogs)
        return Error{phrase("Situation", "These logs end, change their term or are committed at %1 "
                                         "different entries, and at most %2 can be judged. Use "
                                         "fewer terms.")
                         .arg(numeral(size - 1), numeral(kMostTreeLogs - 1)),
                     Fault::BadInput};
    SearchBudget own = budget;
    Verdicts verdicts{situation, searchHistoryLeadingTo(situation, own)};
    if (verdicts.isImpossible()) {
        own = budget;
        verdicts.flaw = findCauseOfImpossibility(situation, own);
    }
    verdicts.ranOutOfBudget = own.isSpent();
    if (const auto &history = verdicts.reachability.history;
        history && situation.where([](const Row &row) { return row.term.has_value(); }).empty())
        verdicts.lowerBoundOfHighestTerm = history->terms.empty() ? 0 : history->terms.back().term;
    if (verdicts.reachability.history
        && !situation.where([](const Row &row) { return row.commitIndex > 0U; }).empty()) {
        // Prefer a history in which no shortened AppendEntries gives a follower only part of the
        // leader's commitIndex. Flotilla's own leaders cannot always send such a message.
        RuleRelaxation playable;
        playable.allowsPartialCommitByAppend = false;
        if (auto history = searchHistoryLeadingTo(situation, own, playable).history)
            verdicts.reachability.history = std::move(history);
    }
    return verdicts;
}

Result<Verdicts> judge(const Situation &situation, const SearchBudget &budget)
{
    Result<Verdicts> verdicts = judgeReachability(situation, budget);
    if (verdicts && verdicts->isImpossible() && situation.rows.size() == 2)
        addThirdServer(*verdicts, budget);
    if (!verdicts || verdicts->isImpossible())
        return verdicts;
    const NodeSet up = situation.up();
    verdicts->electable = up.where([&](NodeId id) {
        return possibleVotersFor(situation, id, up).size() >= majorityOf(situation.rows.size());
    });
    judgeEntries(*verdicts, LogTree(situation), budget);
    return verdicts;
}

NodeSet possibleVotersFor(const Situation &situation, NodeId candidate, NodeSet voters)
{
    const auto end = [](const Row &row) { return LogEnd{row.termAt(row.length()), row.length()}; };
    return voters
           & situation.where([&](const Row &row) { return end(row) <= end(situation[candidate]); });
}

} // namespace flotilla::situation
