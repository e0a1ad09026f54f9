#pragma once

#include "sim/situation/undo_term.h"

#include <optional>
#include <vector>

namespace flotilla::situation {

/// A sequence of terms that leads from empty logs to a situation.
struct History {
    LogTree tree;
    /// The terms in ascending order. No leader is elected in a term that is left out.
    std::vector<TermRecord> terms;
};

/// Whether Raft can reach a situation and, if so, a history that reaches it.
struct Reachability {
    /// Empty if the search ran out of budget or was stopped, or if the LogTree became too large.
    /// The search does not try every history before it answers false; see "What is tested, but not
    /// proved" in README.md.
    std::optional<bool> isPossible;
    std::optional<History> history = {};
};

/// Searches backwards, term by term, for a history that leads to `situation`. It prefers a history
/// whose last term is as low as possible. Call it only if findFlawWithoutSearch() finds no flaw in
/// the situation.
[[nodiscard]] Reachability searchHistoryLeadingTo(const Situation &situation, SearchBudget &budget,
                                                  const RuleRelaxation &relaxation = {});

} // namespace flotilla::situation
