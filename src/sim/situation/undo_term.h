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

/// Changes to the rules, with which a search finds the cause of an impossible situation.
struct RuleRelaxation {
    /// The votes that the leader of a term needs, where that is less than a majority.
    std::map<std::uint32_t, std::size_t> votesNeededInTerm = {};
    /// The same for the servers that lead a term which is not given.
    std::map<NodeId, std::size_t> votesNeededByLeader = {};
    /// A server that is not marked as a leader may still be one.
    bool allowsUnmarkedLeader = false;
    /// A follower may learn only a part of its leader's commitIndex, from a short AppendEntries.
    bool allowsPartialCommitByAppend = true;
};

/// The conditions on the cluster between two terms under which it can still end in the situation.
struct Constraints {
    PerServer<LogSet> allowedLogs;             ///< any of these will do
    PerServer<LogRank> knownCommittedPrefixes; ///< the server knows that this prefix is committed
    NodeSet
        serversWithExactCommit; ///< they know no more than that, since they do not restart again
    NodeSet serversReachingNextTerm; ///< these servers reach the next term
    NodeSet
        nextTermCandidates; ///< they start an election in the next term, and keep their commitIndex
    NodeSet
        mustHaveBeenCandidates; ///< they have been candidates, so a reply can tell them of a later term
};

/// The events of one term, and the demands on the terms before it.
struct TermRecord {
    Constraints before;
    Constraints after;
    std::uint32_t term = 0;
    NodeSet serversWithThisFinalTerm; ///< this is their last term
    std::optional<NodeId> leader;
    LogRank logAtElection = 0;   ///< the leader's log at its election
    LogRank finalLog = 0;        ///< the leader's log at the end of the term
    LogRank committedPrefix = 0; ///< the leader's commitIndex at the end of the term
    NodeSet voters;              ///< with the leader
    NodeSet losers;              ///< candidates that do not win
    /// For a server that ends without a vote, in a term without a leader: who told it of the term.
    PerServer<NodeId> learnedTermFrom;
};

/// Lists the ways in which one term can have led to some demands.
class TermUndoer {
public:
    /// All arguments have to outlive this.
    TermUndoer(const Situation &situation, const LogTree &tree, const RuleRelaxation &relaxation,
               SearchBudget &budget);

    /// Returns the demands that the situation itself makes.
    [[nodiscard]] Constraints finalConstraints() const;
    /// True if empty logs in term 0 satisfy demands that allow only empty logs.
    [[nodiscard]] bool isMetByInitialState(const Constraints &constraints) const;
    /// Returns the servers of which the earlier terms demand nothing but one of their logs.
    [[nodiscard]] NodeSet interchangeableServers(const Constraints &constraints) const;
    /// Returns the ways, of which some are missing if the budget is spent. isNamed: the situation
    /// mentions this term. Otherwise it stands for any term between it and the next named one.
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
    NodeSet m_serversNamedInVotes; ///< voters and candidates of the given votes
    NodeSet
        m_serversWithUnknownLastTerm; ///< their term is not given, but something that happened in it is
    NodeSet m_serversFreeInEveryTerm; ///< they can take part in every term

    // Of the term that is being undone.
    bool m_isTermMentioned = false;
    LogSet m_logsEndingInEarlierTerm = 0; ///< logs that end in an earlier term
    LogSet m_logsEndingInThisTerm = 0;    ///< logs that end in this term
    std::vector<TermRecord> m_possibleTermRecords;
};

} // namespace flotilla::situation
