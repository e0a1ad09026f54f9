#pragma once

#include "session/snapshot.h"

#include <QString>

namespace flotilla {

/// Returns sentences that give the start time and the title of `branch`, and say where to find the
/// other branches.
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
/// were repeated, and why others were skipped. It also reports differences from the parent branch,
/// such as a server in another role. Long lists of actions are cut off.
[[nodiscard]] QString repeatReportWords(const RepeatReport &report);
/// Tells the user how many branches a saved run has, and what it leaves out: the unplayed rest of a
/// scenario, and bookmarks that no branch has reached. Returns "" if there is nothing to report.
[[nodiscard]] QString savedPartsWords(const Snapshot &shown);
/// Tells the user what a trace or a link leaves out. The text covers other branches, the
/// unplayed rest of a scenario, and bookmarks that the run has not reached. Returns "" if there is
/// nothing to report. `folder` is the run's folder, or "" if the run is not stored.
[[nodiscard]] QString unsavedPartsWords(const Snapshot &shown, const QString &folder);
/// Returns a sentence for a saved or exported run whose scenario is still playing; otherwise "".
[[nodiscard]] QString unplayedScriptWords(const Snapshot &shown);

} // namespace flotilla
