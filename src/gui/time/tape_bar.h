#pragma once

#include "picture/theme.h"
#include "session/session_link.h"

#include <QWidget>

class QToolButton;

namespace flotilla {

class Commands;
class TapeView;

/// The timeline below the cluster, with the way back to the live run and to other branches.
class TapeBar : public QWidget {
    Q_OBJECT

public:
    explicit TapeBar(QWidget *parent = nullptr);

    [[nodiscard]] TapeView &tape() const { return *m_tape; }
    /// Shows the run of this session from now on. The commands must outlive the bar.
    void follow(SessionLink *session, const Commands *commands);
    void setTheme(const Theme &theme);

Q_SIGNALS:
    /// Emitted when the user wants to see the list of branches.
    void branchesRequested();
    void bookmarkRequested(flotilla::Instant at);

private:
    void beginRun();
    void show(const Snapshot &seen);
    void showBranches(const BranchesPtr &branches);

    TapeView *m_tape;
    QToolButton *m_present;
    QToolButton *m_branchesList; ///< where there are several branches
    BranchesPtr m_branches;
};

} // namespace flotilla
