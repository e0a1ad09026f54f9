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
    /// Indexes in Verdicts::futureLeaders of a later leader that has the entry, and of a later
    /// leader that lacks it. An index is empty if the search found no such leader.
    std::optional<std::size_t> leaderWithEntry = {};
    std::optional<std::size_t> leaderWithoutEntry = {};
};

/// All answers about a situation. For an impossible situation, `flaw` gives the reason, and the
/// answers about elections and entries are empty.
struct Verdicts {
    Situation situation;
    Reachability reachability = {};
    Reason flaw = {};
    /// For an impossible situation of two servers, a third server that would make it possible.
    /// Empty if judge() has found none.
    std::optional<Row> enablingThirdServer = {};
    /// A term that some server must have reached, according to the search. It is the last term of a
    /// history that the search has tried to end in as low a term as possible; 0 for an empty
    /// history. Set only if a history was found and no row gives a currentTerm.
    std::optional<std::uint32_t> lowerBoundOfHighestTerm = {};
    NodeSet electable = {};
    std::vector<JudgedEntry> entries = {}; ///< Sorted by index, then by term.
    std::vector<FutureLeader> futureLeaders = {};
    /// True if the search for an answer ran out of budget or was stopped, so a longer search may
    /// decide more.
    bool ranOutOfBudget = false;

    [[nodiscard]] bool isImpossible() const { return reachability.isPossible == false; }
    /// Returns the element of `entries` with this `key`, or nullptr if there is none.
    [[nodiscard]] const JudgedEntry *find(EntryKey key) const;
};

/// Decides whether `situation` is possible, who can win the next election, and the fate of each
/// entry. Each stage, such as the search of the past or of the future, gets its own copy of
/// `budget`. Returns an error if the situation has no servers, has entries of unknown term, or
/// exceeds the limits on sizes and terms.
[[nodiscard]] Result<Verdicts> judge(const Situation &situation,
                                     const SearchBudget &budget = SearchBudget());
/// Decides only whether `situation` is possible and, if it is impossible, why.
[[nodiscard]] Result<Verdicts> judgeReachability(const Situation &situation,
                                                 const SearchBudget &budget = SearchBudget());

/// Returns the situation with one more server, under a free name such as S4.
[[nodiscard]] Situation withExtraServer(Situation situation, const Cells &log = {});
/// Returns those of `voters` whose log is not more up to date than the candidate's (§5.4.1).
[[nodiscard]] NodeSet possibleVotersFor(const Situation &situation, NodeId candidate,
                                        NodeSet voters);

} // namespace flotilla::situation
