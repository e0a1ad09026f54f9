#pragma once

#include "sim/situation/budget.h"
#include "sim/situation/log_tree.h"

#include <array>
#include <map>
#include <optional>
#include <vector>

namespace flotilla::situation {

/// A value for each server.
template <typename Value>
class PerServer {
public:
    [[nodiscard]] Value &operator[](NodeId id) { return m_values[id.value]; }
    [[nodiscard]] const Value &operator[](NodeId id) const { return m_values[id.value]; }
    bool operator==(const PerServer &) const = default;

private:
    std::array<Value, kMaxServers> m_values{};
};

/// Adjusts Raft's rules for a search, mainly to find out why a situation is impossible.
struct RuleRelaxation {
    /// Maps a term that the situation mentions to the number of votes that its leader needs,
    /// instead of a majority.
    std::map<std::uint32_t, std::size_t> votesNeededInTerm = {};
    /// The number of votes that a server needs to win its final term, instead of a majority. Used
    /// for leaders whose term the situation does not give.
    std::map<NodeId, std::size_t> votesNeededByLeader = {};
    /// If true, a server that the situation does not mark as a leader may still lead at the end of
    /// the history, and so keep its commitIndex.
    bool allowsUnmarkedLeader = false;
    /// If true, a follower may learn only part of its leader's commitIndex. That happens when an
    /// AppendEntries ends below leaderCommit (Figure 2).
    bool allowsPartialCommitByAppend = true;
};

/// The conditions that the cluster must meet between two terms, so that the later terms can still
/// lead to the situation.
struct Constraints {
    PerServer<LogSet> allowedLogs; ///< For each server, the logs that it may have.
    /// For each server, a prefix that it must know to be committed.
    PerServer<LogRank> knownCommittedPrefixes;
    /// The servers whose commitIndex must not go beyond `knownCommittedPrefixes`, because no later
    /// restart resets it.
    NodeSet serversWithExactCommit;
    NodeSet serversReachingNextTerm; ///< The servers that reach the next term.
    /// The servers that start an election in the next term, and must keep their commitIndex.
    NodeSet nextTermCandidates;
    /// The servers that must have been candidates in some term up to this point. Each of them
    /// learns of a later term from a delayed reply to a request that it sent as candidate or
    /// leader.
    NodeSet mustHaveBeenCandidates;
};

/// One term of a history: what happens in it, and the constraints on the cluster before and after.
struct TermRecord {
    Constraints before;
    Constraints after;
    std::uint32_t term = 0;
    /// The servers whose final currentTerm is this term. A server is left out if the situation
    /// gives neither its currentTerm nor a fact about that term.
    NodeSet serversWithThisFinalTerm;
    std::optional<NodeId> leader;
    LogRank logAtElection = 0; ///< The leader's log when it is elected.
    LogRank finalLog = 0;      ///< The leader's log at the end of the term.
    /// The prefix that the leader must know to be committed at the end of the term, so that the
    /// servers can reach the commit indexes that the situation gives.
    LogRank committedPrefix = 0;
    NodeSet voters; ///< Just enough servers to elect the leader, including the leader itself.
    NodeSet losers; ///< The losing candidates that are needed to explain the given votes.
    /// For each server that the situation gives as having voted for nobody in this term, the
    /// candidate from which it learned of the term. Set only if the term has no leader.
    PerServer<NodeId> learnedTermFrom;
};

/// Performs one backward step of the search for a history: given the constraints after a term, it
/// lists what can have happened in that term.
class TermUndoer {
public:
    /// Keeps references to all arguments, which must outlive this object.
    TermUndoer(const Situation &situation, const LogTree &tree, const RuleRelaxation &relaxation,
               SearchBudget &budget);

    /// Returns the constraints after the last term, which come from the situation itself.
    [[nodiscard]] Constraints finalConstraints() const;
    /// True if a new cluster in term 0 meets `constraints`. It does not check the logs, so the
    /// caller must have undone all terms that have entries.
    [[nodiscard]] bool isMetByInitialState(const Constraints &constraints) const;
    /// Returns the servers that reach the next term, and whose only other constraint is their set
    /// of allowed logs. These servers can swap roles with each other in earlier terms.
    [[nodiscard]] NodeSet interchangeableServers(const Constraints &constraints) const;
    /// Returns the relevant ways in which `term` can lead to the constraints `after`; the list is
    /// incomplete if the budget runs out. `isMentioned` is true if `term` occurs in a log of the
    /// tree, or as a currentTerm in the situation. Otherwise `term` stands for any term in the gap
    /// that begins with it.
    [[nodiscard]] std::vector<TermRecord> undo(const Constraints &after, std::uint32_t term,
                                               bool isMentioned);

private:
    void chooseLeader(const TermRecord &record);
    void chooseCommit(const TermRecord &record);
    void undoReplication(TermRecord record);
    void undoVotes(const TermRecord &record, NodeSet remainingServers);
    void undoVote(const TermRecord &record, NodeId voter, NodeSet remainingServers);
    void undoNoVote(const TermRecord &record, NodeId server, NodeSet remainingServers);
    void undoElection(TermRecord record);
    void chooseVoters(const TermRecord &record, NodeSet from, std::size_t count);
    void addResult(TermRecord record);

    [[nodiscard]] bool mayVoteFor(const TermRecord &record, NodeId voter, NodeId candidate) const;
    [[nodiscard]] bool mayLead(const TermRecord &record, NodeId server) const;
    [[nodiscard]] bool areInterchangeable(const TermRecord &record, NodeId one, NodeId other) const;
    [[nodiscard]] std::size_t votesNeeded(const TermRecord &record) const;

    const Situation &m_situation;
    const LogTree &m_tree;
    const RuleRelaxation &m_relaxation;
    SearchBudget &m_budget;
    std::vector<NodeId> m_serverIds;
    NodeSet m_markedLeaders;
    NodeSet m_serversWithGivenVote;
    NodeSet
        m_serversNamedInVotes; ///< The voters and candidates of the votes that the situation gives.
    /// The servers for which the situation gives no currentTerm, but does give a fact about that
    /// term: a vote, leadership, or a commitIndex above 0 at a crash. The search must choose their
    /// final term.
    NodeSet m_serversWithUnknownLastTerm;
    /// The servers for which the situation gives neither a currentTerm nor a fact about that term.
    /// They can take part in every term.
    NodeSet m_serversFreeInEveryTerm;

    // The members below describe the term that undo() is working on.
    bool m_isTermMentioned = false;
    LogSet m_logsEndingInEarlierTerm = 0; ///< The logs that end in an earlier term, or are empty.
    LogSet m_logsEndingInThisTerm = 0;    ///< The logs that end in this term.
    std::vector<TermRecord> m_possibleTermRecords;
};

} // namespace flotilla::situation
