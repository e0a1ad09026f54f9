#pragma once

#include "session/branch_comparison.h"

#include <QStringList>

namespace flotilla {

/// The results of rerunning a branch and its parent with one timeout of the steady client. Both are
/// rerun the same number of times.
struct PairedTrials {
    BranchTrials parent;
    BranchTrials branch;
};

/// The results of a BranchComparison with the timeout of the user's clients.
struct ComparisonTrials : PairedTrials {
    /// The same reruns with the short timeout. Has no runs unless
    /// BranchComparison::sharesLongTimeout() is true.
    PairedTrials withShortTimeout;
};

/// False if the reruns cannot judge the branch, so that there is no point in playing more of them.
/// For example, a branch may have an action on specific messages that the reruns cannot repeat.
[[nodiscard]] bool canBeJudged(const BranchComparison &comparison, const ComparisonTrials &trials);

/// Returns sentences that list the actions which only the branch or only its parent has. Commands
/// are left out. Without any difference, a single sentence says so.
[[nodiscard]] QStringList differenceSentences(const BranchComparison &comparison);
/// Returns a line that names the commands which only one of the user's own two runs has committed,
/// or "" if there are none.
[[nodiscard]] QString committedCommandsWords(const BranchComparison &comparison);
/// Returns a text that says what the steady client does, and how that can change the runs.
[[nodiscard]] QString steadyClientWords();
/// Returns sentences that say whether the branch serves the steady client better than its parent.
/// A figure gets a second verdict if the short timeout leads to a different one. If canBeJudged()
/// is false, returns the reason instead. Otherwise the list is empty until there are enough reruns.
[[nodiscard]] QStringList verdictSentences(const BranchComparison &comparison,
                                           const ComparisonTrials &trials);
/// Returns caveats to the verdict, for example that a fault hits the leader in only one of the two
/// branches. The list is empty while there is no verdict.
[[nodiscard]] QStringList caveatSentences(const BranchComparison &comparison,
                                          const ComparisonTrials &trials);

} // namespace flotilla
