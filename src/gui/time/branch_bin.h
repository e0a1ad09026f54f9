#pragma once

#include "session/session_link.h"

#include <QObject>

namespace flotilla {

class MessageBar;

/// A recycle bin for branches: a branch with BranchFacts::isDeleted is at first only hidden, so
/// that it can be restored. The bin is emptied when the run is replaced or the window closes. It is
/// also emptied when the user acts in the past, and the run has no room for the new branch.
class BranchBin : public QObject {
    Q_OBJECT

public:
    /// The bin tells the user in `bar` when a branch is deleted or restored.
    BranchBin(SessionLink *session, MessageBar *bar);

    /// Returns `branches` without the branches in the bin and their descendants.
    [[nodiscard]] BranchesPtr without(const BranchesPtr &branches);
    /// Empties the bin, and asks the session to delete its branches permanently.
    void empty();

private:
    /// Makes room for a new branch: empties the bin if the run has the maximum number of branches.
    void emptyIfAtBranchLimit();
    void tellChanges(const Snapshot &live, const Snapshot &before);

    SessionLink *m_session;
    MessageBar *m_bar;
    bool m_isSwitching =
        false; ///< True until the first snapshot of another run or branch is shown.
    BranchesPtr m_cachedAllBranches;   ///< The last input that without() has filtered.
    BranchesPtr m_cachedShownBranches; ///< The result of without() for m_cachedAllBranches.
};

} // namespace flotilla
