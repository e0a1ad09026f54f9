#include "session/session_thread.h"

#include "servers/thread/thread_end.h"
#include "session/session.h"
#include "session/session_link.h"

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
    // In Qt 6.8, a thread's timer that expires between two events does not fire until the next
    // event arrives. So send the thread an event regularly.
    auto *reminder = new QTimer(&m_thread);
    QObject::connect(reminder, &QTimer::timeout, m_session, [] {});
    reminder->start(std::chrono::milliseconds{100});
#endif
}

SessionThread::~SessionThread()
{
    m_thread.requestInterruption(); // Aborts the replay of a run that is being opened.
    endThread(m_thread, [this](auto quit) {
        QObject::connect(m_session, &Session::closed, m_session, quit);
        QMetaObject::invokeMethod(m_session, &Session::close, Qt::QueuedConnection);
    });
}

void SessionThread::serve(SessionLink &link)
{
    const auto pass = [&](auto signal, auto slot) {
        QObject::connect(&link, signal, m_session, slot);
    };
    pass(&SessionLink::openRequested, &Session::open);
    pass(&SessionLink::playRequested, &Session::play);
    pass(&SessionLink::pauseRequested, &Session::pause);
    pass(&SessionLink::choosingChanged, &Session::setUserChoosing);
    pass(&SessionLink::stepRequested, &Session::step);
    pass(&SessionLink::storyStepRequested, &Session::playStoryStep);
    pass(&SessionLink::stepEndRequested, &Session::finishStoryStep);
    pass(&SessionLink::syncRequested, &Session::answerSyncRequest);
    pass(&SessionLink::storeNowRequested, &Session::storeNow);
    pass(&SessionLink::speedRequested, &Session::setSpeed);
    pass(&SessionLink::speedSuggested, &Session::suggestSpeed);
    pass(&SessionLink::joinNextActionRequested, &Session::joinNextAction);
    pass(&SessionLink::followRequested, &Session::setFollowing);
    pass(&SessionLink::runToRequested, &Session::runTo);
    pass(&SessionLink::skipToNextPageRequested, &Session::skipToNextPage);
    pass(&SessionLink::cancelRequested, &Session::cancel);
    pass(&SessionLink::autopilotRequested, &Session::setAutopilot);
    pass(&SessionLink::helpRequested, &Session::solveTask);
    pass(&SessionLink::actionRequested, &Session::act);
    pass(&SessionLink::voterRequested, &Session::addVoter);
    pass(&SessionLink::backendRequested, &Session::request);
    pass(&SessionLink::snapshotShown, &Session::shown);
    pass(&SessionLink::undoRequested, &Session::undo);
    pass(&SessionLink::redoRequested, &Session::redo);
    pass(&SessionLink::branchRequested, &Session::branchAt);
    pass(&SessionLink::checkpointRequested, &Session::takeCheckpoint);
    pass(&SessionLink::rerunsRequested, &Session::prepareReruns);
    pass(&SessionLink::comparisonRequested, &Session::prepareComparison);
    pass(&SessionLink::playBranchRequested, &Session::playBranch);
    pass(&SessionLink::goToBranchRequested, &Session::goToBranch);
    pass(&SessionLink::parentRequested, &Session::returnToParent);
    pass(&SessionLink::repeatLaterActionsRequested, &Session::repeatLaterActions);
    pass(&SessionLink::removeBranchRequested, &Session::removeBranch);
    pass(&SessionLink::setBranchDeletedRequested, &Session::setBranchDeleted);
    pass(&SessionLink::nameBranchRequested, &Session::nameBranch);
    pass(&SessionLink::keepMarkRequested, &Session::keepMark);
    pass(&SessionLink::goBackToMarkRequested, &Session::goBackToMark);

    const auto show = [&](auto signal, auto slot) {
        QObject::connect(m_session, signal, &link, slot);
    };
    show(&Session::opened, &SessionLink::opened);
    show(&Session::branched, &SessionLink::branched);
    show(&Session::snapshotTaken, &SessionLink::snapshotTaken);
    show(&Session::reached, &SessionLink::reached);
    show(&Session::refused, &SessionLink::refused);
    show(&Session::taskNeedsAction, &SessionLink::taskNeedsAction);
    show(&Session::nothingRepeated, &SessionLink::nothingRepeated);
    show(&Session::memberChangeFailed, &SessionLink::memberChangeFailed);
    show(&Session::failed, &SessionLink::failed);
    show(&Session::unstoredChanged, &SessionLink::unstoredChanged);
    show(&Session::staysDown, &SessionLink::staysDown);
    show(&Session::printed, &SessionLink::printed);
    show(&Session::saved, &SessionLink::saved);
    show(&Session::recorded, &SessionLink::recorded);
    show(&Session::checkpointTaken, &SessionLink::checkpointTaken);
    show(&Session::rerunsPrepared, &SessionLink::rerunsPrepared);
    show(&Session::comparisonPrepared, &SessionLink::comparisonPrepared);
    show(&Session::openingProgressed, &SessionLink::openingProgressed);
    show(&Session::syncAnswered, &SessionLink::handleSyncAnswer);
    link.enableSyncRequests();
}

} // namespace flotilla
