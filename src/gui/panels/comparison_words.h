#pragma once

#include "session/branch_comparison.h"

#include <QStringList>

namespace flotilla {

/// The results of rerunning a branch and its parent for a BranchComparison. Both are rerun the same
/// number of times.
struct ComparisonTrials {
    BranchTrials parent;
    BranchTrials branch;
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
/// Returns a text that says what the steady client does.
[[nodiscard]] QString steadyClientWords(const BranchComparison &comparison);
/// Returns sentences that say whether the branch serves the steady client better than its parent.
/// If canBeJudged() is false, returns the reason instead. Otherwise the list is empty until there
/// are enough reruns for a verdict.
[[nodiscard]] QStringList verdictSentences(const BranchComparison &comparison,
                                           const ComparisonTrials &trials);
/// Returns caveats to the verdict, for example that a fault hits the leader in only one of the two
/// branches. The list is empty while there is no verdict.
[[nodiscard]] QStringList caveatSentences(const BranchComparison &comparison,
                                          const ComparisonTrials &trials);

} // namespace flotilla
