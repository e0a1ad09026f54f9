#include "gui/side_panel.h"

#include "gui/keys/key_router.h"
#include "gui/panels/branches_panel.h"
#include "gui/panels/disk_panel.h"
#include "gui/panels/feed_panel.h"
#include "gui/panels/lesson_panel.h"
#include "gui/panels/network_panel.h"
#include "gui/panels/output_panel.h"
#include "gui/panels/rules_panel.h"
#include "gui/panels/terminal_panel.h"
#include "gui/panels/timing_panel.h"
#include "gui/panels/why_panel.h"
#include "gui/widgets/set_up.h"

#include <QLabel>
#include <QMenu>
#include <QStackedWidget>
#include <QToolButton>

#include <utility>

namespace flotilla {

namespace {

QWidget *rowOfTabs(const char *name, QWidget *parent)
{
    auto *row = new QWidget(parent);
    row->setObjectName(QLatin1StringView(name));
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(8, 0, 8, 0);
    layout->setSpacing(0);
    return row;
}

QToolButton *tabIn(QWidget *row, const QString &text)
{
    auto *tab = new QToolButton(row);
    tab->setText(text);
    tab->setAccessibleName(text);
    tab->setCheckable(true);
    tab->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    row->layout()->addWidget(tab);
    return tab;
}

/// Returns a row of buttons for the faults that are no setting of a panel.
QWidget *rowOfFaults(const Commands &commands, QWidget *parent)
{
    QWidget *row = rowOfTabs("faultButtons", parent);
    row->layout()->setContentsMargins(8, 0, 8, 4);
    row->layout()->setSpacing(6);
    for (const CommandId name : {CommandId::CrashLeader, CommandId::Partition}) {
        QToolButton *button = commandButton(commands[name], row);
        button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
        row->layout()->addWidget(button);
    }
    return row;
}

} // namespace

SidePanel::SidePanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *stage,
                     QWidget *parent)
    : QWidget(parent), m_selection(selection), m_commands(commands), m_stage(stage),
      m_tabs(rowOfTabs("sideTabs", parent)), m_faultTabs(rowOfTabs("faultTabs", this)),
      m_faultButtons(rowOfFaults(*commands, this)), m_title(new QLabel(this)),
      m_stack(new QStackedWidget(this)), m_menu(new QMenu(this))
{
    setObjectName(QStringLiteral("sidePanel"));
    m_title->setObjectName(QStringLiteral("panelTitle"));
    auto *column = columnIn(this, {0, 8, 0, 0}, 2);
    column->addWidget(m_faultButtons);
    column->addWidget(m_faultTabs);
    column->addWidget(m_title);
    column->addWidget(m_stack, 1);
    using enum CommandId;
    m_lessons = new LessonPanel(link, selection, commands, this);
    add(m_lessons, ShowLessons, Offer::Tab);
    m_events = new FeedPanel(link, selection, commands, this);
    add(m_events, ShowFeed, Offer::Tab);
    connect(link, &SessionLink::frameChanged, this, [this](const Snapshot &shown) {
        m_events->setHidesOutcome(shown.isLesson() && !m_lessons->openQuestion().isEmpty());
    });
    add(new OutputPanel(link, selection, commands, this), ShowOutput, Offer::Tab);
    m_why = new WhyPanel(link, selection, commands, this);
    add(m_why, ShowWhy, Offer::Tab);
    m_faults = tabIn(m_tabs, tr("Faults"));
    m_faults->setObjectName(QStringLiteral("faultsTab"));
    m_faults->setToolTip(
        tr("Crash the leader, partition or slow the network, change the timing, or break a rule"));
    connect(m_faults, &QToolButton::clicked, this, [this] {
        const QList<CommandId> some = faultPanels();
        choose(some.contains(m_lastFault) ? m_lastFault : some.front());
    });
    m_more = tabIn(m_tabs, tr("More"));
    add(new NetworkPanel(link, selection, commands, this), ShowNetwork, Offer::Faults);
    add(new TimingPanel(link, selection, commands, this), ShowTiming, Offer::Faults);
    add(new RulesPanel(link, selection, commands, this), ShowRules, Offer::Faults);
    add(new DiskPanel(link, selection, commands, this), ShowDisk, Offer::More);
    m_branches = new BranchesPanel(link, selection, commands, this);
    add(m_branches, ShowBranches, Offer::More);
    add(new TerminalPanel(link, selection, commands, this), ShowTerminal, Offer::More);
    m_menu->setObjectName(QStringLiteral("menuMore"));
    m_menu->setToolTipsVisible(true);
    m_menu->addSeparator();
    m_menu->addAction((*commands)[HidePanel]);
    m_more->setObjectName(QStringLiteral("moreTab"));
    m_more->setMenu(m_menu);
    m_more->setPopupMode(QToolButton::InstantPopup);
    commands->when(HidePanel, this,
                   [this](bool hides) { choose(hides ? std::nullopt : std::optional(ShowFeed)); });
    connect(lessons(), &LessonPanel::panelRequested, this, &SidePanel::choose);
    commands->when(CommandId::Why, this, [selection] { selection->ask(); });
    connect(selection, &Selection::asked, this, [this] { turnTo(ShowWhy); });
    connect(link, &SessionLink::luckRequested, this, [this] { turnTo(ShowWhy); });
    commands->when(Inspect, this, [this] { turnTo(ShowWhy); });
    commands->when(FindEvent, this, [this] {
        choose(ShowFeed);
        m_events->beginFinding();
    });
    commands->when(EditLink, this, [this] { turnTo(ShowNetwork); });
    connect(link, &SessionLink::liveChanged, this, &SidePanel::showLive);
    connect(link, &SessionLink::switched, this, [this](const Snapshot &live, bool isOtherRun) {
        if (isOtherRun && live.view)
            showSwitched(live);
    });
    turnTo(m_chosen);
}

