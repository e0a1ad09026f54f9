#include "sim/situation/answers.h"

#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

/// Returns the server in `servers` that has the most up-to-date log.
NodeId mostUpToDateServer(const Situation &situation, NodeSet servers)
{
    const std::vector<NodeId> ids = idsOf(servers);
    return *std::find_if(ids.begin(), ids.end(), [&](NodeId id) {
        return possibleVotersFor(situation, id, servers) == servers;
    });
}

/// Explains that even the most up-to-date of `servers` cannot be elected, and marks the last
/// entries of the servers that refuse their vote. The placeholders of `sentence` are that
/// candidate, its votes, the cluster size, and the refusing servers.
Reason explainNotElectable(const Situation &situation, NodeSet servers, const Phrase &sentence)
{
    const NodeId best = mostUpToDateServer(situation, servers);
    const NodeSet votes = possibleVotersFor(situation, best, situation.all());
    Reason reason{sentence.arg(situation[best].name, numeral(votes.size()),
                               numeral(situation.rows.size()),
                               namesOf(situation, situation.all() - votes))};
    (situation.all() - votes).forEach([&](NodeId id) {
        reason.cells.push_back({id, situation[id].length()});
    });
    return reason;
}

Reason whySafe(const Situation &situation, EntryKey key)
{
    const NodeSet others = situation.all() - situation.holders(key);
    if (others.empty())
        return {phrase("Situation", "Every server has it, so every later leader has it, and a "
                                    "leader never deletes its entries (§5.3)."),
                cellsHolding(situation, key)};
    return explainNotElectable(situation, others,
                               phrase("Situation",
                                      "Every later leader has it. The best log without it, on %1, "
                                      "gets only %2 of %3 votes: it stays less up to date than "
                                      "that of %4, with the entry (§5.4.1)."));
}

Reason whyDoomed(const Verdicts &verdicts, EntryKey key)
{
    const Situation &situation = verdicts.situation;
    const NodeSet holders = situation.holders(key);
    const Row &holder = situation[idsOf(holders).front()];
    for (const JudgedEntry &safe : verdicts.entries)
        if (safe.fate == EntryFate::Safe && safe.key.index <= key.index
            && holder.termAt(safe.key.index) != safe.key.term)
            return {phrase("Situation",
                           "Every later leader has entry %1 of term %2. A log with this "
                           "entry has term %3 at that index, so its server cannot be "
                           "elected (§5.4.1).")
                        .arg(numeral(safe.key.index), numeral(safe.key.term),
                             numeral(holder.termAt(safe.key.index))),
                    cellsHolding(situation, safe.key)};
    return explainNotElectable(situation, holders,
                               phrase("Situation",
                                      "No later leader has it. The best log with it, on %1, gets "
                                      "only %2 of %3 votes: it is less up to date than that of %4, "
                                      "and no leader can shorten enough logs (§5.4.1)."));
}

std::string futureLeaderWords(const Situation &situation, const FutureLeader &futureLeader,
                              bool isKept)
{
    const std::string &name = situation[futureLeader.leader].name;
    if (futureLeader.replications.empty())
        return (isKept ? phrase("Situation", "%1 has it, can be elected, and can commit it.")
                       : phrase("Situation", "%1 lacks it, can be elected, and can replace it."))
            .arg(name);
    NodeSet givers;
    NodeSet changed;
    for (const PartialReplication &replication : futureLeader.replications) {
        givers.insert(replication.leader);
        changed.insert(replication.follower);
    }
    return (isKept
                ? phrase("Situation", "If only a part of the log of %2 as leader reaches %3, then "
                                      "%1 can be elected and commit it.")
                : phrase("Situation", "If only a part of the log of %2 as leader reaches %3, then "
                                      "%1 can be elected and replace it."))
        .arg(name, namesOf(situation, givers), namesOf(situation, changed));
}

bool isOnMajority(const Situation &situation, EntryKey key)
{
    return situation.holders(key).size() >= majorityOf(situation.rows.size());
}

