#pragma once

#include "session/branch_comparison.h"

#include <QStringList>

namespace flotilla {

/// The results of rerunning a branch and its parent for a BranchComparison. Both are rerun the same
/// number of times.
struct ComparisonTrials {
    BranchTrials parent;
    BranchTrials branch;

    /// False if either branch has an action on specific messages that the reruns could not repeat.
    /// The results then do not represent the user's branches.
    [[nodiscard]] bool areValid() const
    {
        return parent.unrepeatable.empty() && branch.unrepeatable.empty();
    }
};

/// True if the clients' waiting times can be compared: both branches send the same commands, and a
/// client had to wait in at least one rerun of `trials`.
[[nodiscard]] bool comparesWaits(const BranchComparison &comparison,
                                 const ComparisonTrials &trials);

/// Returns sentences that list the actions which only the branch or only its parent has, and that
/// say whether their client commands differ. Without any difference, a single sentence says so.
[[nodiscard]] QStringList differenceSentences(const BranchComparison &comparison);
/// Returns sentences that say whether the branch does better than its parent, for example in time
/// without a leader. If `trials` are invalid, returns the reason instead. Otherwise the list is
/// empty until there are enough reruns for a verdict.
[[nodiscard]] QStringList verdictSentences(const BranchComparison &comparison,
                                           const ComparisonTrials &trials);
/// Returns caveats to the verdict, for example that a fault hits the leader in only one of the two
/// branches. The list is empty while there is no verdict.
[[nodiscard]] QStringList caveatSentences(const BranchComparison &comparison,
                                          const ComparisonTrials &trials);

} // namespace flotilla