QToolButton *SidePanel::addTab(QWidget *row, CommandId name)
{
    const QAction *command = (*m_commands)[name];
    QToolButton *tab = tabIn(row, Commands::nameOf(command));
    tab->setObjectName(command->objectName() + QStringLiteral("Tab"));
    const auto follow = [tab, command] {
        tab->setText(Commands::nameOf(command));
        tab->setAccessibleName(tab->text());
        tab->setToolTip(command->toolTip());
        tab->setVisible(command->isVisible());
    };
    connect(command, &QAction::changed, tab, follow);
    follow();
    connect(tab, &QToolButton::clicked, this, [this, name] { choose(name); });
    return tab;
}

void SidePanel::add(Panel *panel, CommandId name, Offer offer)
{
    QAction *command = (*m_commands)[name];
    QToolButton *tab = nullptr;
    if (offer == Offer::Tab || offer == Offer::Faults)
        tab = addTab(offer == Offer::Tab ? m_tabs : m_faultTabs, name);
    else
        m_menu->addAction(command);
    m_pages.append({panel, name, offer, tab});
    m_stack->addWidget(panel);
    connect(command, &QAction::triggered, this,
            [this, name](bool opens) { choose(opens ? std::optional(name) : std::nullopt); });
}

Panel *SidePanel::panel(CommandId name) const
{
    for (const Page &page : m_pages)
        if (page.name == name)
            return page.panel;
    return nullptr;
}

void SidePanel::choose(std::optional<CommandId> name)
{
    const bool opensWhy = name == CommandId::ShowWhy && m_shown != name && !why()->showsLuck();
    m_chosen = name;
    turnTo(name);
    if (opensWhy)
        m_selection->ask();
    Q_EMIT choiceMade();
}

void SidePanel::bringUp(CommandId name)
{
    if (!isAncestorOf(window()->focusWidget()) || !isTypedIn(window()->focusWidget()))
        turnTo(name);
}

QList<CommandId> SidePanel::faultPanels() const
{
    QList<CommandId> some;
    for (const Page &page : m_pages)
        if (page.offer == Offer::Faults && (*m_commands)[page.name]->isVisible())
            some.append(page.name);
    return some;
}

/// Goes back to the chosen panel if the new run has no use for the current one.
void SidePanel::showSwitched(const Snapshot &live)
{
    const QList<CommandId> faults = faultPanels();
    m_faults->setText(faults.size() == 1 ? Commands::nameOf((*m_commands)[faults.front()])
                                         : tr("Faults"));
    m_faults->setAccessibleName(m_faults->text());
    const bool isLessonOver = m_shown == CommandId::ShowLessons && !lessons()->isOpen();
    const bool stays = m_shown && !isLessonOver && (*m_commands)[*m_shown]->isVisible();
    turnTo(stays ? m_shown : m_chosen);
    if (live.can.terminal && !live.isLesson())
        bringUp(CommandId::ShowTerminal);
}

void SidePanel::showLive(const Snapshot &live, const Snapshot &before)
{
    const bool hasNews = live.violations.size() > before.violations.size()
                         || (live.diagnosis && live.diagnosis != before.diagnosis);
    if (hasNews && !live.isLesson())
        bringUp(live.can.repeats ? CommandId::ShowWhy : CommandId::ShowRules);
}

void SidePanel::turnTo(std::optional<CommandId> name)
{
    if (name && (panel(*name) == nullptr || !(*m_commands)[*name]->isVisible()))
        name = CommandId::ShowFeed;
    if (!name && lessons()->isOpen())
        name = CommandId::ShowLessons;
    if (name != m_shown && isAncestorOf(window()->focusWidget()))
        m_stage->setFocus(Qt::OtherFocusReason); // or any button would get it
    m_shown = name;
    std::optional<Offer> offer;
    for (const Page &page : std::as_const(m_pages)) {
        (*m_commands)[page.name]->setChecked(page.name == name);
        if (page.button != nullptr)
            page.button->setChecked(page.name == name);
        if (page.name != name)
            continue;
        offer = page.offer;
        m_title->setText(Commands::nameOf((*m_commands)[page.name]));
        m_stack->setCurrentWidget(page.panel);
    }
    m_faults->setChecked(offer == Offer::Faults);
    if (offer == Offer::Faults)
        m_lastFault = *name;
    m_faultTabs->setVisible(offer == Offer::Faults && faultPanels().size() > 1);
    m_faultButtons->setVisible(offer == Offer::Faults
                               && !lessons()->isOpen() // its task needs the room
                               && (*m_commands)[CommandId::CrashLeader]->isVisible());
    m_more->setChecked(offer == Offer::More);
    m_title->setVisible(offer == Offer::More);
    (*m_commands)[CommandId::HidePanel]->setChecked(!name);
    setHidden(!name);
    updateGeometry();
}

/// The stack would count the panels that are not shown too.
QSize SidePanel::minimumSizeHint() const
{
    const QLayout *page = m_stack->currentWidget()->layout();
    const int least = page->hasHeightForWidth() ? page->totalMinimumHeightForWidth(width())
                                                : page->totalMinimumSize().height();
    return {m_faultTabs->sizeHint().width(), m_stack->y() + least + 3 * fontMetrics().height()};
}

void SidePanel::setTheme(const Theme &theme)
{
    for (const Page &page : std::as_const(m_pages))
        page.panel->setTheme(theme);
}

} // namespace flotilla
