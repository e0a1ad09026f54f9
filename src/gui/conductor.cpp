#include "gui/conductor.h"

#include "cluster/playback.h"
#include "gui/finder/run_finder.h"
#include "gui/main_window.h"
#include "scenario/journal.h"

#include <QTimer>

#include <chrono>

namespace flotilla {

Conductor::Conductor(QObject *parent) : QObject(parent), m_playback(new Playback)
{
    m_playback->keepJournal(std::make_unique<Journal>());
    qRegisterMetaType<Snapshot>();
    qRegisterMetaType<RunRequest>();
    qRegisterMetaType<Action>();
    qRegisterMetaType<RunGoal>();
    qRegisterMetaType<Instant>();
    qRegisterMetaType<Duration>();
    qRegisterMetaType<Autopilot>();
    qRegisterMetaType<BranchPoint>();
    qRegisterMetaType<RunRecord>();
    qRegisterMetaType<RunStatePtr>();
    qRegisterMetaType<LeftRunPtr>();
    qRegisterMetaType<PlayedBranch>();
    m_thread.setObjectName(QStringLiteral("conductor"));
    m_playback->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, m_playback, &QObject::deleteLater);
    m_thread.start();
#ifdef Q_OS_WASM
    // Qt 6.8 forgets a thread's timer that expires between two of its events, until the next event arrives.
    auto *reminder = new QTimer(this);
    connect(reminder, &QTimer::timeout, m_playback, [] {});
    reminder->start(std::chrono::milliseconds{100});
#endif
}

Conductor::~Conductor()
{
    // Straight from that thread: this one waits and handles no events.
    connect(m_playback, &Playback::closed, &m_thread, &QThread::quit, Qt::DirectConnection);
    QMetaObject::invokeMethod(m_playback, &Playback::close, Qt::QueuedConnection);
    m_thread.wait();
}

void Conductor::record(const std::vector<RunBookmark> &bookmarks)
{
    const auto look = [this, bookmarks](const Engine &engine) {
        Q_EMIT recorded(recordOf(m_playback->begun(), engine, bookmarks));
    };
    QMetaObject::invokeMethod(
        m_playback, [playback = m_playback, look] { playback->inspect(look); },
        Qt::QueuedConnection);
}

void Conductor::serve(MainWindow &window)
{
    connect(&window, &MainWindow::openRequested, m_playback, &Playback::open);
    connect(&window, &MainWindow::playRequested, m_playback, &Playback::play);
    connect(&window, &MainWindow::pauseRequested, m_playback, &Playback::pause);
    connect(&window, &MainWindow::stepRequested, m_playback, &Playback::step);
    connect(&window, &MainWindow::speedRequested, m_playback, &Playback::setSpeed);
    connect(&window, &MainWindow::actionRequested, m_playback, &Playback::act);
    connect(&window, &MainWindow::runToRequested, m_playback, &Playback::runTo);
    connect(&window, &MainWindow::followRequested, m_playback, &Playback::setFollowing);
    connect(&window, &MainWindow::autopilotRequested, m_playback, &Playback::setAutopilot);
    connect(&window, &MainWindow::clientsRequested, m_playback, &Playback::takeClients);
    connect(&window, &MainWindow::cancelRequested, m_playback, &Playback::cancel);
    connect(&window, &MainWindow::helpRequested, m_playback, &Playback::help);
    connect(&window, &MainWindow::undoRequested, m_playback, &Playback::undo);
    connect(&window, &MainWindow::branchRequested, m_playback, &Playback::branchAt);
    connect(&window, &MainWindow::goToBranchRequested, m_playback, &Playback::goToBranch);
    connect(&window, &MainWindow::removeBranchRequested, m_playback, &Playback::removeBranch);
    connect(&window, &MainWindow::nameBranchRequested, m_playback, &Playback::nameBranch);
    RunFinder *finder = &window.finder();
    connect(finder, &RunFinder::stateRequested, m_playback, &Playback::tellState);
    connect(m_playback, &Playback::stateTold, finder, &RunFinder::showState);
    connect(finder, &RunFinder::branchRequested, m_playback, &Playback::beginPlayed);
    connect(&window, &MainWindow::snapshotShown, m_playback, &Playback::shown);
    connect(&window, &MainWindow::recordingRequested, this, &Conductor::record);
    connect(this, &Conductor::recorded, &window, &MainWindow::saveRecording, Qt::QueuedConnection);
    connect(m_playback, &Playback::left, &window.opener(), &RunOpener::showLeft);
    connect(m_playback, &Playback::opened, &window, &MainWindow::showOpened);
    connect(m_playback, &Playback::snapshotTaken, &window, &MainWindow::showSnapshot);
    connect(m_playback, &Playback::branched, &window, &MainWindow::showBranched);
    connect(m_playback, &Playback::reached, &window, &MainWindow::showReached);
    connect(m_playback, &Playback::refused, &window, &MainWindow::showRefusal);
    connect(m_playback, &Playback::staysDown, &window, &MainWindow::showDown);
    connect(m_playback, &Playback::failed, &window, &MainWindow::showFailure);
}

} // namespace flotilla
