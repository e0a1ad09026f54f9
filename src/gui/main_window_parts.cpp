#include "gui/base/problem_log.h"
#include "gui/input/key_router.h"
#include "gui/main_window.h"

#include "gui/actions/acts.h"
#include "gui/base/keyboard.h"
#include "gui/base/words.h"
#include "gui/canvas/append_buttons.h"
#include "gui/canvas/cut_tool.h"
#include "gui/canvas/diagram_control.h"
#include "gui/canvas/ledger_button.h"
#include "gui/canvas/start_card.h"
#include "gui/dialogs/look_commands.h"
#include "gui/files/file_commands.h"
#include "gui/files/lesson_shelf.h"
#include "gui/files/link_commands.h"
#include "gui/files/slide_export.h"
#include "gui/finder/run_finder.h"
#include "gui/input/key_texts.h"
#include "gui/input/touch_handler.h"
#include "gui/panels/branches_panel.h"
#include "gui/panels/disk_panel.h"
#include "gui/panels/events/feed_panel.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/panels/rules/broken_rules_bar.h"
#include "gui/panels/rules/rules_panel.h"
#include "gui/panels/why/why_panel.h"
#include "gui/practice/practice_commands.h"
#include "gui/practice/progress_commands.h"
#include "gui/time/autopilot_bar.h"
#include "gui/time/bookmarks.h"
#include "gui/time/branch_bin.h"
#include "gui/time/run_until.h"
#include "gui/time/time_commands.h"
#include "gui/time/time_cursor.h"
#include "gui/time/until_bar.h"
#include "gui/time/user_choice_watcher.h"
#include "gui/window/layout_repairs.h"
#include "gui/window/lesson_commands.h"
#include "gui/window/menu_opener.h"
#include "gui/window/presentation.h"
#include "gui/window/reload_tracker.h"
#include "gui/window/side_panel.h"
#include "gui/window/stage_controller.h"
#include "gui/window/status_line.h"
#include "gui/window/talk_remote.h"
#include "gui/window/window_place.h"
#include "practice/assignment.h"
#include "session/branch_course.h"
#include "ui_main_window.h"

#include <QDir>

