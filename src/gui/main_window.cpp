#include "gui/main_window.h"

#include "gui/acts.h"
#include "gui/canvas/callouts.h"
#include "gui/canvas/cut_tool.h"
#include "gui/canvas/start_card.h"
#include "gui/canvas/why_button.h"
#include "gui/docks.h"
#include "gui/etcd_commands.h"
#include "gui/files/file_commands.h"
#include "gui/files/link_commands.h"
#include "gui/finder/run_finder.h"
#include "gui/help_commands.h"
#include "gui/panels/broken_rules_bar.h"
#include "gui/possible_commands.h"
#include "gui/presentation.h"
#include "gui/status_line.h"
#include "gui/time/autopilot_bar.h"
#include "gui/time/bookmarks.h"
#include "gui/time/branch_bin.h"
#include "gui/time/opening_pace.h"
#include "gui/time/run_until.h"
#include "gui/time/side_by_side.h"
#include "gui/time/time_commands.h"
#include "gui/time/time_cursor.h"
#include "gui/time/transport_bar.h"
#include "gui/widgets/corner_column.h"
#include "gui/window_place.h"
#include "gui/words.h"
#include "scenario/recording.h"
#include "schedule/broken_rules.h"
#include "ui_main_window.h"

#include <QAbstractButton>
#include <QCloseEvent>
#include <QDragEnterEvent>
#include <QLayout>
#include <QResizeEvent>
#include <QScreen>
#include <QSettings>
#include <QTimer>

#include <utility>

namespace flotilla {

namespace {

/// Below so many times the size of type, the docks beside the cluster, or those below it, give it their
/// room.
constexpr qreal kSmallWidth = 68;
constexpr qreal kSmallHeight = 60;
/// Likewise for the line at the bottom.
constexpr qreal kLowHeight = 34;
/// Pixels; below, as on a phone, panels stand below the cluster.
constexpr int kNarrowWidth = 600;
/// Pixels; a window that shrinks to its minimum width below this counts as narrow too.
constexpr int kWidestStop = 880;
/// While time runs, what is read, not watched, is told no faster than this: nobody could follow.
constexpr qint64 kReadMillis = 50;

/// What a step will show; nothing while time runs.
Hit nextIn(const Snapshot &snapshot)
{
    if (snapshot.playing || snapshot.upNext.empty()
        || snapshot.upNext.front().waits != Coming::Waits::No)
        return {};
    const Coming &next = snapshot.upNext.front();
    return next.message ? Hit(MessageHit{next.messageId}) : Hit(next.endpoint);
}

} // namespace

MainWindow::MainWindow(RunBook book, Begin begin, QWidget *parent)
    : QMainWindow(parent), m_ui(std::make_unique<Ui::MainWindow>()), m_commands(new Commands(this)),
      m_selection(new Selection(this)), m_acts(new Acts(m_commands, m_selection, this)),
      m_opener(new RunOpener(std::move(book), std::move(begin), this)),
      m_cursor(new TimeCursor(this)), m_transport(new TransportBar(this)),
      m_opening(new OpeningPace(this)), m_bin(new BranchBin(this)),
      m_brokenRules(new BrokenRulesBar(m_commands, this)), m_autopilotBar(new AutopilotBar(this))
{
    m_ui->setupUi(this);
    m_messages = new MessageBar(m_ui->centre);
    m_messages->setObjectName(QStringLiteral("messageBar"));
    m_overPicture = new CornerColumn(m_ui->canvas, m_ui->centre);
    for (QWidget *card : {static_cast<QWidget *>(m_messages), static_cast<QWidget *>(m_brokenRules),
                          static_cast<QWidget *>(m_autopilotBar)})
        m_overPicture->add(card);
    m_start = new StartCard(m_commands, m_ui->canvas, m_ui->centre);
    m_status = new StatusLine(&m_appearance, m_ui->statusBar);
    setAcceptDrops(true);
    m_ui->canvas->setSelection(m_selection);
    m_ui->canvas->setCommands(m_commands);
    m_ui->toolBar->addWidget(m_transport);
    m_transport->setActions(&on(CommandId::PlayPause), &on(CommandId::Step), &on(CommandId::Follow),
                            &on(CommandId::Partition));
    m_ui->tapeBar->setActions(&on(CommandId::StepBack), &on(CommandId::ToPresent));
    m_docks = new Docks(this, m_selection, m_commands);
    m_place = new WindowPlace(m_docks, this);
    m_commands->fill(m_ui->menuBar);
    connectParts();
    connectCanvas();
    connectTime();
    connectPast();
    connectBranches();
    connectFile();
    connectEtcd();
    connectLook();
    connectFirstSteps();
    connectRules();
    new HelpCommands(m_commands, this);
    restoreSettings();
    dress();
    updateActions();
    // A click leaves the keys where they are: Space goes on playing.
    for (QAbstractButton *button : findChildren<QAbstractButton *>())
        if (button->focusPolicy() == Qt::StrongFocus)
            button->setFocusPolicy(Qt::TabFocus);
}

MainWindow::~MainWindow() = default;

void MainWindow::offerFirstSteps()
{
    m_ui->canvas->callouts().begin();
    m_opening->begin();
}

/// Everything takes its colours and type from the appearance.
void MainWindow::dress()
{
    const Theme &theme = m_appearance.theme();
    // Qt takes every widget through a sheet twice; the first one leaves them the type of before.
    if (const QString sheet = m_appearance.styleSheet(); sheet != styleSheet() || !m_isShown)
        setStyleSheet(sheet);
    m_ui->canvas->setTheme(theme);
    m_cut->setTheme(theme);
    m_ui->branchPicture->setTheme(theme);
    m_ui->tapeBar->setTheme(theme);
    m_docks->setTheme(theme);
    fitDocks();
    m_transport->fitButtons(TimeCommands::playWords());
    m_transport->showClock(m_snapshot);
    updateActions();
    m_status->show(m_snapshot);
}

void MainWindow::restoreSettings()
{
    m_appearance.restore();
    m_commands->restoreShortcuts();
    on(CommandId::Legend).setChecked(QSettings().value(QStringLiteral("legend"), false).toBool());
    when(CommandId::Legend,
         [](bool isShown) { QSettings().setValue(QStringLiteral("legend"), isShown); });
    // The panels first: of a window that is yet to fill the screen Qt would keep their places, and put them
    // back over what has been folded since. That ends in memory that is no more.
    m_place->restorePanels();
    fitDocks();
    m_place->restoreSize();
}

void MainWindow::appear()
{
    m_place->show();
}

bool MainWindow::event(QEvent *event)
{
    // The cluster starts when the window is on the screen, so that the window never waits for it.
    if (event->type() == QEvent::Show && !std::exchange(m_isShown, true))
        QTimer::singleShot(0, m_opener, &RunOpener::openFirst);
    return QMainWindow::event(event);
}

void MainWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::ThemeChange)
        m_appearance.systemChanged();
    QMainWindow::changeEvent(event);
}

