#pragma once

#include "gui/panels/panel.h"

class QBoxLayout;
class QLabel;
class QTreeView;

namespace flotilla {

class ComparisonView;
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

protected:
    void resizeEvent(QResizeEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void compare();
    void allowComparison();
    void showComparison(bool isShown);
    void fitIndentation();
    void arrangeFoot();
    void showCurrentBranch();
    void updateCommands();
    [[nodiscard]] QString hintText(bool isBrief) const;
    [[nodiscard]] int markedId() const;
    /// Returns the highlighted branch while the panel is visible, and otherwise the current branch.
    /// Returns nullptr if there is no run.
    [[nodiscard]] const BranchFacts *branchToCompare() const;

    QWidget *m_list;              ///< Holds the branch tree, and the hint and buttons below it.
    ComparisonView *m_comparison; ///< Shown instead of m_list while a comparison is open.
    BranchesModel *m_model;
    RowDelegate *m_delegate;
    QTreeView *m_tree;
    QLabel *m_hint;
    QWidget *m_whatIf; ///< The buttons for branches that have a parent.
    QBoxLayout *m_buttons;
    QBoxLayout *m_foot; ///< the hint and the buttons
    Commands *m_commands;
    BranchesPtr m_branches;
    bool m_isWhatIf = false;
};

} // namespace flotilla