namespace flotilla {

// The functions of MainWindow that create the window's parts and connect their signals.

void MainWindow::makePanels()
{
    m_side = new SidePanel(m_session, m_selection, m_commands, m_ui->canvas, m_ui->centre);
    dress(m_side);
    auto *start = new StartCard(m_session, m_commands, m_side);
    m_side->setStartCard(start);
    connectLessons(m_commands, m_side, m_opener);
    connect(start, &StartCard::lessonRequested, this,
            [this] { m_side->lessons()->open(shelfLessons().front().file); });
    QWidget *foot = m_side->lessons()->foot();
    foot->setParent(m_ui->centre);
    m_ui->centre->setParts({m_ui->transportBar, m_ui->canvas, m_ui->tapeBar, m_side->tabs(), m_side,
                            foot, m_side->lessons()->home()});
    m_ui->centre->addNotice(new BrokenRulesBar(m_session, m_commands, this));
}

void MainWindow::makeStage()
{
    ClusterCanvas *canvas = m_ui->canvas;
    canvas->setAccessibleDescription(withKeys(canvas->accessibleDescription()));
    canvas->setSelection(m_selection);
    canvas->setCommands(m_commands);
    dressAsStage(canvas);
    LessonPanel *lesson = m_side->lessons();
    connect(canvas, &ClusterCanvas::activated, m_acts, [this, lesson](const Hit &what) {
        if (!lesson->answerWith(what))
            m_acts->activate(what);
    });
    connect(new AppendButtons(canvas), &AppendButtons::commandRequested, m_acts,
            &Acts::giveCommand);
    connect(new LedgerButton(canvas), &LedgerButton::clicked, this, [this] {
        side().choose(CommandId::ShowDisk);
        static_cast<DiskPanel *>(side().panel(CommandId::ShowDisk))->showLedger();
    });
    connect(m_acts, &Acts::noticeRequested, this,
            [this](const QString &text) { m_messages->tell(MessageBar::Tone::Note, text); });
    auto *cut = new CutTool(canvas);
    dressAsStage(cut);
    const QString cancelled = tr("Partition is cancelled, and has cut no link.");
    m_commands->when(CommandId::Partition, this, [this, cut, cancelled] {
        on(CommandId::ShowSpacetime).setChecked(false);
        if (m_messages->text() == cancelled)
            m_messages->hide();
        cut->open();
    });
    connect(cut, &CutTool::closed, this, [this] {
        if (!isTypedIn(focusWidget()))
            focusStage();
    });
    connect(cut, &CutTool::abandoned, this,
            [this, cancelled] { m_messages->tell(MessageBar::Tone::Note, cancelled); });
    connect(cut, &CutTool::partitionRequested, this,
            [this](const auto &groups) { m_session->act(act::Partition{groups}); });
    m_stage = new StageController(m_session, m_selection, m_opener, lesson, canvas);
    m_diagram = new DiagramControl(m_session, m_selection, canvas);
    connect(m_diagram, &DiagramControl::goToMomentRequested, m_cursor, &TimeCursor::lookAtMoment);
}

void MainWindow::makeTime()
{
    dress(new TimeCommands(m_session, m_commands, m_selection, m_cursor));
    connect(new UserChoiceWatcher(this), &UserChoiceWatcher::choosingChanged, m_session,
            &SessionLink::choosingChanged);
    TransportBar *head = m_ui->transportBar;
    head->follow(m_session, m_commands, m_selection);
    connect(&m_appearance, &Appearance::changed, head,
            [head] { head->fitButtons(TimeCommands::playWords()); });
    connect(head, &TransportBar::left, this, &MainWindow::focusStage);
    connect(m_acts, &Acts::submitHereRequested, head, &TransportBar::focusSubmit);
    m_ui->tapeBar->follow(m_session, m_commands);
    connect(&m_appearance, &Appearance::changed, m_ui->tapeBar,
            [this] { m_ui->tapeBar->setTheme(m_appearance.barTheme()); });
    dressAsStage(m_ui->centre);
    m_ui->centre->addNotice(new AutopilotBar(m_session, &on(CommandId::Autopilot), this));
    m_commands->when(CommandId::Autopilot, this, [this](bool isOn) {
        if (!isOn)
            return;
        m_cursor->toPresent();
        Q_EMIT m_session->playRequested();
    });

    auto *untilBar = new UntilBar(this);
    m_ui->centre->addNotice(untilBar);
    new RunUntil(m_session, m_commands, m_cursor, untilBar, this);
    connect(untilBar, &UntilBar::left, this, &MainWindow::focusStage);
    auto *finderBar = new FinderBar(this);
    m_ui->centre->addNotice(finderBar);
    m_finder = new RunFinder(m_session, m_opener, m_cursor, finderBar);
    m_commands->when(CommandId::FindRun, this, [this] { m_finder->begin(); });

    connect(m_session, &SessionLink::instantRequested, m_cursor, &TimeCursor::lookAt);
    connect(m_session, &SessionLink::pointRequested, m_cursor, &TimeCursor::showPoint);
    connect(m_session, &SessionLink::glideToMomentRequested, m_cursor, &TimeCursor::glideTo);
    connect(m_session, &SessionLink::lookRequested, m_cursor, &TimeCursor::lookAtEvent);
    connect(m_side->eventsPanel(), &FeedPanel::stepRequested, m_cursor, &TimeCursor::lookAtStep);
    connect(m_cursor, &TimeCursor::moved, this, [this] {
        if (m_cursor->isPast())
            pauseServers();
        showAtCursor(m_session->live());
    });
    connect(m_cursor, &TimeCursor::arrived, this, [this] {
        if (m_session->live().traceFile.isEmpty() && !m_finder->hasFallen(m_session->live()))
            Q_EMIT m_session->playRequested();
    });
}

void MainWindow::makeBranches()
{
    connect(m_ui->tapeBar, &TapeBar::branchesRequested, this,
            [this] { m_side->choose(CommandId::ShowBranches); });
    connect(m_session, &SessionLink::goToBranchRequested, this, [this] {
        // The list would give away how the other ending goes.
        if (on(CommandId::Present).isChecked()
            && m_side->chosenPanel() == CommandId::ShowBranches) {
            m_side->choose(std::nullopt);
            focusStage();
        }
    });
    connect(m_opener, &RunOpener::ended, m_bin, &BranchBin::empty);
    connect(m_side->branchesPanel(), &BranchesPanel::removeRequested, m_session,
            [this](int id) { Q_EMIT m_session->setBranchDeletedRequested(id, true); });
}

void MainWindow::makeBookmarks()
{
    connect(m_bookmarks, &Bookmarks::changed, this, [this] {
        m_opener->note(m_bookmarks->all());
        if (shown().view)
            showAtCursor(m_session->live());
    });
    connect(m_session, &SessionLink::aboutToSwitch, m_bookmarks,
            [this](const Snapshot &next, bool isOtherRun) {
                if (isOtherRun && next.view)
                    m_bookmarks->begin(m_opener->bookmarks());
            });
    m_commands->when(CommandId::Bookmark, this, [this] {
        m_bookmarks->ask({m_cursor->moment(), m_cursor->instant()},
                         m_ui->canvas->headline().argument);
    });
    connect(m_ui->tapeBar, &TapeBar::bookmarkRequested, m_bookmarks, &Bookmarks::askAt);
    connect(m_opener, &RunOpener::firstBookmarkRequested, m_bookmarks, &Bookmarks::showFirst);
}

void MainWindow::makeFiles()
{
    m_opener->setWishesSource([this] { return m_ui->canvas->options().wishes; });
    connect(m_ui->canvas, &ClusterCanvas::endpointMoved, m_opener, &RunOpener::noteView);
    m_files = new FileCommands(
        m_session, m_commands, m_opener, [this] { return picture(); }, this);
    connect(m_acts, &Acts::resizeRequested, m_files, &FileCommands::changeServerCount);
    connect(m_files, &FileCommands::recordingRequested, this, [this] {
        const Snapshot live = m_session->undeleted();
        const bool hasBranches = live.actions && live.branches && live.branches->all.size() > 1;
        Q_EMIT m_session->backendRequested(request::MakeRunRecord{
            hasBranches ? bookmarksOfOrdinaryLines(live, m_bookmarks->all()) : m_bookmarks->all()});
    });
    connect(m_files, &FileCommands::told, this,
            [this](MessageBar::Tone tone, const QString &text) { m_messages->tell(tone, text); });
    m_commands->when(CommandId::CopyMermaid, this,
                     [this] { m_files->copyMermaid(m_diagram->toMermaid()); });
    connect(m_side->whyPanel(), &WhyPanel::filmRequested, m_files, &FileCommands::exportStory);
    const auto emptyDeck = [this] {
        return Deck{.title = m_opener->hasOwnTitle() ? m_opener->title() : QString(),
                    .theme = m_ui->canvas->theme(),
                    .wishes = m_ui->canvas->options().wishes,
                    .runFile = m_files->runFile()};
    };
    new SlideExport(
        {m_session, m_commands, m_files, m_bookmarks, &m_ui->tapeBar->tape(), m_messages},
        emptyDeck, this);
    auto *links = new LinkCommands(m_commands, m_opener, m_opener->page(), this);
    connect(links, &LinkCommands::recordingRequested, this, [this] {
        Q_EMIT m_session->backendRequested(request::MakeRunRecord{m_bookmarks->all()});
    });
    connect(links, &LinkCommands::noticeRequested, m_files, &FileCommands::told);
    connect(m_session, &SessionLink::recorded, this, [this, links](const RunRecord &run) {
        if (!links->copyLinkIfRequested(run))
            m_files->saveRecording(run,
                                   savedBranchLinesOf(m_session->undeleted(), m_bookmarks->all()));
    });
    connect(m_session, &SessionLink::textsChanged, m_opener, [this](const Snapshot &shown) {
        if (shown.view)
            m_opener->showSnapshot(shown);
    });
    connect(m_session, &SessionLink::textsChanged, m_files, &FileCommands::showSnapshot);
    connect(m_session, &SessionLink::textsChanged, links, [this, links](const Snapshot &shown) {
        links->showSnapshot(shown, m_side->lessons()->followedPage());
    });
    m_commands->when(CommandId::Quit, this, &QWidget::close);

    const auto showTitle = [this] {
        QString title = m_ui->pages->currentIndex() == 0 ? m_opener->title() : tr("Practice");
        title.replace(QStringLiteral("[*]"), QStringLiteral("[*][*]")); // Qt's placeholder
        setWindowTitle(title.isEmpty() ? tr("Flotilla") : tr("%1 – Flotilla").arg(title));
    };
    connect(m_opener, &RunOpener::titled, this, showTitle);
    connect(m_ui->pages, &QStackedWidget::currentChanged, m_opener, showTitle);
    connect(m_opener, &RunOpener::told, m_messages, &MessageBar::tell);
    auto *back = new QAction(tr("Back"), m_messages);
    connect(back, &QAction::triggered, m_opener, &RunOpener::openPrevious);
    connect(m_opener, &RunOpener::wayBackOffered, this, [this, back](const QString &text) {
        back->setText(text);
        m_messages->offerAlso(back, tr("Back"));
    });
    connect(m_session, &SessionLink::openingProgressed, this,
            [this, last = QString()](int percent) mutable {
                const QString text = tr("Opening the run: %1 %").arg(percent);
                if (std::exchange(last, text) == m_messages->text() && !m_messages->isHidden())
                    return m_messages->reword(text);
                m_messages->tell(MessageBar::Tone::Note, text);
                m_messages->endWhen([this] { return !m_opener->isOpening(); });
            });
    connect(m_opener, &RunOpener::begun, m_messages, &MessageBar::withdrawOffer);
    connect(m_opener, &RunOpener::ended, m_messages, &QWidget::hide);
    connect(m_opener, &RunOpener::ended, m_side->eventsPanel(), &FeedPanel::showAll);
}

void MainWindow::makeLook()
{
    auto *status = new StatusLine(m_session, &m_appearance, &on(CommandId::CommandPalette), this);
    connect(status, &StatusLine::safetyRequested, this, [this] {
        side().choose(CommandId::ShowRules);
        static_cast<RulesPanel *>(side().panel(CommandId::ShowRules))->showSafety();
    });
    connect(m_ui->pages, &QStackedWidget::currentChanged, status,
            [status](int page) { status->setWanted(page == 0); });
    connect(new TouchHandler(this), &TouchHandler::firstTouchDetected, &m_appearance,
            &Appearance::setForFingers);
    if (isTouchInUse())
        m_appearance.setForFingers();
    new LayoutRepairs(this);
    new MenuOpener(this);
    new LookCommands(m_commands, &m_appearance, this);
    m_presentation = new Presentation(m_commands, &m_appearance, m_side, m_talk, this);
    connect(m_presentation, &Presentation::activeChanged, this, [this](bool isOn) {
        m_place->save();
        m_place->setHeld(isOn);
        m_ui->canvas->setPresenting(isOn);
        if (shown().past)
            showAtCursor(m_session->live());
        if (!isOn)
            return m_messages->withdrawOffer();
        if (m_ui->menuBar->hasFocus()) // Qt would pass the focus to a tab when the bar is hidden.
            focusStage();
        m_messages->tell(
            MessageBar::Tone::Offer,
            isTouchInUse()
                ? tr("To end the presentation, choose More > Present to a class.")
                : withKeys(
                    tr("{key:PgDown}: next. {key:PgUp}: back. {ToBeginning}: to the beginning. "
                       "Esc: end the presentation.")));
    });
    connect(&on(CommandId::FullScreen), &QAction::toggled, this, [this](bool full) {
        setWindowState(full ? windowState() | Qt::WindowFullScreen
                            : windowState() & ~Qt::WindowFullScreen);
    });
}

void MainWindow::connectProblemLog()
{
    connect(m_opener, &RunOpener::titled, this,
            [this] { problem_log::setRunFolder(m_opener->folder()); });
    const auto failure = problem_log::takeFailure();
    if (!failure)
        return;
    QStringList lines{tr("Last time, Flotilla ended because of an error of its own."),
                      tr("The log is %1").arg(QDir::toNativeSeparators(problem_log::fileName()))};
    if (!failure->runFolder.isEmpty()) {
        lines << tr("The run is in %1").arg(QDir::toNativeSeparators(failure->runFolder));
        m_opener->spare(failure->runFolder);
    }
    // It has its own bar, because opening a run replaces the text of the usual one.
    auto *bar = new MessageBar(this);
    bar->setObjectName(QStringLiteral("failureBar"));
    m_ui->centre->addNotice(bar);
    bar->tell(MessageBar::Tone::Problem, lines.join(u'\n'), tr("Show the log"),
              [this] { on(CommandId::About).trigger(); });
}

ReloadTracker *MainWindow::trackReloadTarget()
{
    auto *tracker = new ReloadTracker(m_session, m_opener, m_side->lessons(), this);
    connect(m_practice, &PracticeCommands::editedLogsChanged, tracker,
            &ReloadTracker::setEditedLogs);
    connect(m_practice, &PracticeCommands::assignmentShown, tracker,
            &ReloadTracker::setShowsAssignment);
    return tracker;
}

void MainWindow::makePractice()
{
    m_practice =
        new PracticeCommands(m_session, m_commands, m_side, m_opener, m_ui->pages, m_ui->centre);
    dress(m_practice);
    connect(m_ui->pages, &QStackedWidget::currentChanged, m_commands,
            [commands = m_commands](int page) { commands->setRunHidden(page > 0); });
    connect(m_practice, &PracticeCommands::practiceEntered, this, &MainWindow::pauseServers);
    m_commands->when(CommandId::EditLogs, this,
                     [this] { m_practice->openEditorWithShownLogs(shown().view.get()); });
    const auto showProblem = [this](MessageBar::Tone tone) {
        // The practice room hides the window's notices, so leave the room to let the user see a
        // problem.
        if (tone == MessageBar::Tone::Problem)
            m_practice->leave();
    };
    connect(m_opener, &RunOpener::told, m_practice, showProblem);
    connect(m_files, &FileCommands::told, m_practice, showProblem);
    connect(m_files, &FileCommands::assignmentRead, m_practice,
            [this](const practice::Assignment &read) { m_practice->openAssignment(read); });
    auto *progress = new ProgressCommands(m_commands, this);
    connect(progress, &ProgressCommands::noticeRequested, m_files, &FileCommands::told);
    auto *home = m_side->lessons()->home();
    connect(progress, &ProgressCommands::progressImported, home,
            [home] { home->turnTo(home->section()); });
}

} // namespace flotilla