void MainWindow::resizeEvent(QResizeEvent *event)
{
    QMainWindow::resizeEvent(event);
    fitDocks();
    // With a wide font, the cluster and a panel beside it stop the window before it reaches kNarrowWidth.
    const bool isStopped =
        width() < event->oldSize().width() && width() <= layout()->totalMinimumSize().width();
    if (isStopped && width() < kWidestStop && !m_docks->isNarrow()) {
        m_docks->setNarrow(true);
        fitDocks();
    }
}

/// The servers keep their size, and whoever wants to read opens a dock again.
void MainWindow::fitDocks()
{
    const qreal em = m_appearance.theme().readingSize();
    const qreal wide = on(CommandId::SideBySide).isChecked() ? kSmallWidth * 1.3 : kSmallWidth;
    // On a phone the window is wider than the screen until its panels have moved. They return when there is room
    // for all of them.
    const bool isNarrow = screen()->availableSize().width() < kNarrowWidth
                          || width() < (m_docks->isNarrow() ? em * wide : kNarrowWidth);
    m_docks->setNarrow(isNarrow);
    for (QWidget *bar : std::initializer_list<QWidget *>{m_ui->tapeBar, m_ui->statusBar})
        bar->setMinimumWidth(isNarrow ? Docks::kPhoneWidth : 0);
    if (!isNarrow)
        m_docks->setCramped(width() < em * wide, height() < em * kSmallHeight);
    m_ui->statusBar->setVisible(height() >= em * kLowHeight
                                && !(m_presentation && m_presentation->isOn()));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (!m_files->mayClose())
        return event->ignore();
    m_bin->empty();
    m_opener->note();
    m_presentation->end();
    m_place->save();
    event->accept();
}

