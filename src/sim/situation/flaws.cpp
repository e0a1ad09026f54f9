#include "sim/situation/flaws.h"

#include "explain/message_words.h"
#include "model/text/phrases.h"
#include "model/text/plain_text.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

std::uint32_t lastIndexOfTerm(const Row &row, std::uint32_t term)
{
    std::uint32_t index = row.length();
    while (index > 0 && row.termAt(index) != term)
        --index;
    return index;
}

/// Returns the first index at which two logs have different entries, or one of them has no entry.
/// An empty command matches any command.
std::uint32_t firstDifference(const Row &one, const Row &other)
{
    const auto fits = [](const Cell &a, const Cell &b) {
        return a.term == b.term
               && (a.command.empty() || b.command.empty() || a.command == b.command);
    };
    const auto end =
        std::mismatch(one.log.begin(), one.log.end(), other.log.begin(), other.log.end(), fits);
    return static_cast<std::uint32_t>(end.first - one.log.begin()) + 1;
}

Reason explainTermFlaw(const Situation &situation, CellPosition spot)
{
    const Row &row = situation[spot.server];
    const std::uint32_t term = row.termAt(spot.index);
    const std::uint32_t previous = row.termAt(spot.index - 1);
    if (row.log[spot.index - 1].isHole)
        return {phrase("Situation", "%1 has no entry at index %2, but later ones. A server appends "
                                    "an entry only after the one before it, so a log has no holes "
                                    "(§5.3).")
                    .arg(row.name, numeral(spot.index)),
                {spot}};
    if (term >= previous)
        return {phrase("Situation",
                       "Entry %1 of %2 has term %3, but its currentTerm is %4. A server "
                       "adopts the leader's term before it stores an entry (§5.1).")
                    .arg(numeral(spot.index), row.name, numeral(term), numeral(*row.term)),
                {spot},
                only(spot.server)};
    return {phrase("Situation", "Entry %1 of %2 has term %3, and follows an entry of term %4. A "
                                "leader appends entries of its own term only, so terms never fall "
                                "along a log (§5.3).")
                .arg(numeral(spot.index), row.name, numeral(term), numeral(previous)),
            {{spot.server, spot.index - 1}, spot}};
}

Reason explainLogMatchingFlaw(const Situation &situation, const LogMatchingFlaw &flaw)
{
    return {phrase("Situation",
                   "%1 and %2 both have an entry of term %3. Up to those entries, both "
                   "logs are copies of that leader's log. So they have to agree up to "
                   "index %4, but they differ at index %5 (§5.3).")
                .arg(situation[flaw.one].name, situation[flaw.other].name, numeral(flaw.term),
                     numeral(flaw.mustMatchUpTo), numeral(flaw.differsAt)),
            {{flaw.one, flaw.differsAt},
             {flaw.other, flaw.differsAt},
             {flaw.one, lastIndexOfTerm(situation[flaw.one], flaw.term)},
             {flaw.other, lastIndexOfTerm(situation[flaw.other], flaw.term)}}};
}

std::optional<std::string> rowFlawOf(const Situation &situation, NodeId id)
{
    const Row &row = situation[id];
    const bool hasVoted = row.votedFor && row.votedFor != kVotedForNobody;
    if (row.commitIndex > row.length())
        return phrase("Situation", "%1 has commitIndex %2, but its log ends at index %3. A server "
                                   "commits only entries that it has (Figure 2).")
            .arg(row.name, numeral(*row.commitIndex), numeral(row.length()));
    if (row.term == 0U && (row.leads || hasVoted))
        return phrase("Situation", "%1 is in term 0, which has no election (§5.1).").arg(row.name);
    if (row.leads && row.votedFor && row.votedFor != id)
        return phrase("Situation", "%1 leads, so it has voted for itself (§5.2).").arg(row.name);
    if (!hasVoted || !row.term)
        return std::nullopt;
    const Row &candidate = situation[*row.votedFor];
    if (candidate.term && *candidate.term < *row.term)
        return phrase("Situation", "%1 has voted for %2 in term %3, but %2 has not reached that "
                                   "term (§5.2).")
            .arg(row.name, candidate.name, numeral(*row.term));
    if (candidate.term == row.term && candidate.votedFor && candidate.votedFor != row.votedFor)
        return phrase("Situation",
                      "%1 has voted for %2 in term %3. But %2 was no candidate in that "
                      "term, or it would have voted for itself (§5.2).")
            .arg(row.name, candidate.name, numeral(*row.term));
    return std::nullopt;
}

