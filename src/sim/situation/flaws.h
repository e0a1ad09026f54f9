#pragma once

#include "model/situation.h"
#include "sim/situation/budget.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla::situation {

/// The reason for an answer, in the user's language, and the parts of the table that it is about.
struct Reason {
    std::string text;
    std::vector<CellPosition> cells = {};
    NodeSet servers = {};
};

/// Returns the first hole, or entry whose term is below the one before it, or above its server's term.
[[nodiscard]] std::optional<CellPosition> findTermFlaw(const Situation &situation);

/// Two logs with entries of one term that cannot both begin like the log of that term's leader.
struct LogMatchingFlaw {
    NodeId one;
    NodeId other;
    std::uint32_t term = 0;
    std::uint32_t mustMatchUpTo = 0; ///< the logs would have to be equal up to this index
    std::uint32_t differsAt = 0;     ///< the first index at which they are not
};
[[nodiscard]] std::optional<LogMatchingFlaw> findLogMatchingFlaw(const Situation &situation);

/// Returns why a situation is impossible, if one or two of its rows show that.
[[nodiscard]] std::optional<Reason> findFlawWithoutSearch(const Situation &situation);
/// Returns such a reason for every row that has one.
[[nodiscard]] std::optional<Reason> findAllFlawsWithoutSearch(Situation situation);
/// Returns why a situation is impossible for which searchPast() has found no history.
[[nodiscard]] Reason findCauseOfImpossibility(const Situation &situation, SearchBudget &budget);

/// Returns "S1, S2 and S3" in the user's language.
[[nodiscard]] std::string namesOf(const Situation &situation, NodeSet servers);
/// Returns the cells that hold an entry.
[[nodiscard]] std::vector<CellPosition> cellsHolding(const Situation &situation, EntryKey entry);
/// Returns the sentences with a space between them; empty ones are left out.
[[nodiscard]] std::string joinWithSpaces(const std::vector<std::string> &parts);

} // namespace flotilla::situation
