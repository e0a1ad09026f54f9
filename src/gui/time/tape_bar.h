#pragma once

#include "picture/theme.h"
#include "session/snapshot.h"

#include <QWidget>

class QAction;
class QToolButton;

namespace flotilla {

class TapeView;

/// The timeline below the cluster, with the way back to the live run and to other branches.
class TapeBar : public QWidget {
    Q_OBJECT

public:
    explicit TapeBar(QWidget *parent = nullptr);

    [[nodiscard]] TapeView &tape() const { return *m_tape; }
    /// The window's own commands, shown here as buttons.
    void setActions(QAction *stepBack, QAction *toPresent);
    void setTheme(const Theme &theme);
    void beginRun();
    void show(const Snapshot &seen);

Q_SIGNALS:
    /// Emitted when the user wants to see the list of branches.
    void branchesRequested();

private:
    void showBranches(const BranchesPtr &branches);

    TapeView *m_tape;
    QToolButton *m_back;
    QToolButton *m_present;
    QToolButton *m_branchesList; ///< where there are several branches
    BranchesPtr m_branches;
};

} // namespace flotilla