Reason whyOpen(const Verdicts &verdicts, const JudgedEntry &entry)
{
    const Situation &situation = verdicts.situation;
    const FutureLeader &keeper = verdicts.futureLeaders[*entry.leaderWithEntry];
    const FutureLeader &loser = verdicts.futureLeaders[*entry.leaderWithoutEntry];
    return {joinWithSpaces({isOnMajority(situation, entry.key)
                                ? phrase("Situation", "It is on a majority, but that is not enough "
                                                      "(§5.4.2, Figure 8).")
                                : phrase("Situation", "It is not on a majority (§5.3)."),
                            futureLeaderWords(situation, loser, false),
                            futureLeaderWords(situation, keeper, true)}),
            cellsHolding(situation, entry.key), only(keeper.leader) | only(loser.leader)};
}

} // namespace

std::string headlineOf(const Verdicts &verdicts)
{
    if (verdicts.enablingThirdServer)
        return phrase("Situation", "Not with two servers. With a third, these logs can exist.");
    // For one or two servers, the headline usually names the cluster size. Users often enter only
    // some of their servers, and the answer depends on how many there are.
    const std::size_t servers = verdicts.situation.rows.size();
    if (verdicts.isImpossible())
        return servers == 2 && !findTermFlaw(verdicts.situation)
                       && !findLogMatchingFlaw(verdicts.situation)
                   ? phrase("Situation", "These logs cannot exist in a cluster of two.")
                   : phrase("Situation", "These logs cannot exist.");
    if (!verdicts.reachability.isPossible)
        return phrase("Situation", "It is undecided whether these logs can exist.");
    std::string exists =
        servers == 1   ? phrase("Situation", "In a cluster of one, this log can exist.")
        : servers == 2 ? phrase("Situation", "In a cluster of two, these logs can exist.")
                       : phrase("Situation", "These logs can exist.");
    std::uint32_t safe = 0;
    bool isDecided = true;
    for (const JudgedEntry &entry : verdicts.entries) {
        safe = entry.fate == EntryFate::Safe ? entry.key.index : safe;
        isDecided = isDecided && entry.fate != EntryFate::Undecided;
    }
    if (verdicts.entries.empty() || !isDecided)
        return exists;
    if (safe == verdicts.entries.size())
        return joinWithSpaces({exists, phrase("Situation", "Every entry is safe.")});
    if (safe == 0)
        return joinWithSpaces({exists, phrase("Situation", "No entry is safe.")});
    if (safe == 1)
        return joinWithSpaces({exists, phrase("Situation", "Only entry 1 is safe.")});
    return joinWithSpaces(
        {exists, phrase("Situation", "Entries 1 to %1 are safe.").arg(numeral(safe))});
}

std::string headlineWithParsingCaveat(const std::string &headline)
{
    return phrase("Situation", "If the text is read right: %1").arg(headline);
}

Reason mainReasonOf(const Verdicts &verdicts)
{
    if (verdicts.isImpossible())
        return verdicts.flaw;
    for (const JudgedEntry &entry : verdicts.entries)
        if (entry.fate == EntryFate::Open && isOnMajority(verdicts.situation, entry.key))
            return {
                phrase("Situation", "Entry %1 of term %2 is on a majority, but %3 can still be "
                                    "elected and replace it.")
                    .arg(
                        numeral(entry.key.index), numeral(entry.key.term),
                        verdicts.situation[verdicts.futureLeaders[*entry.leaderWithoutEntry].leader]
                            .name)};
    return {describePossibleWinners(verdicts)};
}

