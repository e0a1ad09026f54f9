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
    [[nodiscard]] LessonPanel *lessons() const { return m_lessons; }
    [[nodiscard]] WhyPanel *why() const { return m_why; }
    [[nodiscard]] FeedPanel *events() const { return m_events; }
    [[nodiscard]] BranchesPanel *branches() const { return m_branches; }
    /// Returns the panel that the user has chosen last; empty: the side panel is hidden.
    [[nodiscard]] std::optional<CommandId> chosen() const { return m_chosen; }
    /// Shows the user's choice, or hides the side panel. An open lesson is never hidden.
    void choose(std::optional<CommandId> name);
    /// As choose(), but only for now.
    void turnTo(std::optional<CommandId> name);
    /// Turns to a panel that the run calls for, unless the user is typing in the current one.
    void bringUp(CommandId name);

    void setTheme(const Theme &theme);
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted by choose().
    void choiceMade();

private:
    /// Where a panel is offered: by a tab of its own, in the row below "Faults", or in the menu "More".
    enum class Offer { Tab, Faults, More };
    struct Page {
        Panel *panel;
        CommandId name;
        Offer offer;
        QToolButton *button; ///< nullptr in the menu
    };
    void add(Panel *panel, CommandId name, Offer offer);
    void showSwitched(const Snapshot &live);
    void showLive(const Snapshot &live, const Snapshot &before);
    /// Returns the panels below "Faults" that this run has.
    [[nodiscard]] QList<CommandId> faultPanels() const;
    QToolButton *addTab(QWidget *row, CommandId name);

    Selection *m_selection;
    Commands *m_commands;
    QWidget *m_stage;
    QWidget *m_tabs;
    QWidget *m_faultTabs;
    QWidget *m_faultButtons;
    QLabel *m_title; ///< of a panel from the menu
    QStackedWidget *m_stack;
    QMenu *m_menu;
    QToolButton *m_faults = nullptr;
    QToolButton *m_more = nullptr;
    LessonPanel *m_lessons = nullptr;
    WhyPanel *m_why = nullptr;
    FeedPanel *m_events = nullptr;
    BranchesPanel *m_branches = nullptr;
    QList<Page> m_pages;
    std::optional<CommandId> m_chosen = CommandId::ShowFeed;
    std::optional<CommandId> m_shown;
    CommandId m_lastFault = CommandId::ShowNetwork; ///< the tab "Faults" returns to it
};

} // namespace flotilla
