#pragma once

// Compares the solver of situations with the plain search, and with the runs that it writes.

#include "sim/plain_raft.h"
#include "sim/situation/answers.h"
#include "sim/situation/proofs.h"

#include <map>
#include <string>
#include <vector>

namespace flotilla::situation::referee {

/// The values that a situation gives besides logs and leaders.
struct Given {
    bool terms = false;
    bool votes = false;
    bool commits = false;
};

inline std::string keyOf(const Situation &situation)
{
    std::string text;
    for (const Row &row : situation.rows) {
        text += row.name + ':';
        for (const Cell &cell : row.log)
            text += ' ' + numeral(cell.term);
        if (row.term)
            text += " term=" + numeral(*row.term);
        if (row.votedFor)
            text += " votedFor="
                    + (row.votedFor == kVotedForNobody ? "none" : situation[*row.votedFor].name);
        if (row.commitIndex)
            text += " commit=" + numeral(*row.commitIndex);
        text += row.leads ? " leader\n" : "\n";
    }
    return text;
}

inline Situation projected(const plain_raft::Cluster &cluster, Given given)
{
    Situation situation;
    for (const plain_raft::Server &server : cluster) {
        Row &row = situation.rows.emplace_back(Row{"S" + numeral(situation.rows.size() + 1)});
        for (const char term : server.log)
            row.log.push_back({static_cast<std::uint32_t>(term)});
        row.leads = server.role == 'l';
        if (given.terms)
            row.term = static_cast<std::uint32_t>(server.term);
        if (given.votes)
            row.votedFor = server.vote == plain_raft::kNoVote
                               ? kVotedForNobody
                               : NodeId{static_cast<std::uint8_t>(server.vote)};
        if (given.commits)
            row.commitIndex = static_cast<std::uint32_t>(server.commit);
    }
    return situation;
}

/// Returns the situations that differ from one in a single value, within the bounds.
inline std::vector<Situation> neighboursOf(const Situation &situation,
                                           const plain_raft::Bounds &bounds)
{
    std::vector<Situation> all;
    for (const NodeId id : idsOf(situation.all())) {
        const Row &row = situation[id];
        const auto changed = [&]() -> Row & { return all.emplace_back(situation)[id]; };
        changed().leads = !row.leads;
        if (!row.log.empty())
            changed().log.pop_back();
        for (std::uint32_t term = 0; term <= static_cast<std::uint32_t>(bounds.terms); ++term) {
            if (row.term)
                changed().term = term;
            if (term > 0 && row.log.size() < bounds.entries)
                changed().log.push_back({term});
            if (term > 0 && !row.log.empty())
                changed().log.back().term = term;
        }
        for (std::uint32_t index = 0; row.commitIndex && index <= row.length(); ++index)
            changed().commitIndex = index;
        for (std::size_t other = 0; row.votedFor && other <= bounds.servers; ++other)
            changed().votedFor = other == bounds.servers ? kVotedForNobody : Names::serverId(other);
    }
    return all;
}

/// Returns the first value in which the end of the history differs from the situation, or "".
inline std::string differenceAfterHistory(const Verdicts &verdicts)
{
    const Demonstration run = demonstrateHistory(verdicts);
    std::string difference;
    for (const ServerView &server : run.finalServers) {
        const Row &row = verdicts.situation[server.id];
        bool isSame = server.log.count() == row.log.size();
        for (Index at{1}; server.log.has(at); at = at.next())
            isSame = isSame && server.log.termAt(at).value == row.termAt(at.value);
        if (!isSame)
            return "log";
        if (row.term && row.term != server.status.currentTerm.value)
            return "term";
        if (row.votedFor && row.votedFor != server.status.votedFor.value_or(kVotedForNobody))
            return "vote";
        if (row.leads != (server.status.role == Role::Leader))
            return "leader";
        if (row.commitIndex && row.commitIndex != server.status.commitIndex.value)
            difference = "commitIndex";
    }
    return difference;
}

/// Returns what is wrong with the fates, or with the runs that show them, or "".
inline std::string faultOfFates(const Verdicts &verdicts, char appends)
{
    const std::set<plain_raft::Terms> leaders =
        plain_raft::laterLeaders(verdicts.situation, appends);
    for (const JudgedEntry &entry : verdicts.entries) {
        const auto [index, term] = entry.key;
        std::size_t have = 0;
        for (const plain_raft::Terms &log : leaders)
            if (log.size() >= index && log[index - 1] == static_cast<char>(term))
                ++have;
        const EntryFate right = have == leaders.size() ? EntryFate::Safe
                                : have == 0            ? EntryFate::Doomed
                                                       : EntryFate::Open;
        if (entry.fate != right)
            return entryWords(entry.key) + " is not " + fateName(right);
        for (const bool isKept : {true, false}) {
            if (!(isKept ? entry.leaderWithEntry : entry.leaderWithoutEntry))
                continue;
            for (const ServerView &server :
                 demonstrateEntryFate(verdicts, entry, isKept).finalServers)
                if ((server.log.termAt({index}).value == term) != isKept
                    || server.status.commitIndex != server.log.lastIndex())
                    return "the run of " + entryWords(entry.key) + " ends otherwise";
        }
    }
    return {};
}

struct Comparison {
    std::size_t possible = 0;
    std::size_t impossible = 0;
    std::size_t played = 0;
    std::size_t otherCommitIndex = 0; ///< runs whose last page admits a difference
    std::vector<std::string> faults;
};

/// Judges each reachable situation whose rows are in one order, and its neighbours. Of these it
/// takes every stride-th, and plays the history of every playStride-th possible one.
inline Comparison compare(const std::vector<plain_raft::Cluster> &states,
                          const plain_raft::Bounds &bounds, Given given, std::size_t stride,
                          std::size_t playStride)
{
    std::map<std::string, Situation> reached;
    for (const plain_raft::Cluster &state : states) {
        const Situation situation = projected(state, given);
        reached.emplace(keyOf(situation), situation);
    }
    std::map<std::string, Situation> cases;
    std::size_t number = 0;
    for (const auto &[key, situation] : reached) {
        const bool isInOrder = std::is_sorted(
            situation.rows.begin(), situation.rows.end(), [](const Row &a, const Row &b) {
                return std::pair(a.length(), a.term) < std::pair(b.length(), b.term);
            });
        if (!isInOrder || number++ % stride != 0)
            continue;
        cases.emplace(key, situation);
        for (const Situation &neighbour : neighboursOf(situation, bounds))
            cases.emplace(keyOf(neighbour), neighbour);
    }
    Comparison result;
    for (const auto &[key, situation] : cases) {
        const Verdicts verdicts = *judge(situation);
        const bool isReached = reached.contains(key);
        std::string fault;
        if (!verdicts.reachability.history) {
            ++result.impossible;
            fault = isReached || !verdicts.isImpossible() ? "not found" : "";
        } else if (result.possible++ % playStride == 0 || !isReached) {
            // Beyond the bounds of the plain search, the run is the proof.
            ++result.played;
            fault = differenceAfterHistory(verdicts);
            if (given.commits && (fault == "commitIndex" || fault == "vote")
                && (isReached || !given.terms)) {
                ++result.otherCommitIndex;
                fault.clear();
            }
            if (fault.empty() && given.terms && !given.votes)
                fault = faultOfFates(verdicts, 1);
        }
        if (!fault.empty())
            result.faults.push_back(key + fault);
    }
    return result;
}

} // namespace flotilla::situation::referee
