#include "gui/docks.h"

#include "gui/panels/branches_panel.h"
#include "gui/panels/clients_panel.h"
#include "gui/panels/disk_panel.h"
#include "gui/panels/feed_panel.h"
#include "gui/panels/inspector_panel.h"
#include "gui/panels/lesson_panel.h"
#include "gui/panels/log_panel.h"
#include "gui/panels/network_panel.h"
#include "gui/panels/rules_panel.h"
#include "gui/panels/safety_panel.h"
#include "gui/panels/spacetime_panel.h"
#include "gui/panels/terminal_panel.h"
#include "gui/panels/timing_panel.h"
#include "gui/panels/up_next_panel.h"
#include "gui/panels/why_panel.h"

#include <QAction>
#include <QChildEvent>
#include <QDockWidget>
#include <QMainWindow>
#include <QStyle>
#include <QTabBar>

#include <algorithm>
#include <utility>

namespace flotilla {

Docks::Docks(QMainWindow *window, Selection *selection, Commands *commands)
    : QObject(window), m_window(window), m_commands(commands),
      m_branches(new BranchesPanel(selection, commands, window)),
      m_lessons(new LessonPanel(selection, commands, window))
{
    window->setCorner(Qt::BottomRightCorner, Qt::BottomDockWidgetArea);
    window->setTabPosition(Qt::AllDockWidgetAreas, QTabWidget::North);
    window->installEventFilter(this);
    using enum Place;
    using enum CommandId;
    add(new FeedPanel(selection, commands, window), "feedDock", ShowFeed, Reading);
    add(m_lessons, "lessonDock", ShowLessons, Reading);
    add(new WhyPanel(selection, commands, window), "whyDock", ShowWhy, Reading);
    add(new LogPanel(selection, commands, window), "logDock", ShowLogs, Bottom);
    add(new SpacetimePanel(selection, commands, window), "spacetimeDock", ShowSpacetime, Bottom);
    add(new DiskPanel(selection, commands, window), "ledgerDock", ShowDisk, BottomRight);
    add(new UpNextPanel(selection, commands, window), "upNextDock", ShowUpNext, Tools);
    add(new InspectorPanel(selection, commands, window), "inspectorDock", ShowInspector, Tools);
    add(new SafetyPanel(selection, commands, window), "safetyDock", ShowSafety, Tools);
    add(new RulesPanel(selection, commands, window), "rulesDock", ShowRules, Tools);
    add(new NetworkPanel(selection, commands, window), "networkDock", ShowNetwork, Tools);
    add(new TimingPanel(selection, commands, window), "timingDock", ShowTiming, Tools);
    add(new ClientsPanel(selection, commands, window), "clientsDock", ShowClients, Tools);
    add(m_branches, "branchesDock", ShowBranches, Tools);
    add(new TerminalPanel(selection, commands, window), "terminalDock", ShowTerminal, Tools);
    connect(m_lessons, &LessonPanel::pointed, this, &Docks::point);
    arrange();
    for (const Docked &docked : std::as_const(m_docked))
        docked.dock->setVisible(docked.dock == m_fronts.front());
    m_arranged = window->saveState();
    resetLayout();
}

void Docks::add(Panel *panel, const char *name, CommandId toggle, Place place)
{
    QAction *action = (*m_commands)[toggle];
    auto *dock = new QDockWidget(Commands::nameOf(action), m_window);
    dock->setObjectName(QLatin1StringView(name));
    dock->setWidget(panel);
    connect(panel, &Panel::actionRequested, this, &Docks::actionRequested);
    connect(panel, &Panel::lookRequested, this, &Docks::lookRequested);
    connect(panel, &Panel::instantRequested, this, &Docks::instantRequested);
    connect(panel, &Panel::branchRequested, this, &Docks::branchRequested);
    connect(panel, &Panel::refused, this, &Docks::refused);
    connectToggle(dock, action);
    const Docked docked{dock, panel, place, action};
    connect(dock, &QDockWidget::visibilityChanged, this, [this, docked](bool visible) {
        docked.panel->setEnabled(visible); // Tab would go through what stands behind another panel
        if (visible && !docked.panel->gathers())
            feed(docked);
    });
    m_docked.append(docked);
}

/// The window makes the bars of its tabs itself, and gives them no name.
bool Docks::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ChildPolished) {
        if (auto *bar = qobject_cast<QTabBar *>(static_cast<QChildEvent *>(event)->child())) {
            bar->setAccessibleName(tr("Panels in the same place"));
            bar->setElideMode(Qt::ElideNone); // whole names, and arrows where there is no room
            bar->setUsesScrollButtons(true);
            bar->setExpanding(false);
        }
    }
    return QObject::eventFilter(watched, event);
}

