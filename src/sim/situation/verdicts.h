#pragma once

#include "core/result.h"
#include "sim/situation/flaws.h"
#include "sim/situation/future.h"
#include "sim/situation/past.h"

#include <optional>
#include <vector>

namespace flotilla::situation {

inline constexpr std::uint32_t kMostJudgedLogEntries = 200;
inline constexpr std::uint32_t kHighestJudgedTerm = 500;

struct JudgedEntry {
    EntryKey key;
    EntryFate fate = EntryFate::Undecided;
    /// Places in Verdicts::successions: a later leader that has the entry, and one that lacks it.
    std::optional<std::size_t> leaderWithEntry = {};
    std::optional<std::size_t> leaderWithoutEntry = {};
};

/// All answers about a situation. An impossible one has only a flaw.
struct Verdicts {
    Situation situation;
    Reachability reachability = {};
    Reason flaw = {};
    /// For two impossible logs: a third server with which they are possible.
    std::optional<Row> enablingThirdServer = {};
    /// If no term is given: the lowest value that the highest currentTerm can have.
    std::optional<std::uint32_t> lowerBoundOfHighestTerm = {};
    NodeSet electable = {};
    std::vector<JudgedEntry> entries = {}; ///< by index, then by term
    std::vector<FutureLeader> futureLeaders = {};
    bool ranOutOfBudget = false; ///< a search has used up its budget, so more budget may say more

    [[nodiscard]] bool isImpossible() const { return reachability.isPossible == false; }
    /// Returns nullptr if the entry has no verdict.
    [[nodiscard]] const JudgedEntry *find(EntryKey key) const;
};

/// Answers all questions. Each of its searches gets a copy of the budget. Refused: a situation
/// without servers, with unknown terms, or beyond the limits.
[[nodiscard]] Result<Verdicts> judge(const Situation &situation,
                                     const SearchBudget &budget = SearchBudget());
/// Answers only whether the situation is possible, and why not.
[[nodiscard]] Result<Verdicts> judgeReachability(const Situation &situation,
                                                 const SearchBudget &budget = SearchBudget());

/// Returns the situation with one more server, under a free name such as S4.
[[nodiscard]] Situation withExtraServer(Situation situation, const Cells &log = {});
/// Returns those of the voters whose log is not more up to date than the candidate's (§5.4.1).
[[nodiscard]] NodeSet possibleVotersFor(const Situation &situation, NodeId candidate,
                                        NodeSet voters);

} // namespace flotilla::situation