void MainWindow::showOpened(const Snapshot &snapshot)
{
    if (!m_opener->showOpened())
        return;
    m_docks->beginRun();
    m_cursor->beginRun();
    m_ui->tapeBar->beginRun();
    m_until->beginRun();
    m_beside->beginRun();
    m_transport->forgetOutcome();
    m_selection->choose({});
    m_why->forget();
    m_ui->canvas->zoomToFit();
    m_bookmarks->begin(m_opener->bookmarks());
    const bool isLesson = snapshot.lesson && !snapshot.lesson->pages.empty();
    const bool isPlain =
        !isLesson && !snapshot.scriptRunning && snapshot.turns == 0 && !snapshot.can.isRealTime();
    if (!isPlain)
        m_opening->end();
    const bool follows =
        !m_opening->isOn() && QSettings().value(QStringLiteral("follow"), true).toBool();
    if (follows != snapshot.following && !isLesson) // a lesson has a pace of its own
        Q_EMIT followRequested(follows);
    m_ui->canvas->callouts().setSilent(isLesson || !snapshot.can.repeats);
    showPossibleCommands(*m_commands, snapshot.can);
    m_docks->closeUnavailable();
    showSnapshot(snapshot);
    if (!snapshot.traceFile.isEmpty())
        m_cursor->toBeginning();
    if (const auto look = m_opener->look(snapshot))
        m_cursor->lookAt(*look);
    if (isLesson)
        m_docks->favour(QStringLiteral("lessonDock"));
    if (!isLesson && snapshot.can.terminal) {
        m_docks->raise(QStringLiteral("terminalDock"));
        layout()->activate();
        m_docks->share(QStringLiteral("terminalDock"), Qt::Vertical, 0.45);
    }
    if (isLesson || snapshot.turns > 0 || !snapshot.can.repeats)
        m_start->hide();
    else
        m_start->offer();
    m_ui->canvas->setFocus(Qt::OtherFocusReason);
    m_finder->showOpened(snapshot);
}

/// What was gathered of the branch that was left is gathered anew.
void MainWindow::showBranched(const Snapshot &snapshot)
{
    const int branch = snapshot.branches->current;
    const bool wasThere = m_present.branches && m_present.branches->find(branch);
    const QString time = clockWords(snapshot.view->now);
    const QString title = branchTitle(*snapshot.branches->find(branch));
    m_docks->beginRun();
    m_cursor->beginRun();
    m_ui->tapeBar->beginRun();
    m_until->beginRun();
    showSnapshot(snapshot);
    m_messages->tell(
        MessageBar::Tone::Offer,
        wasThere ? tr("Branch “%1” continues at %2 s.").arg(title, time)
                 : tr("A new branch starts at %1 s: %2. The other branches are kept in the panel "
                      "“Branches”.")
                       .arg(time, title),
        on(CommandId::SideBySide).isChecked() ? QString() : tr("Show both side by side"), [this] {
            if (on(CommandId::SideBySide).isEnabled())
                on(CommandId::SideBySide).setChecked(true);
        });
    m_finder->showOpened(snapshot);
}

void MainWindow::showSnapshot(const Snapshot &snapshot)
{
    if (m_opener->state() == RunOpener::State::Skipping)
        return;
    const bool isExplained = snapshot.lesson && !snapshot.traceFile.isEmpty();
    if (snapshot.violations.size() > m_present.violations.size() && !isExplained)
        m_docks->raise(QStringLiteral("safetyDock")); // the clock has stopped for it
    if (snapshot.clientPort != 0 && m_present.clientPort == 0)
        m_messages->tell(MessageBar::Tone::Note,
                         tr("External clients can connect now: flotilla-cli client 127.0.0.1:%1")
                             .arg(snapshot.clientPort));
    m_present = snapshot;
    m_present.feed.clear();
    m_cursor->setPresent(snapshot);
    m_finder->showSnapshot(snapshot);
    showSeen(m_cursor->asSeen(snapshot));
}

