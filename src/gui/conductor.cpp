#include "gui/conductor.h"

#include "builtin/playback.h"
#include "gui/finder/run_finder.h"
#include "gui/main_window.h"

#include <QTimer>

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

void showStage(const Stage *stage, const MainWindow *window)
{
    QObject::connect(stage, &Stage::opened, window, &MainWindow::showOpened);
    QObject::connect(stage, &Stage::snapshotTaken, window, &MainWindow::showSnapshot);
    QObject::connect(stage, &Stage::branched, window, &MainWindow::showBranched);
    QObject::connect(stage, &Stage::reached, window, &MainWindow::showReached);
    QObject::connect(stage, &Stage::refused, window, &MainWindow::showRefusal);
    QObject::connect(stage, &Stage::failed, window, &MainWindow::showFailure);
    QObject::connect(stage, &Stage::printed, window, &MainWindow::printed);
    QObject::connect(stage, &Stage::saved, window, &MainWindow::traceSaved);
}

} // namespace

Conductor::Conductor(QObject *parent)
    : QObject(parent), m_playback(new Playback), m_stage(m_playback)
{
    qRegisterMetaType<Snapshot>();
    qRegisterMetaType<RunRequest>();
    qRegisterMetaType<StageCall>();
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
    connect(m_playback, &Playback::closed, m_playback, [this] {
        m_stage = m_playback;
        m_guests.clear();
    });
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

void Conductor::open(const RunRequest &request, const QPointer<MainWindow> &window)
{
    if (Stage *before = std::exchange(m_stage, m_playback); before != m_playback) {
        before->blockSignals(true);
        before->pause();
    }
    std::erase_if(m_guests, [](const Guest &guest) { return guest.maker.expired(); });
    if (!request.stage)
        return m_playback->open(request);
    m_playback->giveWay([this, request, window] {
        auto guest = std::find_if(m_guests.begin(), m_guests.end(), [&](const Guest &each) {
            return each.maker.lock() == request.stage;
        });
        if (guest == m_guests.end()) {
            guest = m_guests.insert(guest, {request.stage, (*request.stage)()});
            showStage(guest->stage.get(), window);
        }
        m_stage = guest->stage.get();
        m_stage->blockSignals(false);
        m_stage->open(request);
    });
}

void Conductor::serve(MainWindow &window)
{
    const auto pass = [&]<typename... Values>(auto signal, void (Stage::*call)(Values...)) {
        connect(&window, signal, m_playback,
                [this, call](Values... values) { (m_stage->*call)(values...); });
    };
    connect(&window, &MainWindow::openRequested, m_playback,
            [this, shown = QPointer(&window)](const RunRequest &request) { open(request, shown); });
    connect(&window, &MainWindow::stageCalled, m_playback,
            [this](const StageCall &call) { call(*m_stage); });
    showStage(m_playback, &window);
    pass(&MainWindow::playRequested, &Stage::play);
    pass(&MainWindow::pauseRequested, &Stage::pause);
    pass(&MainWindow::stepRequested, &Stage::step);
    pass(&MainWindow::speedRequested, &Stage::setSpeed);
    pass(&MainWindow::actionRequested, &Stage::act);
    pass(&MainWindow::runToRequested, &Stage::runTo);
    connect(&window, &MainWindow::followRequested, m_playback, &Playback::setFollowing);
    connect(&window, &MainWindow::autopilotRequested, m_playback, &Playback::setAutopilot);
    connect(&window, &MainWindow::clientsRequested, m_playback, &Playback::takeClients);
    pass(&MainWindow::cancelRequested, &Stage::cancel);
    pass(&MainWindow::helpRequested, &Stage::help);
    connect(&window, &MainWindow::undoRequested, m_playback, &Playback::undo);
    pass(&MainWindow::branchRequested, &Stage::branchAt);
    pass(&MainWindow::goToBranchRequested, &Stage::goToBranch);
    pass(&MainWindow::removeBranchRequested, &Stage::removeBranch);
    pass(&MainWindow::nameBranchRequested, &Stage::nameBranch);
    RunFinder *finder = &window.finder();
    connect(finder, &RunFinder::stateRequested, m_playback, &Playback::tellState);
    connect(m_playback, &Playback::stateTold, finder, &RunFinder::showState);
    connect(finder, &RunFinder::branchRequested, m_playback, &Playback::beginPlayed);
    pass(&MainWindow::snapshotShown, &Stage::shown);
    connect(&window, &MainWindow::recordingRequested, this, &Conductor::record);
    connect(this, &Conductor::recorded, &window, &MainWindow::saveRecording, Qt::QueuedConnection);
    connect(m_playback, &Playback::left, &window.opener(), &RunOpener::showLeft);
    connect(m_playback, &Playback::staysDown, &window, &MainWindow::showDown);
}

} // namespace flotilla
