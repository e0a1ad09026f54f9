#include "gui/session_thread.h"

#include "gui/finder/run_finder.h"
#include "gui/main_window.h"

#include <QTimer>

#include <chrono>

namespace flotilla {

SessionThread::SessionThread() : m_session(new Session)
{
    m_thread.setObjectName(QStringLiteral("session"));
    m_session->moveToThread(&m_thread);
    QObject::connect(&m_thread, &QThread::finished, m_session, &QObject::deleteLater);
    m_thread.start();
#ifdef Q_OS_WASM
    // Qt 6.8 forgets a thread's timer that expires between two of its events, until the next event arrives.
    auto *reminder = new QTimer(&m_thread);
    QObject::connect(reminder, &QTimer::timeout, m_session, [] {});
    reminder->start(std::chrono::milliseconds{100});
#endif
}

SessionThread::~SessionThread()
{
    // Directly, because this thread waits and handles no events.
    QObject::connect(m_session, &Session::closed, &m_thread, &QThread::quit, Qt::DirectConnection);
    QMetaObject::invokeMethod(m_session, &Session::close, Qt::QueuedConnection);
    m_thread.wait();
}

void SessionThread::serve(MainWindow &window)
{
    const auto pass = [&](auto signal, auto slot) {
        QObject::connect(&window, signal, m_session, slot);
    };
    pass(&MainWindow::openRequested, &Session::open);
    pass(&MainWindow::playRequested, &Session::play);
    pass(&MainWindow::pauseRequested, &Session::pause);
    pass(&MainWindow::stepRequested, &Session::step);
    pass(&MainWindow::speedRequested, &Session::setSpeed);
    pass(&MainWindow::followRequested, &Session::setFollowing);
    pass(&MainWindow::runToRequested, &Session::runTo);
    pass(&MainWindow::cancelRequested, &Session::cancel);
    pass(&MainWindow::autopilotRequested, &Session::setAutopilot);
    pass(&MainWindow::helpRequested, &Session::help);
    pass(&MainWindow::actionRequested, &Session::act);
    pass(&MainWindow::backendRequested, &Session::request);
    pass(&MainWindow::snapshotShown, &Session::shown);
    pass(&MainWindow::undoRequested, &Session::undo);
    pass(&MainWindow::redoRequested, &Session::redo);
    pass(&MainWindow::branchRequested, &Session::branchAt);
    pass(&MainWindow::goToBranchRequested, &Session::goToBranch);
    pass(&MainWindow::removeBranchRequested, &Session::removeBranch);
    pass(&MainWindow::nameBranchRequested, &Session::nameBranch);
    pass(&MainWindow::keepMarkRequested, &Session::keepMark);
    pass(&MainWindow::goBackToMarkRequested, &Session::goBackToMark);

    const auto show = [&](auto signal, auto slot) {
        QObject::connect(m_session, signal, &window, slot);
    };
    show(&Session::opened, &MainWindow::showOpened);
    show(&Session::branched, &MainWindow::showBranched);
    show(&Session::snapshotTaken, &MainWindow::showSnapshot);
    show(&Session::reached, &MainWindow::showReached);
    show(&Session::refused, &MainWindow::showRefusal);
    show(&Session::failed, &MainWindow::showFailure);
    show(&Session::staysDown, &MainWindow::showDown);
    show(&Session::printed, &MainWindow::printed);
    show(&Session::saved, &MainWindow::traceSaved);
    show(&Session::recorded, &MainWindow::saveRecording);

    RunFinder *finder = &window.finder();
    QObject::connect(finder, &RunFinder::checkpointRequested, m_session, &Session::takeCheckpoint);
    QObject::connect(finder, &RunFinder::branchRequested, m_session, &Session::playBranch);
    QObject::connect(m_session, &Session::checkpointTaken, finder, &RunFinder::showCheckpoint);
}

} // namespace flotilla