void MainWindow::showSeen(Snapshot snapshot)
{
    snapshot.branches = m_bin->without(snapshot.branches);
    const bool isToBeRead = !snapshot.playing || !m_snapshot.playing || !m_sinceRead.isValid()
                            || m_sinceRead.hasExpired(kReadMillis);
    m_snapshot = snapshot;
    m_snapshot.feed.clear();
    m_acts->showSnapshot(snapshot);
    m_ui->canvas->setView(snapshot.view);
    m_ui->canvas->setPast(snapshot.past.has_value());
    m_ui->canvas->setReadOnly(!snapshot.can.takes(act::Crash{}));
    m_ui->canvas->setNext(nextIn(snapshot), snapshot.playing ? QString() : snapshot.nextEvent);
    m_ui->canvas->setBroken(brokenIn(snapshot.options));
    if (snapshot.playing || (snapshot.view && snapshot.view->now > Instant{}))
        m_start->hide();
    m_opening->show(snapshot, m_ui->canvas->callouts().isExplaining());
    m_ui->tapeBar->show(snapshot, m_present.view ? m_present.view->now : Instant{});
    m_transport->showClock(snapshot);
    m_beside->show(snapshot);
    m_docks->showSnapshot(snapshot, isToBeRead);
    if (!isToBeRead)
        return;
    m_sinceRead.start();
    m_transport->show(snapshot);
    m_autopilotBar->show(snapshot);
    m_until->show(snapshot);
    m_brokenRules->show(brokenIn(snapshot.options));
    m_opener->showSnapshot(snapshot);
    m_status->show(snapshot);
    m_why->refresh();
    updateActions();
}

void MainWindow::updateActions()
{
    const bool some = m_snapshot.view != nullptr;
    m_time->show(m_snapshot, m_appearance.theme());
    on(CommandId::Follow).setEnabled(some);
    on(CommandId::Bookmark).setEnabled(some);
    on(CommandId::FindRun).setEnabled(some);
    on(CommandId::Follow).setChecked(m_snapshot.following);
    on(CommandId::Autopilot).setEnabled(some);
    on(CommandId::Autopilot).setChecked(m_snapshot.autopilot.on);
    on(CommandId::TakeClients).setEnabled(some);
    on(CommandId::TakeClients).setChecked(m_snapshot.clientPort != 0);
    on(CommandId::Cancel).setEnabled(m_snapshot.stop || m_until->isSearching());
    m_files->showSnapshot(m_snapshot);
    m_links->showSnapshot(m_snapshot);
    m_etcd->showSnapshot(m_snapshot);
    showPossibleCommands(*m_commands, m_snapshot.can);
}

/// What is meant for a run that is about to end does not befall the one that follows.
void MainWindow::requestAction(const Action &action)
{
    if (m_opener->isOpening())
        return;
    if (m_cursor->isPast())
        Q_EMIT branchRequested({m_cursor->moment(), m_cursor->instant()}, action);
    else
        Q_EMIT actionRequested(action);
}

/// The canvas as it is, in the theme of the window.
Picture MainWindow::picture() const
{
    LayoutWishes wishes = m_ui->canvas->wishes();
    wishes.keepFree = {};
    return {m_ui->canvas->view(), m_appearance.theme(), m_ui->canvas->size(), std::move(wishes)};
}

void MainWindow::saveRecording(const RunRecord &run)
{
    if (!m_links->take(run))
        m_files->saveRecording(run);
}

void MainWindow::dragEnterEvent(QDragEnterEvent *event)
{
    if (FileCommands::canDrop(event->mimeData()))
        event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent *event)
{
    event->acceptProposedAction();
    m_files->drop(event->mimeData());
}

void MainWindow::showReached(Instant at, Duration after)
{
    m_until->showReached(at, after);
}

void MainWindow::showRefusal(const QString &message)
{
    m_messages->tell(MessageBar::Tone::Problem, message);
}

void MainWindow::showDown(NodeId server, const QString &name, const QString &why)
{
    m_messages->tell(MessageBar::Tone::Problem, tr("%1 stays down: %2").arg(name, why),
                     tr("Rebuild it from the leader"), [this, server] { m_acts->rebuild(server); });
}

void MainWindow::showFailure(const QString &message)
{
    if (!m_opener->failed(message))
        return;
    m_cursor->beginRun();
    m_present = {};
    m_snapshot = {};
    m_docks->beginRun();
    m_acts->showSnapshot(m_snapshot);
    m_autopilotBar->show(m_snapshot);
    m_until->show(m_snapshot);
    m_beside->beginRun();
    m_start->hide();
    m_ui->canvas->setView(nullptr);
    m_status->show(m_snapshot);
    updateActions();
}

} // namespace flotilla
