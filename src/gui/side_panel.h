#pragma once

#include "gui/panel.h"

#include <QList>
#include <QWidget>

#include <optional>

class QLabel;
class QMenu;
class QStackedWidget;
class QToolButton;

namespace flotilla {

class BranchesPanel;
class FeedPanel;
class LessonPanel;
class WhyPanel;

/// Creates the panels, and shows one of them at a time. A panel is named by the command that shows it.
class SidePanel : public QWidget {
    Q_OBJECT

public:
    /// stage: gets the focus from a panel that is hidden.
    SidePanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *stage,
              QWidget *parent);

    /// Returns the row of tabs, a sibling that stays visible while the panel is hidden.
    [[nodiscard]] QWidget *tabs() const { return m_tabs; }
    [[nodiscard]] Panel *panel(CommandId name) const;
    [[nodiscard]] LessonPanel *lessons() const { return m_lessonPanel; }
    [[nodiscard]] WhyPanel *whyPanel() const { return m_whyPanel; }
    [[nodiscard]] FeedPanel *eventsPanel() const { return m_eventsPanel; }
    [[nodiscard]] BranchesPanel *branchesPanel() const { return m_branchesPanel; }
    /// Returns the panel that the user has chosen last; empty: the side panel is hidden.
    [[nodiscard]] std::optional<CommandId> chosenPanel() const { return m_chosenPanel; }
    /// Shows the user's choice, or hides the side panel. An open lesson is never hidden.
    void choose(std::optional<CommandId> name);
    /// As choose(), but only for now.
    void showPanel(std::optional<CommandId> name);
    /// Turns to a panel that the run calls for, unless the user is typing in the current one.
    void showPanelUnlessTyping(CommandId name);

    void setTheme(const Theme &theme);
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted by choose().
    void panelChosen();

private:
    /// Where a panel is offered: by a tab of its own, in the row below "Faults", or in the menu "More".
    enum class Placement { Tab, Faults, More };
    struct PanelEntry {
        Panel *panel;
        CommandId name;
        Placement placement;
        QToolButton *button; ///< nullptr in the menu
    };
    void addPanel(Panel *panel, CommandId name, Placement placement);
    void handleRunOpened(const Snapshot &live);
    void handleLiveChanged(const Snapshot &live, const Snapshot &before);
    /// Returns the panels below "Faults" that this run has.
    [[nodiscard]] QList<CommandId> faultPanels() const;
    QToolButton *addTab(QWidget *row, CommandId name);

    Selection *m_selection;
    Commands *m_commands;
    QWidget *m_stage;
    QWidget *m_tabs;
    QWidget *m_faultSubTabs;
    QWidget *m_faultButtons;
    QLabel *m_panelTitle; ///< of a panel from the menu
    QStackedWidget *m_stack;
    QMenu *m_moreMenu;
    QToolButton *m_faultsTab = nullptr;
    QToolButton *m_moreTab = nullptr;
    LessonPanel *m_lessonPanel = nullptr;
    WhyPanel *m_whyPanel = nullptr;
    FeedPanel *m_eventsPanel = nullptr;
    BranchesPanel *m_branchesPanel = nullptr;
    QList<PanelEntry> m_panelEntries;
    std::optional<CommandId> m_chosenPanel = CommandId::ShowFeed;
    std::optional<CommandId> m_shownPanel;
    CommandId m_lastFaultPanel = CommandId::ShowNetwork; ///< the tab "Faults" returns to it
};

} // namespace flotilla
