#pragma once

#include "session/snapshot.h"

#include <QString>

namespace flotilla {

/// Returns sentences that say when and why `branch` starts, and where to find the other branches.
[[nodiscard]] QString branchStartWords(const BranchFacts &branch);
/// Returns the sentences about a new branch: what stays behind in its parent, and which branch the
/// ledger shows.
[[nodiscard]] QString newBranchWords(const Snapshot &live);
/// Returns the sentences to show after the user has returned from the branch `child` to its
/// `parent`.
[[nodiscard]] QString returnedToParentWords(const BranchFacts &parent, const BranchFacts &child,
                                            const LeftBehind &behind);
/// Describes the result of repeating the parent branch's actions: which actions were repeated,
/// which were skipped and why, and where a server had a different role.
[[nodiscard]] QString repeatReportWords(const RepeatReport &report);
/// Describes the parts of the run that a saved file or a link does not contain, and where they are
/// kept. Returns "" if nothing is missing. `folder` is the run's folder, or "" if the run is not
/// stored.
[[nodiscard]] QString unsavedPartsWords(const Snapshot &shown, const QString &folder);

} // namespace flotilla
