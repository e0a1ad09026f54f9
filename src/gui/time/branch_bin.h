#pragma once

#include "session/session_link.h"

#include <QObject>

#include <vector>

namespace flotilla {

/// A recycle bin for branches: a deleted branch is at first only hidden, so that it can be
/// restored. The bin is emptied when the run is replaced or the window closes. It is also emptied
/// when the user acts in the past, and the run has no room for the new branch.
class BranchBin : public QObject {
    Q_OBJECT

public:
    explicit BranchBin(SessionLink *session);

    /// Hides the branch `id` and all branches that descend from it.
    void moveToBin(int id);
    void restore(int id);
    /// Returns `branches` without the branches in the bin and their descendants.
    [[nodiscard]] BranchesPtr without(const BranchesPtr &branches);
    /// Empties the bin, and asks the session to delete its branches permanently.
    void empty();

Q_SIGNALS:
    /// Emitted when a branch is moved to the bin or restored.
    void changed();

private:
    /// Makes room for a new branch: empties the bin if the run has the maximum number of branches.
    void emptyIfAtBranchLimit();

    SessionLink *m_session;
    std::vector<int> m_binnedBranchIds;
    BranchesPtr m_cachedAllBranches; ///< The last input that without() filtered; reset by empty().
    /// The cached result of without() for m_cachedAllBranches; null if it must be computed again.
    BranchesPtr m_cachedShownBranches;
};

} // namespace flotilla
