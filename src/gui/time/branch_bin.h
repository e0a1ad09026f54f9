#pragma once

#include "session/session_link.h"

#include <QObject>

#include <vector>

namespace flotilla {

/// Deletes branches so that they can be restored: at first they are only hidden. They are deleted for good when the
/// run or the program ends, or when the run has no room for another branch.
class BranchBin : public QObject {
    Q_OBJECT

public:
    explicit BranchBin(SessionLink *session);

    /// With all branches that started from it.
    void moveToBin(int id);
    void restore(int id);
    /// Returns the branches without those in the bin.
    [[nodiscard]] BranchesPtr without(const BranchesPtr &branches);
    void empty();

Q_SIGNALS:
    /// Emitted when other branches are to be shown.
    void changed();

private:
    /// Another branch is about to start.
    void emptyIfAtBranchLimit();

    SessionLink *m_session;
    std::vector<int> m_binnedBranchIds;
    BranchesPtr m_cachedAllBranches;   ///< the last ones
    BranchesPtr m_cachedShownBranches; ///< of these; null: to be found out
};

} // namespace flotilla
