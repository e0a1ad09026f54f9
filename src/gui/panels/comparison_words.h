#pragma once

#include "session/branch_comparison.h"

#include <QStringList>

namespace flotilla {

/// The reruns of both sides of a BranchComparison. Both have the same number of runs.
struct ComparisonTrials {
    BranchTrials parent;
    BranchTrials branch;

    /// False if an action on single messages could not be repeated. The reruns then say nothing
    /// about the user's branches.
    [[nodiscard]] bool areValid() const
    {
        return parent.unrepeatable.empty() && branch.unrepeatable.empty();
    }
};

/// True if `trials` have waits of clients, and these are comparable.
[[nodiscard]] bool comparesWaits(const BranchComparison &comparison,
                                 const ComparisonTrials &trials);

/// Returns sentences that name the actions which only one side of `comparison` has.
[[nodiscard]] QStringList differenceSentences(const BranchComparison &comparison);
/// Returns the verdict on each figure, or the reason why there can be none. The list is empty while
/// there are too few runs.
[[nodiscard]] QStringList verdictSentences(const BranchComparison &comparison,
                                           const ComparisonTrials &trials);
/// Returns sentences on what limits the verdict, such as a fault that hits the leader on one side
/// only. The list is empty while there is no verdict.
[[nodiscard]] QStringList caveatSentences(const BranchComparison &comparison,
                                          const ComparisonTrials &trials);

} // namespace flotilla
