#pragma once

#include "session/snapshot.h"

#include <QString>

namespace flotilla {

/// Returns sentences that say when and why `branch` starts, and where to find the other branches.
[[nodiscard]] QString branchStartWords(const BranchFacts &branch);
/// Returns the notice text for the new current branch of `live`. It says what stays behind in the
/// parent branch and, if the run's files have no problem, that the ledger shows the new branch. If
/// nothing stays behind, returns branchStartWords().
[[nodiscard]] QString newBranchWords(const Snapshot &live);
/// Returns the sentences to show after the user has returned from the branch `child` to its
/// `parent`.
[[nodiscard]] QString returnedToParentWords(const BranchFacts &parent, const BranchFacts &child,
                                            const LeftBehind &behind);
/// Describes the result of repeating the parent branch's actions. The text says how many actions
/// were repeated, and which were skipped and why. It also reports actions whose server had a
/// different role than in the parent branch.
[[nodiscard]] QString repeatReportWords(const RepeatReport &report);
/// Describes the parts of the run that a saved file or a link does not contain, such as other
/// branches. Returns "" if nothing is missing. `folder` is the run's folder, or "" if the run is
/// not stored.
[[nodiscard]] QString unsavedPartsWords(const Snapshot &shown, const QString &folder);

} // namespace flotilla