std::optional<Reason> pairFlawOf(const Situation &situation, NodeId id, NodeId otherId)
{
    const Row &row = situation[id];
    const Row &other = situation[otherId];
    const std::uint32_t differsAt = firstDifference(row, other);
    if (row.commitIndex >= differsAt && other.commitIndex >= differsAt)
        return Reason{phrase("Situation", "%1 and %2 have committed different entries at index %3. "
                                          "That violates State Machine Safety (§5.4.3).")
                          .arg(row.name, other.name, numeral(differsAt)),
                      {{id, differsAt}, {otherId, differsAt}}};
    if (!row.leads || !row.term)
        return std::nullopt;
    if (other.leads && other.term == row.term)
        return Reason{phrase("Situation", "%1 and %2 both lead term %3. Each needs a majority, and "
                                          "a server votes once per term (§5.2).")
                          .arg(row.name, other.name, numeral(*row.term)),
                      {},
                      only(id) | only(otherId)};
    const std::uint32_t last = lastIndexOfTerm(other, *row.term);
    if (last >= differsAt)
        return Reason{phrase("Situation", "%1 has entry %2 of term %3, but %4, the leader of that "
                                          "term, lacks it. A leader never deletes its entries "
                                          "(§5.3).")
                          .arg(other.name, numeral(last), numeral(*row.term), row.name),
                      {{otherId, last}},
                      only(id)};
    return std::nullopt;
}

} // namespace

std::optional<CellPosition> findTermFlaw(const Situation &situation)
{
    for (const NodeId id : idsOf(situation.all())) {
        const Row &row = situation[id];
        for (std::uint32_t index = 1; index <= row.length(); ++index)
            if (row.termAt(index) < row.termAt(index - 1)
                || (row.term && row.termAt(index) > *row.term))
                return CellPosition{id, index};
    }
    return std::nullopt;
}

std::optional<LogMatchingFlaw> findLogMatchingFlaw(const Situation &situation)
{
    const std::vector<NodeId> ids = idsOf(situation.all());
    for (const NodeId one : ids)
        for (const NodeId other : ids) {
            const Row &row = situation[one];
            const std::uint32_t differsAt = firstDifference(row, situation[other]);
            for (std::uint32_t last = differsAt; last <= row.length(); ++last) {
                const std::uint32_t term = row.termAt(last);
                if (row.termAt(last + 1) == term)
                    continue;
                const std::uint32_t mustMatchUpTo =
                    std::min(last, lastIndexOfTerm(situation[other], term));
                if (differsAt <= mustMatchUpTo)
                    return LogMatchingFlaw{one, other, term, mustMatchUpTo, differsAt};
            }
        }
    return std::nullopt;
}

std::optional<Reason> findFlawWithoutSearch(const Situation &situation)
{
    if (const auto spot = findTermFlaw(situation))
        return explainTermFlaw(situation, *spot);
    if (const auto flaw = findLogMatchingFlaw(situation))
        return explainLogMatchingFlaw(situation, *flaw);
    const std::vector<NodeId> ids = idsOf(situation.all());
    for (const NodeId id : ids) {
        if (auto text = rowFlawOf(situation, id))
            return Reason{*std::move(text), {}, only(id)};
        for (const NodeId other : ids)
            if (auto reason = other == id ? std::nullopt : pairFlawOf(situation, id, other))
                return reason;
    }
    return std::nullopt;
}

std::optional<Reason> findAllFlawsWithoutSearch(Situation situation)
{
    Reason all;
    NodeSet flawed;
    std::vector<std::string> texts;
    while (const auto flaw = findFlawWithoutSearch(situation)) {
        NodeSet rows = flaw->servers;
        for (const CellPosition &cell : flaw->cells)
            rows.insert(cell.server);
        texts.push_back(flaw->text);
        all.cells.insert(all.cells.end(), flaw->cells.begin(), flaw->cells.end());
        all.servers = all.servers | flaw->servers;
        flawed = flawed | rows;
        Row &last = situation[idsOf(rows).back()];
        last = Row{last.name}; // Clear one row, so that the next pass finds a different flaw.
    }
    if (texts.size() > 1)
        texts.insert(texts.begin(), phrase("Situation", "The rows of %1 contradict Raft's rules.")
                                        .arg(namesOf(situation, flawed)));
    all.text = joinWithSpaces(texts);
    return texts.empty() ? std::nullopt : std::optional(all);
}

std::string namesOf(const Situation &situation, NodeSet servers)
{
    return listWords(servers, situation.names());
}

std::vector<CellPosition> cellsHolding(const Situation &situation, EntryKey entry)
{
    std::vector<CellPosition> spots;
    situation.holders(entry).forEach([&](NodeId id) { spots.push_back({id, entry.index}); });
    return spots;
}

std::string joinWithSpaces(const std::vector<std::string> &parts)
{
    return joinedWords(parts, " ");
}

} // namespace flotilla::situation
