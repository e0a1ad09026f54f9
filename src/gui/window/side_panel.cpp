#include "gui/window/side_panel.h"

#include "gui/input/key_router.h"
#include "gui/panels/branches_panel.h"
#include "gui/panels/disk_panel.h"
#include "gui/panels/events/feed_panel.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/panels/network_panel.h"
#include "gui/panels/output_panel.h"
#include "gui/panels/rules/rules_panel.h"
#include "gui/panels/terminal_panel.h"
#include "gui/panels/timing_panel.h"
#include "gui/panels/why/why_panel.h"
#include "gui/widgets/set_up.h"

#include <QLabel>
#include <QMenu>
#include <QStackedWidget>
#include <QToolButton>

#include <utility>

namespace flotilla {

namespace {

QWidget *makeTabRow(const char *name, QWidget *parent)
{
    auto *row = new QWidget(parent);
    row->setObjectName(QLatin1StringView(name));
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(8, 0, 8, 0);
    layout->setSpacing(0);
    return row;
}

QToolButton *addTabButton(QWidget *row, const QString &text)
{
    auto *tab = new QToolButton(row);
    tab->setText(text);
    tab->setAccessibleName(text);
    tab->setCheckable(true);
    tab->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    row->layout()->addWidget(tab);
    return tab;
}

/// Creates a row with two buttons, which crash the leader and partition the cluster. No panel has a
/// setting for these two faults.
QWidget *makeFaultButtonRow(const Commands &commands, QWidget *parent)
{
    QWidget *row = makeTabRow("faultButtons", parent);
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
      m_tabs(makeTabRow("sideTabs", parent)), m_faultSubTabs(makeTabRow("faultTabs", this)),
      m_faultButtons(makeFaultButtonRow(*commands, this)), m_panelTitle(new QLabel(this)),
      m_stack(new QStackedWidget(this)), m_moreMenu(new QMenu(this))
{
    setObjectName(QStringLiteral("sidePanel"));
    m_panelTitle->setObjectName(QStringLiteral("panelTitle"));
    auto *column = columnIn(this, {0, 8, 0, 0}, 2);
    column->addWidget(m_faultButtons);
    column->addWidget(m_faultSubTabs);
    column->addWidget(m_panelTitle);
    column->addWidget(m_stack, 1);
    using enum CommandId;
    m_lessonPanel = new LessonPanel(link, selection, commands, this);
    addPanel(m_lessonPanel, ShowLessons, Placement::Tab);
    m_eventsPanel = new FeedPanel(link, selection, commands, this);
    addPanel(m_eventsPanel, ShowFeed, Placement::Tab);
    connect(link, &SessionLink::frameChanged, this, [this](const Snapshot &shown) {
        m_eventsPanel->setHidesOutcome(shown.isLesson()
                                       && !m_lessonPanel->openQuestion().isEmpty());
    });
    addPanel(new OutputPanel(link, selection, commands, this), ShowOutput, Placement::Tab);
    m_whyPanel = new WhyPanel(link, selection, commands, this);
    addPanel(m_whyPanel, ShowWhy, Placement::Tab);
    m_faultsTab = addTabButton(m_tabs, tr("Faults"));
    m_faultsTab->setObjectName(QStringLiteral("faultsTab"));
    m_faultsTab->setToolTip(
        tr("Crash the leader, partition or slow the network, change the timing, or break a rule"));
    connect(m_faultsTab, &QToolButton::clicked, this, [this] {
        const QList<CommandId> some = faultPanels();
        choose(some.contains(m_lastFaultPanel) ? m_lastFaultPanel : some.front());
    });
    m_moreTab = addTabButton(m_tabs, tr("More"));
    addPanel(new NetworkPanel(link, selection, commands, this), ShowNetwork, Placement::Faults);
    addPanel(new TimingPanel(link, selection, commands, this), ShowTiming, Placement::Faults);
    addPanel(new RulesPanel(link, selection, commands, this), ShowRules, Placement::Faults);
    addPanel(new DiskPanel(link, selection, commands, this), ShowDisk, Placement::More);
    m_branchesPanel = new BranchesPanel(link, selection, commands, this);
    addPanel(m_branchesPanel, ShowBranches, Placement::More);
    addPanel(new TerminalPanel(link, selection, commands, this), ShowTerminal, Placement::More);
    m_moreMenu->setObjectName(QStringLiteral("menuMore"));
    m_moreMenu->setToolTipsVisible(true);
    m_moreMenu->addSeparator();
    m_moreMenu->addAction((*commands)[HidePanel]);
    // In presentation mode, add the Present command to the More menu. The menu bar is hidden then,
    // and users without a keyboard need a way to leave that mode.
    QAction *present = (*commands)[Present];
    // The menu cannot be the context, since removeAction() disconnects the action from it.
    connect(present, &QAction::toggled, this, [this, present](bool isOn) {
        isOn ? m_moreMenu->addAction(present) : m_moreMenu->removeAction(present);
    });
    m_moreTab->setObjectName(QStringLiteral("moreTab"));
    m_moreTab->setMenu(m_moreMenu);
    m_moreTab->setPopupMode(QToolButton::InstantPopup);
    // A screen reader's click toggles the More tab. Show the current panel again to restore the
    // tab's state, since it should be checked only while one of its panels is shown.
    connect(m_moreTab, &QToolButton::clicked, this, [this] { showPanel(m_shownPanel); });
    commands->when(HidePanel, this,
                   [this](bool hides) { choose(hides ? std::nullopt : std::optional(ShowFeed)); });
    connect(lessons(), &LessonPanel::panelRequested, this, &SidePanel::choose);
    commands->when(CommandId::Why, this, [selection] { selection->ask(); });
    connect(selection, &Selection::asked, this, [this] { showPanel(ShowWhy); });
    connect(link, &SessionLink::luckRequested, this, [this] { showPanel(ShowWhy); });
    commands->when(CompareBranch, this, [this] { choose(ShowBranches); });
    commands->when(Inspect, this, [this] { showPanel(ShowWhy); });
    commands->when(FindEvent, this, [this] {
        choose(ShowFeed);
        m_eventsPanel->beginFinding();
    });
    commands->when(EditLink, this, [this] { showPanel(ShowNetwork); });
    connect(link, &SessionLink::liveChanged, this, &SidePanel::handleLiveChanged);
    connect(link, &SessionLink::switched, this, [this](const Snapshot &live, bool isOtherRun) {
        if (isOtherRun && live.view)
            handleRunOpened(live);
    });
    showPanel(m_chosenPanel);
}

QToolButton *SidePanel::addTab(QWidget *row, CommandId name)
{
    const QAction *command = (*m_commands)[name];
    QToolButton *tab = addTabButton(row, Commands::nameOf(command));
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

void SidePanel::addPanel(Panel *panel, CommandId name, Placement placement)
{
    QAction *command = (*m_commands)[name];
    QToolButton *tab = nullptr;
    if (placement == Placement::Tab || placement == Placement::Faults)
        tab = addTab(placement == Placement::Tab ? m_tabs : m_faultSubTabs, name);
    else
        m_moreMenu->addAction(command);
    m_panelEntries.append({panel, name, placement, tab});
    m_stack->addWidget(panel);
    connect(command, &QAction::triggered, this,
            [this, name](bool opens) { choose(opens ? std::optional(name) : std::nullopt); });
}

Panel *SidePanel::panel(CommandId name) const
{
    for (const PanelEntry &page : m_panelEntries)
        if (page.name == name)
            return page.panel;
    return nullptr;
}

void SidePanel::choose(std::optional<CommandId> name)
{
    const bool opensWhy =
        name == CommandId::ShowWhy && m_shownPanel != name && !whyPanel()->showsLuck();
    m_chosenPanel = name;
    showPanel(name);
    if (opensWhy)
        m_selection->ask();
    Q_EMIT panelChosen();
}

void SidePanel::showPanelUnlessTyping(CommandId name)
{
    if (!isAncestorOf(window()->focusWidget()) || !isTypedIn(window()->focusWidget()))
        showPanel(name);
}

QList<CommandId> SidePanel::faultPanels() const
{
    QList<CommandId> some;
    for (const PanelEntry &page : m_panelEntries)
        if (page.placement == Placement::Faults && (*m_commands)[page.name]->isVisible())
            some.append(page.name);
    return some;
}

/// Adapts the tabs to a newly opened run. If the current panel does not apply to that run, tries
/// the user's chosen panel instead. Outside a lesson, a run that has a terminal then shows it,
/// unless an input field of a panel has the focus.
void SidePanel::handleRunOpened(const Snapshot &live)
{
    const QList<CommandId> faults = faultPanels();
    m_faultsTab->setText(faults.size() == 1 ? Commands::nameOf((*m_commands)[faults.front()])
                                            : tr("Faults"));
    m_faultsTab->setAccessibleName(m_faultsTab->text());
    const bool isLessonOver = m_shownPanel == CommandId::ShowLessons && !lessons()->isOpen();
    const bool stays = m_shownPanel && !isLessonOver && (*m_commands)[*m_shownPanel]->isVisible();
    showPanel(stays ? m_shownPanel : m_chosenPanel);
    if (live.can.hasTerminal && !live.isLesson())
        showPanelUnlessTyping(CommandId::ShowTerminal);
}

void SidePanel::handleLiveChanged(const Snapshot &live, const Snapshot &before)
{
    const bool hasNews = live.violations.size() > before.violations.size()
                         || (live.diagnosis && live.diagnosis != before.diagnosis);
    if (hasNews && !live.isLesson())
        showPanelUnlessTyping(live.can.repeats ? CommandId::ShowWhy : CommandId::ShowRules);
}

void SidePanel::showPanel(std::optional<CommandId> name)
{
    if (name && (panel(*name) == nullptr || !(*m_commands)[*name]->isVisible()))
        name = CommandId::ShowFeed;
    if (!name && lessons()->isOpen())
        name = CommandId::ShowLessons;
    if (name != m_shownPanel && isAncestorOf(window()->focusWidget()))
        m_stage->setFocus(Qt::OtherFocusReason); // Otherwise Qt would focus an arbitrary button.
    m_shownPanel = name;
    std::optional<Placement> placement;
    for (const PanelEntry &page : std::as_const(m_panelEntries)) {
        (*m_commands)[page.name]->setChecked(page.name == name);
        if (page.button != nullptr)
            page.button->setChecked(page.name == name);
        if (page.name != name)
            continue;
        placement = page.placement;
        m_panelTitle->setText(Commands::nameOf((*m_commands)[page.name]));
        m_stack->setCurrentWidget(page.panel);
    }
    m_faultsTab->setChecked(placement == Placement::Faults);
    if (placement == Placement::Faults)
        m_lastFaultPanel = *name;
    m_faultSubTabs->setVisible(placement == Placement::Faults && faultPanels().size() > 1);
    updateFaultButtons();
    m_moreTab->setChecked(placement == Placement::More);
    m_panelTitle->setVisible(placement == Placement::More);
    (*m_commands)[CommandId::HidePanel]->setChecked(!name);
    setHidden(!name);
    updateGeometry();
}

/// Shows the buttons above the panels of "Faults", unless a lesson's task or the panel itself needs
/// their room. The menu Cluster has the same commands.
void SidePanel::updateFaultButtons()
{
    constexpr int kLeastPixels = 260;
    // Count the notices' height too, so that a notice does not move the panel's controls.
    const bool hasRoom = parentWidget()->height() - y() >= kLeastPixels;
    m_faultButtons->setVisible(m_shownPanel == m_lastFaultPanel && hasRoom && !lessons()->isOpen()
                               && (*m_commands)[CommandId::CrashLeader]->isVisible());
}

void SidePanel::resizeEvent(QResizeEvent *event)
{
    updateFaultButtons();
    QWidget::resizeEvent(event);
}

void SidePanel::setStartCard(QWidget *card)
{
    constexpr int kCardStretch = 100; // The card gets its height before the list does.
    m_startCard = card;
    static_cast<QBoxLayout *>(m_eventsPanel->layout())->insertWidget(0, card, kCardStretch);
}

QSize SidePanel::sizeHint() const
{
    constexpr int kStartCardEms = 12;
    constexpr int kBranchesEms = 13;
    constexpr int kPanelEms = 21;
    int ems = kPanelEms;
    // The user reads events and lessons while watching the stage, so they leave it its room.
    if (m_shownPanel == CommandId::ShowFeed || m_shownPanel == CommandId::ShowLessons)
        ems = m_startCard != nullptr && m_startCard->isVisibleTo(this) ? kStartCardEms : 0;
    else if (m_shownPanel == CommandId::ShowBranches) // It is used together with the timeline.
        ems = kBranchesEms;
    return {m_faultSubTabs->sizeHint().width(), ems * fontInfo().pixelSize()};
}

/// Returns a minimum size whose height depends on the current panel. QStackedWidget would also
/// count the hidden panels.
QSize SidePanel::minimumSizeHint() const
{
    const QLayout *page = m_stack->currentWidget()->layout();
    const int least = page->hasHeightForWidth() ? page->totalMinimumHeightForWidth(width())
                                                : page->totalMinimumSize().height();
    return {m_faultSubTabs->sizeHint().width(), m_stack->y() + least + 3 * fontMetrics().height()};
}

void SidePanel::setTheme(const Theme &theme)
{
    for (const PanelEntry &page : std::as_const(m_panelEntries))
        page.panel->setTheme(theme);
}

} // namespace flotilla
