#pragma once

#include "sim/situation/verdicts.h"

#include <string>

namespace flotilla::situation {

// The verdicts as sentences in the user's language.

/// Returns the most important answers, such as "These logs can exist. Only entry 1 is safe."
[[nodiscard]] std::string headlineOf(const Verdicts &verdicts);
/// Returns the headline for logs that may have been misread.
[[nodiscard]] std::string headlineWithParsingCaveat(const std::string &headline);
/// Returns the reason that a reader needs first: the flaw, or that of the most surprising entry.
[[nodiscard]] Reason mainReasonOf(const Verdicts &verdicts);
/// Answers "Can these logs exist?".
[[nodiscard]] std::string describeWhetherLogsCanExist(const Verdicts &verdicts);
/// Answers "Who can win the next election?".
[[nodiscard]] std::string describePossibleWinners(const Verdicts &verdicts);
/// Returns who votes for a server, and who does not.
[[nodiscard]] Reason reasonOf(const Situation &situation, NodeId candidate);
/// Returns why an entry has its fate.
[[nodiscard]] Reason reasonOf(const Verdicts &verdicts, const JudgedEntry &entry);
/// Returns the answers for a drawing.
[[nodiscard]] Annotation annotationOf(const Verdicts &verdicts);
/// Returns "Entry 2 of term 3".
[[nodiscard]] std::string entryWords(EntryKey entry);

} // namespace flotilla::situation
