#pragma once

#include "session/snapshot.h"

#include <QString>

namespace flotilla {

/// Says where and why a branch starts, and where the others are.
[[nodiscard]] QString branchStartWords(const BranchFacts &branch);
/// Returns the sentences about a new branch: what stays in its parent, and what the ledger shows.
[[nodiscard]] QString newBranchWords(const Snapshot &live);
/// Returns the sentences after the way back from a branch to its parent.
[[nodiscard]] QString returnedToParentWords(const BranchFacts &parent, const BranchFacts &child,
                                            const LeftBehind &behind);
/// Returns what was repeated, what was skipped and why, and where a role differs.
[[nodiscard]] QString repeatReportWords(const RepeatReport &report);
/// Returns what a saved file or a link lacks of the run, and where that is; "" if it lacks nothing.
/// folder: of the run; "" if it is not stored.
[[nodiscard]] QString unsavedPartsWords(const Snapshot &shown, const QString &folder);

} // namespace flotilla
