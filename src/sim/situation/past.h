#pragma once

#include "sim/situation/undo_term.h"

#include <optional>
#include <vector>

namespace flotilla::situation {

/// A way from empty logs to a situation.
struct History {
    LogTree tree;
    /// In ascending order. In the terms that are left out, nobody is elected.
    std::vector<TermRecord> terms;
};

/// The result of a search for a history.
struct Reachability {
    std::optional<bool> isPossible; ///< empty: the budget ran out
    std::optional<History> history = {};
};

/// Searches backwards, term by term, for the history whose highest term is lowest. The situation
/// must not have a flaw that findDirectFlaw() finds.
[[nodiscard]] Reachability searchHistoryLeadingTo(const Situation &situation, SearchBudget &budget,
                                                  const RuleRelaxation &relaxation = {});

} // namespace flotilla::situation
