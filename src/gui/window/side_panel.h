#pragma once

#include "gui/panels/panel.h"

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

/// Creates the panels, and shows one of them at a time. A panel is identified by the CommandId of
/// the command that shows it.
class SidePanel : public QWidget {
    Q_OBJECT

public:
    /// `stage` receives the focus when the panel that has the focus is hidden.
    SidePanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *stage,
              QWidget *parent);

    /// Returns the row of tabs. It is a sibling of this widget, so it stays visible while the side
    /// panel is hidden.
    [[nodiscard]] QWidget *tabs() const { return m_tabs; }
    [[nodiscard]] Panel *panel(CommandId name) const;
    [[nodiscard]] LessonPanel *lessons() const { return m_lessonPanel; }
    [[nodiscard]] WhyPanel *whyPanel() const { return m_whyPanel; }
    [[nodiscard]] FeedPanel *eventsPanel() const { return m_eventsPanel; }
    [[nodiscard]] BranchesPanel *branchesPanel() const { return m_branchesPanel; }
    /// Returns the panel that was last passed to choose(), or at first the event list. Empty if the
    /// choice was to hide the side panel.
    [[nodiscard]] std::optional<CommandId> chosenPanel() const { return m_chosenPanel; }
    /// Shows the panel `name`, and remembers it as the user's choice. If this run does not offer
    /// that panel, the event list is shown instead. An empty `name` hides the side panel, or shows
    /// the lesson if one is open.
    void choose(std::optional<CommandId> name);
    /// Shows a panel or hides the side panel like choose(), but does not remember that as the
    /// user's choice.
    void showPanel(std::optional<CommandId> name);
    /// Shows a panel like showPanel(), unless an input field of the current panel has the focus.
    void showPanelUnlessTyping(CommandId name);

    /// Puts `card` above the event list.
    void setStartCard(QWidget *card);
    void setTheme(const Theme &theme);
    /// Returns a size whose height the current panel asks for on a phone, or 0 if it takes what it
    /// gets. The height ignores the panel's content, so that the stage holds still.
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted by choose().
    void panelChosen();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    /// Where the user finds a panel: in a tab of its own, in a sub-tab of "Faults", or in the
    /// "More" menu.
    enum class Placement { Tab, Faults, More };
    struct PanelEntry {
        Panel *panel;
        CommandId name;
        Placement placement;
        QToolButton *button; ///< The panel's tab; nullptr for a panel in the "More" menu.
    };
    void addPanel(Panel *panel, CommandId name, Placement placement);
    void handleRunOpened(const Snapshot &live);
    void handleLiveChanged(const Snapshot &live, const Snapshot &before);
    /// Returns the panels of the "Faults" tab that are available in this run.
    [[nodiscard]] QList<CommandId> faultPanels() const;
    QToolButton *addTab(QWidget *row, CommandId name);
    void updateFaultButtons();

    Selection *m_selection;
    Commands *m_commands;
    QWidget *m_stage;
    QWidget *m_tabs;
    QWidget *m_faultSubTabs;
    QWidget *m_faultButtons;
    /// Names the current panel if it is from the "More" menu and so has no tab.
    QLabel *m_panelTitle;
    QStackedWidget *m_stack;
    QMenu *m_moreMenu;
    QWidget *m_startCard = nullptr;
    QToolButton *m_faultsTab = nullptr;
    QToolButton *m_moreTab = nullptr;
    LessonPanel *m_lessonPanel = nullptr;
    WhyPanel *m_whyPanel = nullptr;
    FeedPanel *m_eventsPanel = nullptr;
    BranchesPanel *m_branchesPanel = nullptr;
    QList<PanelEntry> m_panelEntries;
    std::optional<CommandId> m_chosenPanel = CommandId::ShowFeed;
    std::optional<CommandId> m_shownPanel;
    /// The panel that a click on the "Faults" tab shows, if this run offers it.
    CommandId m_lastFaultPanel = CommandId::ShowNetwork;
};

} // namespace flotilla