void Docks::setTheme(const Theme &theme)
{
    for (const Docked &docked : m_docked)
        docked.panel->setTheme(theme);
}

void Docks::beginRun()
{
    m_favoured.clear();
    m_snapshot = {};
    for (const Docked &docked : m_docked)
        docked.panel->beginRun();
}

void Docks::showSnapshot(const Snapshot &snapshot, bool toBeRead)
{
    for (const Docked &docked : m_docked) {
        if (docked.panel->gathers() || (toBeRead && docked.panel->isVisible()))
            docked.panel->showSnapshot(snapshot);
    }
    m_snapshot = snapshot;
    m_snapshot.feed.clear();
}

void Docks::feed(const Docked &docked)
{
    if (m_snapshot.view)
        docked.panel->showSnapshot(m_snapshot);
}

/// Each panel in its place, the first of each in front.
void Docks::arrange()
{
    const auto front = [this](Place place) -> QDockWidget *& {
        return m_fronts[static_cast<std::size_t>(place)];
    };
    const auto bring = [this](const Docked &docked) {
        const bool isBeside = docked.place == Place::Reading || docked.place == Place::Tools;
        m_window->addDockWidget(isBeside ? Qt::RightDockWidgetArea : Qt::BottomDockWidgetArea,
                                docked.dock);
    };
    for (const Docked &docked : std::as_const(m_docked)) {
        if (front(docked.place))
            continue;
        bring(docked);
        front(docked.place) = docked.dock;
    }
    // What is split must not have tabs yet; and all beside each other would make the window grow.
    m_window->splitDockWidget(front(Place::Reading), front(Place::Tools), Qt::Vertical);
    m_window->splitDockWidget(front(Place::Bottom), front(Place::BottomRight), Qt::Horizontal);
    for (const Docked &docked : std::as_const(m_docked)) {
        if (docked.dock == front(docked.place))
            continue;
        bring(docked);
        m_window->tabifyDockWidget(front(docked.place), docked.dock);
    }
    for (QDockWidget *dock : m_fronts)
        dock->raise();
}

/// Gives the panels at the right their usual width.
void Docks::widenReading()
{
    const int em = m_window->fontInfo().pixelSize();
    m_window->resizeDocks({m_fronts.front()},
                          {std::clamp(m_window->width() * 22 / 100, em * 21, em * 28)},
                          Qt::Horizontal);
}

void Docks::resetLayout()
{
    m_folded.clear();
    m_window->restoreState(m_arranged);
    if (isNarrow()) {
        m_wide.clear();
        return setNarrow(true);
    }
    widenReading();
    const bool crampedBeside = std::exchange(m_crampedBeside, false);
    setCramped(crampedBeside, std::exchange(m_crampedBelow, false));
}

/// A panel behind another one counts as closed: its command brings it to the front.
void Docks::connectToggle(QDockWidget *dock, QAction *toggle)
{
    connect(dock, &QDockWidget::visibilityChanged, toggle, &QAction::setChecked);
    connect(toggle, &QAction::triggered, this, [this, dock](bool opens) {
        if (opens)
            raise(dock->objectName());
        else
            dock->close();
    });
}

void Docks::raise(const QString &name)
{
    for (const Docked &docked : m_docked) {
        if (docked.dock->objectName() != name)
            continue;
        docked.dock->show();
        docked.dock->raise();
        m_folded.removeAll(docked.dock);
    }
}

void Docks::closeUnavailable()
{
    for (const Docked &docked : std::as_const(m_docked)) {
        if (docked.toggle->isVisible()) {
            if (m_unavailable.removeOne(docked.dock))
                docked.dock->show();
        } else if (m_folded.removeOne(docked.dock) || !docked.dock->isHidden()) {
            m_unavailable.append(docked.dock);
            docked.dock->hide();
        }
    }
}

void Docks::favour(const QString &name)
{
    m_favoured = name;
    raise(name);
    if (isNarrow())
        m_window->resizeDocks({m_window->findChild<QDockWidget *>(name)},
                              {m_window->height() * 45 / 100}, Qt::Vertical);
    else
        share(name, Qt::Vertical, partOfText());
}

/// A panel that the lesson speaks of gets more room.
double Docks::partOfText() const
{
    return m_pointsAtTool ? 0.58 : 0.67;
}

