#pragma once

#include "gui/panel.h"

class QLabel;
class QTreeView;

namespace flotilla {

class RowDelegate;
class BranchesModel;

/// The ways that a run has gone: to go on with one that was left, to name it, to forget it.
class BranchesPanel : public Panel {
    Q_OBJECT

public:
    BranchesPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;

Q_SIGNALS:
    void removeRequested(int id);

private:
    void updateCommands();
    [[nodiscard]] int markedId() const;

    BranchesModel *m_model;
    RowDelegate *m_delegate;
    QTreeView *m_tree;
    QLabel *m_hint;
    QWidget *m_whatIf; ///< the buttons of a branch that has a parent
    BranchesPtr m_branches;
};

} // namespace flotilla
