#pragma once

#include "model/situation.h"
#include "sim/situation/budget.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla::situation {

/// An explanation in the user's language, with the cells and servers of the table that it refers
/// to.
struct Reason {
    std::string text;
    std::vector<CellPosition> cells = {};
    NodeSet servers = {};
};

/// Returns the first cell whose term is lower than the previous entry's, or higher than its
/// server's currentTerm. A hole counts as term 0.
[[nodiscard]] std::optional<CellPosition> findTermFlaw(const Situation &situation);

/// A violation of Log Matching. Two logs have entries of the same term, so up to those entries both
/// must be copies of the log of that term's leader. But the two logs differ in that range.
struct LogMatchingFlaw {
    NodeId one;
    NodeId other;
    std::uint32_t term = 0;
    std::uint32_t mustMatchUpTo = 0; ///< The logs would have to be equal up to this index.
    std::uint32_t differsAt = 0;     ///< The first index at which the logs differ.
};
[[nodiscard]] std::optional<LogMatchingFlaw> findLogMatchingFlaw(const Situation &situation);

/// Checks single rows and pairs of rows for simple contradictions, and returns the first that it
/// finds. If it returns nothing, the situation may still be impossible.
[[nodiscard]] std::optional<Reason> findFlawWithoutSearch(const Situation &situation);
/// Returns the contradictions that findFlawWithoutSearch() finds, combined in one Reason, or
/// nothing if there is none. After each contradiction, it clears one of the rows involved and looks
/// again.
[[nodiscard]] std::optional<Reason> findAllFlawsWithoutSearch(Situation situation);
/// Explains why `situation` is impossible. Call it after searchHistoryLeadingTo() has found that no
/// history exists. If it finds no specific cause, it returns a general sentence about elections.
[[nodiscard]] Reason findCauseOfImpossibility(const Situation &situation, SearchBudget &budget);

/// Returns the names of `servers` as a list in the user's language, such as "S1, S2 and S3".
[[nodiscard]] std::string namesOf(const Situation &situation, NodeSet servers);
/// Returns the cell of `entry` in each log that contains it.
[[nodiscard]] std::vector<CellPosition> cellsHolding(const Situation &situation, EntryKey entry);
/// Joins the non-empty `parts` with spaces.
[[nodiscard]] std::string joinWithSpaces(const std::vector<std::string> &parts);

} // namespace flotilla::situation