void Docks::share(const QString &name, Qt::Orientation with, double part)
{
    auto *dock = m_window->findChild<QDockWidget *>(name);
    const QList<QDockWidget *> behind = m_window->tabifiedDockWidgets(dock);
    for (const Docked &docked : std::as_const(m_docked)) {
        QDockWidget *other = docked.dock;
        const bool isBeside = other != dock && !behind.contains(other) && !other->isFloating()
                              && m_window->dockWidgetArea(other) == m_window->dockWidgetArea(dock)
                              && !other->visibleRegion().isEmpty();
        if (!isBeside)
            continue;
        const int both = with == Qt::Vertical ? dock->height() + other->height()
                                              : dock->width() + other->width();
        const int first = static_cast<int>(both * part);
        return m_window->resizeDocks({dock, other}, {first, both - first}, with);
    }
}

void Docks::point(const QStringList &names)
{
    bool isTool = false;
    for (const Docked &docked : m_docked) {
        const bool isMeant = names.contains(docked.dock->objectName());
        if (isMeant && !isNarrow()) // else it would cover the text
            raise(docked.dock->objectName());
        isTool = isTool || (isMeant && docked.place == Place::Tools);
        if (docked.dock->property("pointed").toBool() == isMeant)
            continue;
        docked.dock->setProperty("pointed", isMeant); // the style sheet shows it
        docked.dock->style()->unpolish(docked.dock);
        docked.dock->style()->polish(docked.dock);
        docked.dock->update();
    }
    if (std::exchange(m_pointsAtTool, isTool) != isTool)
        share(QStringLiteral("lessonDock"), Qt::Vertical, partOfText());
    const QString logs = QStringLiteral("logDock");
    if (names.contains(logs)) // whole logs are to be seen, where nothing else is
        share(logs, Qt::Horizontal, names.size() == 1 ? 0.8 : 0.6);
}

void Docks::setCramped(bool beside, bool below)
{
    if (std::exchange(m_crampedBeside, beside) != beside)
        fold(Qt::LeftDockWidgetArea | Qt::RightDockWidgetArea, beside);
    if (std::exchange(m_crampedBelow, below) != below)
        fold(Qt::TopDockWidgetArea | Qt::BottomDockWidgetArea, below);
}

void Docks::setNarrow(bool isNarrow)
{
    if (isNarrow == this->isNarrow())
        return;
    setCramped(false, false);
    for (const Docked &docked : std::as_const(m_docked))
        docked.panel->setMinimumWidth(isNarrow ? kPhoneWidth : 0);
    if (!isNarrow) {
        m_window->restoreState(std::exchange(m_wide, {}));
        widenReading(); // they had been squeezed by then
        return;
    }
    m_wide = m_window->saveState();
    QDockWidget *first = m_docked.front().dock;
    for (const Docked &docked : std::as_const(m_docked)) {
        docked.dock->setFloating(false);
        m_window->addDockWidget(Qt::BottomDockWidgetArea, docked.dock);
        if (docked.dock != first)
            m_window->tabifyDockWidget(first, docked.dock);
        docked.dock->setVisible(docked.dock->objectName() == m_favoured);
    }
}

QStringList Docks::places() const
{
    QStringList places;
    for (const Docked &docked : m_docked)
        if (!docked.dock->isHidden() || m_folded.contains(docked.dock))
            places << QStringLiteral("%1 %2 %3")
                          .arg(docked.dock->objectName())
                          .arg(m_window->dockWidgetArea(docked.dock))
                          .arg(docked.dock->isFloating());
    return places;
}

QStringList Docks::folded() const
{
    QStringList names;
    for (const QDockWidget *dock : m_folded)
        names << dock->objectName();
    return names;
}

void Docks::unfold(const QStringList &names)
{
    for (const Docked &docked : std::as_const(m_docked))
        if (names.contains(docked.dock->objectName()))
            docked.dock->show();
}

/// Puts away what stands there, or brings back what was put away.
void Docks::fold(Qt::DockWidgetAreas areas, bool away)
{
    for (const Docked &docked : std::as_const(m_docked)) {
        QDockWidget *dock = docked.dock;
        if (!areas.testFlag(m_window->dockWidgetArea(dock)) || dock->isFloating())
            continue;
        if (away && !dock->isHidden() && dock->objectName() != m_favoured) {
            dock->hide();
            m_folded.append(dock);
        } else if (!away && m_folded.removeAll(dock) > 0) {
            dock->show();
        }
    }
    for (QDockWidget *dock : m_fronts)
        if (!away && areas.testFlag(m_window->dockWidgetArea(dock)))
            dock->raise();
}

} // namespace flotilla