std::string describeWhetherLogsCanExist(const Verdicts &verdicts)
{
    if (verdicts.enablingThirdServer)
        return (verdicts.enablingThirdServer->log.empty()
                    ? phrase("Situation", "Only in a larger cluster, such as with a third server "
                                          "whose log is empty.")
                    : phrase("Situation", "Only in a larger cluster, such as with a third server "
                                          "that has the log of %1.")
                          .arg(verdicts.situation
                                   .rows[verdicts.situation.rows[0].log
                                                 == verdicts.enablingThirdServer->log
                                             ? 0
                                             : 1]
                                   .name));
    if (verdicts.isImpossible())
        return joinWithSpaces({phrase("Situation", "No."), verdicts.flaw.text});
    if (!verdicts.reachability.history)
        return phrase("Situation", "Undecided: the search has used up its budget.");
    const auto &terms = verdicts.reachability.history->terms;
    const auto leaders = std::count_if(terms.begin(), terms.end(), [](const TermRecord &record) {
        return record.leader.has_value();
    });
    std::string text = leaders == 0 ? phrase("Situation", "Yes, before the first leader.")
                       : leaders == 1
                           ? phrase("Situation", "Yes, after one leader.")
                           : phrase("Situation", "Yes, after %1 leaders.").arg(numeral(leaders));
    std::uint32_t highest = 0;
    for (const Row &row : verdicts.situation.rows)
        highest = std::max(highest, row.termAt(row.length()));
    if (verdicts.lowerBoundOfHighestTerm.value_or(0) <= highest)
        return text;
    return joinWithSpaces(
        {text, phrase("Situation", "Some server has reached term %1 or a later one.")
                   .arg(numeral(*verdicts.lowerBoundOfHighestTerm))});
}

std::string describePossibleWinners(const Verdicts &verdicts)
{
    if (verdicts.electable.empty())
        return phrase("Situation", "Nobody can win the next election: too few servers are up.");
    return phrase("Situation", "%1 can win the next election.")
        .arg(namesOf(verdicts.situation, verdicts.electable));
}

Reason reasonOf(const Situation &situation, NodeId candidate)
{
    const std::string &name = situation[candidate].name;
    if (situation[candidate].isCrashed)
        return {phrase("Situation", "%1 has crashed.").arg(name), {}, only(candidate)};
    const NodeSet votes = possibleVotersFor(situation, candidate, situation.up());
    const NodeSet refusing = situation.up() - votes;
    const NodeSet down = situation.all() - situation.up();
    const std::size_t needed = majorityOf(situation.rows.size());
    std::vector<std::string> parts{
        (votes.size() >= needed
             ? phrase("Situation", "%1 can win, with %2 of %3 votes: %4.")
             : phrase("Situation", "%1 cannot win. It gets only %2 of %3 votes: %4."))
            .arg(name, numeral(votes.size()), numeral(situation.rows.size()),
                 namesOf(situation, votes))};
    if (!refusing.empty())
        parts.push_back(phrase("Situation", "Its log is less up to date than that of %1 (§5.4.1).")
                            .arg(namesOf(situation, refusing)));
    if (!down.empty())
        parts.push_back(phrase("Situation", "Crashed: %1.").arg(namesOf(situation, down)));
    Reason reason{joinWithSpaces(parts), {}, only(candidate)};
    refusing.forEach([&](NodeId id) { reason.cells.push_back({id, situation[id].length()}); });
    return reason;
}

Reason reasonOf(const Verdicts &verdicts, const JudgedEntry &entry)
{
    switch (entry.fate) {
    case EntryFate::Safe:
        return whySafe(verdicts.situation, entry.key);
    case EntryFate::Open:
        return whyOpen(verdicts, entry);
    case EntryFate::Doomed:
        return whyDoomed(verdicts, entry.key);
    case EntryFate::Undecided:
        break;
    }
    return {phrase("Situation", "Its fate is undecided: the search has used up its budget, or an "
                                "old leader's reach depends on terms that are not given.")};
}

Annotation annotationOf(const Verdicts &verdicts)
{
    const Situation &situation = verdicts.situation;
    Annotation annotation{headlineOf(verdicts), {}, {}, verdicts.flaw.cells};
    if (verdicts.isImpossible())
        return annotation;
    for (const JudgedEntry &entry : verdicts.entries)
        annotation.fates.emplace_back(entry.key, entry.fate);
    for (const NodeId id : idsOf(situation.all())) {
        std::string &ballot = annotation.electionChanceLabels.emplace_back();
        if (verdicts.electable.contains(id))
            ballot = phrase("Situation", "can win");
        else if (!situation[id].isCrashed)
            ballot = phrase("Situation", "%1 of %2 votes")
                         .arg(numeral(possibleVotersFor(situation, id, situation.up()).size()),
                              numeral(situation.rows.size()));
    }
    return annotation;
}

std::string entryWords(EntryKey entry)
{
    return phrase("Situation", "Entry %1 of term %2")
        .arg(numeral(entry.index), numeral(entry.term));
}

} // namespace flotilla::situation
