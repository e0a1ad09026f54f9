#pragma once

// The rules of Figure 2, restated for explanations, checks and drawings. The Raft core and the
// tests' checkers have separate implementations, so that each can reveal mistakes in the others.

#include "core/configuration.h"
#include "core/effects.h"
#include "core/log.h"
#include "core/message.h"
#include "core/rules.h"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla {

/// The term and index of a log's last entry. A greater LogEnd means a more up-to-date log (§5.4.1).
/// The numbers are signed, because recorded third-party programs may send -1.
struct LogEnd {
    std::int64_t term = 0;
    std::int64_t index = 0;

    auto operator<=>(const LogEnd &) const = default; // NOLINT(modernize-use-nullptr)
};

[[nodiscard]] constexpr LogEnd endOf(Term term, Index index)
{
    return {static_cast<std::int64_t>(term.value), static_cast<std::int64_t>(index.value)};
}
[[nodiscard]] inline LogEnd endOf(const Log &log)
{
    return endOf(log.lastTerm(), log.lastIndex());
}
/// Returns the end of the candidate's log.
[[nodiscard]] constexpr LogEnd endOf(const RequestVote &request)
{
    return endOf(request.lastLogTerm, request.lastLogIndex);
}

/// True if the "candidate's log is at least as up-to-date as receiver's log" (§5.4.1).
[[nodiscard]] inline bool isAtLeastAsUpToDate(const Log &candidate, const Log &receiver)
{
    return endOf(candidate) >= endOf(receiver);
}

/// Returns the smallest number of servers that is a majority of `voters` servers.
[[nodiscard]] constexpr std::size_t majorityOf(std::size_t voters)
{
    return voters / 2 + 1;
}
/// True if `servers` includes a majority of the voters in `members`. In joint consensus, it needs a
/// majority of both the old and the new voters (§6).
[[nodiscard]] bool isMajorityOf(const Configuration &members, NodeSet servers);
/// Returns the set of voters in which `servers` lacks a majority. In joint consensus, the old
/// voters are checked before the new voters. Returns an empty set if no majority is lacking.
[[nodiscard]] NodeSet votersWithoutMajority(const Configuration &members, NodeSet servers);

/// A count towards a majority: how many servers of one set of voters were counted, and how many are
/// needed.
struct Tally {
    /// In joint consensus the old and the new voters are counted separately (§6).
    enum class Set { All, Old, New };

    std::size_t countedVoters = 0;
    std::size_t totalVoters = 0;
    std::size_t needs = 0;
    Set set = Set::All;

    [[nodiscard]] std::size_t missing() const
    {
        return countedVoters < needs ? needs - countedVoters : 0;
    }
};

/// Counts `servers` against each set of voters in `members` that has to agree: one set normally,
/// two in joint consensus. `disabledRules` are the Raft rules that are switched off at the server
/// that counts. They can lower the majority, or leave out the old voters.
[[nodiscard]] std::vector<Tally> talliesOf(const Configuration &members, NodeSet servers,
                                           RuleSet disabledRules = {});
/// Returns the tally that lacks the most servers for its majority.
[[nodiscard]] Tally tallyFurthestFromMajority(const std::vector<Tally> &tallies);

/// The values that decide a server's answer to a RequestVote.
struct VoteDecisionInput {
    std::int64_t term = 0; ///< The term in the request.
    LogEnd candidateLog;   ///< The end of the candidate's log, as stated in the request.
    /// The voter's term, before or after it adopts the request's term.
    std::int64_t currentTerm = 0;
    /// True if the voter has given its vote in `currentTerm` to another server, or to itself.
    bool hasVotedForOther = false;
    LogEnd voterLog;
};

/// Decides a vote by the rules of Figure 2. Returns the first verdict that applies: StaleTerm,
/// AlreadyVoted, LogBehind or Granted.
[[nodiscard]] Verdict verdictOnVote(const VoteDecisionInput &vote);
/// Decides the vote on `message`, which must be a RequestVote, by the rules of Figure 2 alone.
/// `voter` and `log` are the receiver's state before it handles the message.
[[nodiscard]] Verdict verdictOnVote(const Message &message, const Status &voter, const Log &log);

/// Returns the result of the consistency check of an AppendEntries (§5.3): NoSuchEntry,
/// TermMismatch, or Plain if it passes. The check also passes if the log has forgotten the term of
/// the previous entry because of a snapshot.
[[nodiscard]] Verdict verdictOnAppend(const AppendEntries &request, const Log &log);

} // namespace flotilla
