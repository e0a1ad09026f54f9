#pragma once

// The rules of Figure 2 that explanations, checks and drawings need. The core and the tests'
// referees have their own, so that they check each other.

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

/// The last entry of a log. The greater one is more up to date (§5.4.1). The numbers are signed,
/// since other people's programs send -1.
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

/// Returns the size of the smallest majority of so many voters.
[[nodiscard]] constexpr std::size_t majorityOf(std::size_t voters)
{
    return voters / 2 + 1;
}
/// True if these servers are a majority of the voters; in joint consensus of the old and of the new ones (§6).
[[nodiscard]] bool isMajorityOf(const Configuration &members, NodeSet servers);
/// Returns the first set of voters of which these servers are no majority; an empty set if there is none.
[[nodiscard]] NodeSet votersWithoutMajority(const Configuration &members, NodeSet servers);

/// The count of some servers against one set of voters.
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

/// Returns one count for each set of voters that has to agree, as a server with these disabled
/// rules counts them.
[[nodiscard]] std::vector<Tally> talliesOf(const Configuration &members, NodeSet servers,
                                           RuleSet disabledRules = {});
/// Returns the count that is furthest from its majority.
[[nodiscard]] Tally tallyFurthestFromMajority(const std::vector<Tally> &tallies);

/// What decides a server's answer to a RequestVote.
struct VoteDecisionInput {
    std::int64_t term = 0;         ///< of the request
    LogEnd candidateLog;           ///< as the request gives it
    std::int64_t currentTerm = 0;  ///< of the voter, before the request
    bool hasVotedForOther = false; ///< in its currentTerm
    LogEnd voterLog;
};

/// Returns StaleTerm, AlreadyVoted, LogBehind or Granted: the first that applies (Figure 2).
[[nodiscard]] Verdict verdictOnVote(const VoteDecisionInput &vote);
/// The same for a message that is a RequestVote, and a voter's state before it.
[[nodiscard]] Verdict verdictOnVote(const Message &message, const Status &voter, const Log &log);

/// Returns the result of the consistency check of an AppendEntries (§5.3): NoSuchEntry,
/// TermMismatch, or Plain if it passes. An entry that a snapshot has replaced passes.
[[nodiscard]] Verdict verdictOnAppend(const AppendEntries &request, const Log &log);

} // namespace flotilla
