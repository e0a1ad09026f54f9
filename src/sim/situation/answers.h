#pragma once

#include "sim/situation/verdicts.h"

#include <string>

namespace flotilla::situation {

// These functions turn Verdicts into sentences in the user's language.

/// Returns the most important answers, such as "These logs can exist. Only entry 1 is safe."
[[nodiscard]] std::string headlineOf(const Verdicts &verdicts);
/// Prefixes `headline` with a caveat, for logs whose text may have been parsed incorrectly.
[[nodiscard]] std::string headlineWithParsingCaveat(const std::string &headline);
/// Returns the explanation to show first. For an impossible situation, that is the reason why.
/// Otherwise it names an entry that is on a majority but can still be lost. If there is no such
/// entry, it says who can win the next election.
[[nodiscard]] Reason mainReasonOf(const Verdicts &verdicts);
/// Answers "Can these logs exist?".
[[nodiscard]] std::string describeWhetherLogsCanExist(const Verdicts &verdicts);
/// Answers "Who can win the next election?".
[[nodiscard]] std::string describePossibleWinners(const Verdicts &verdicts);
/// Explains which servers would vote for `candidate`, and which would not. For a crashed candidate,
/// it says only that it has crashed.
[[nodiscard]] Reason reasonOf(const Situation &situation, NodeId candidate);
/// Explains why `entry` is safe, open, doomed or undecided.
[[nodiscard]] Reason reasonOf(const Verdicts &verdicts, const JudgedEntry &entry);
/// Returns the answers that a drawing of the situation shows.
[[nodiscard]] Annotation annotationOf(const Verdicts &verdicts);
/// Returns a text such as "Entry 2 of term 3".
[[nodiscard]] std::string entryWords(EntryKey entry);

} // namespace flotilla::situation
