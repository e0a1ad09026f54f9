#include "session/session_link.h"

namespace flotilla {

SessionLink::SessionLink(QObject *parent) : QObject(parent)
{
    m_syncTimeout.setInterval(std::chrono::seconds{5});
    connect(&m_syncTimeout, &QTimer::timeout, this, &SessionLink::finishSync);
}

void SessionLink::act(const Action &action)
{
    actAll({action});
}

void SessionLink::addVoter(const QString &name, const std::optional<Action> &preparation)
{
    callAfterHistorySwitch([this, name, preparation] {
        if (preparation) {
            requestClick({*preparation});
            Q_EMIT joinNextActionRequested();
        }
        Q_EMIT voterRequested(name);
    });
}

void SessionLink::actAll(const std::vector<Action> &actions)
{
    if (!actions.empty())
        callAfterHistorySwitch([this, actions] { requestClick(actions); });
}

void SessionLink::undo()
{
    callAfterHistorySwitch([this] { Q_EMIT undoRequested(); });
}

void SessionLink::redo()
{
    callAfterHistorySwitch([this] { Q_EMIT redoRequested(); });
}

void SessionLink::repeatLaterActions()
{
    callAfterHistorySwitch([this] {
        if (m_shownSnapshot.view && m_shownSnapshot.hasLaterActions)
            Q_EMIT repeatLaterActionsRequested(
                {m_shownSnapshot.moment(), m_shownSnapshot.view->now});
    });
}

void SessionLink::callAfterHistorySwitch(std::function<void()> request)
{
    if (m_isHistorySwitchPending)
        m_deferredRequests.push_back(std::move(request));
    else if (!m_isOpeningRun)
        request();
}

void SessionLink::requestClick(const std::vector<Action> &actions)
{
    const bool followsStep = m_shownSnapshot.past && m_liveSnapshot.aheadFrom
                             && m_shownSnapshot.past->number >= m_liveSnapshot.aheadFrom->moment;
    if (m_shownSnapshot.past && !followsStep)
        Q_EMIT branchRequested({m_shownSnapshot.past->number, m_shownSnapshot.view->now},
                               actions.front(),
                               m_shownSnapshot.playing && !m_shownSnapshot.isStepping);
    else
        Q_EMIT actionRequested(actions.front());
    for (std::size_t i = 1; i < actions.size(); ++i) {
        Q_EMIT joinNextActionRequested();
        Q_EMIT actionRequested(actions[i]);
    }
}

void SessionLink::setOpening(bool isOpening)
{
    m_isOpeningRun = isOpening;
    if (!isOpening)
        return;
    m_deferredRequests.clear();
    finishSync();
}

void SessionLink::enableSyncRequests()
{
    m_isSyncEnabled = true;
    const auto awaits = [this](auto request, bool switches) {
        connect(this, request, this, [this, switches] {
            awaitAnswer();
            m_isHistorySwitchPending = m_isHistorySwitchPending || (switches && isBehind());
        });
    };
    awaits(&SessionLink::actionRequested, false);
    awaits(&SessionLink::voterRequested, false);
    awaits(&SessionLink::autopilotRequested, false);
    awaits(&SessionLink::playRequested, false);
    awaits(&SessionLink::pauseRequested, false);
    awaits(&SessionLink::stepRequested, false);
    awaits(&SessionLink::storyStepRequested, false);
    awaits(&SessionLink::stepEndRequested, false);
    awaits(&SessionLink::setBranchDeletedRequested, false);
    awaits(&SessionLink::storeNowRequested, false);
    awaits(&SessionLink::undoRequested, true);
    awaits(&SessionLink::redoRequested, true);
    awaits(&SessionLink::branchRequested, true);
    awaits(&SessionLink::playBranchRequested, true);
    awaits(&SessionLink::goToBranchRequested, true);
    awaits(&SessionLink::parentRequested, true);
    awaits(&SessionLink::repeatLaterActionsRequested, true);
    awaits(&SessionLink::goBackToMarkRequested, true);
}

/// At most one sync request is pending. Calls in the meantime are merged into one further request,
/// so a burst of commands needs only two round trips to the session.
void SessionLink::awaitAnswer()
{
    if (!m_isSyncEnabled || m_isOpeningRun)
        return;
    m_needsAnotherSync = std::exchange(m_isSyncPending, true);
    if (m_needsAnotherSync)
        return;
    m_syncTimeout.start();
    Q_EMIT syncRequested();
}

void SessionLink::handleSyncAnswer()
{
    m_isSyncPending = false;
    if (std::exchange(m_needsAnotherSync, false))
        awaitAnswer();
    else
        finishSync();
}

void SessionLink::finishSync()
{
    m_syncTimeout.stop();
    m_isHistorySwitchPending = false;
    for (auto &request : std::exchange(m_deferredRequests, {}))
        callAfterHistorySwitch(std::move(request));
    if (!isBehind())
        Q_EMIT caughtUp();
}

Snapshot SessionLink::undeleted() const
{
    Snapshot live = m_liveSnapshot;
    live.branches = m_shownSnapshot.branches;
    return live;
}

void SessionLink::setLive(const Snapshot &snapshot)
{
    const Snapshot before = std::exchange(m_liveSnapshot, snapshot);
    m_liveSnapshot.feed.clear();
    Q_EMIT liveChanged(snapshot, before);
}

void SessionLink::show(Snapshot snapshot)
{
    constexpr qint64 kTextUpdateMillis = 50;
    const bool areTextsDue = !snapshot.playing || !m_shownSnapshot.playing
                             || !m_sinceTextsChanged.isValid()
                             || m_sinceTextsChanged.hasExpired(kTextUpdateMillis);
    std::vector<FeedLine> feed = std::exchange(snapshot.feed, {});
    m_shownSnapshot = snapshot;
    snapshot.feed = std::move(feed);
    Q_EMIT frameChanged(snapshot);
    if (!areTextsDue)
        return;
    m_sinceTextsChanged.start();
    Q_EMIT textsChanged(snapshot);
}

void SessionLink::beginSwitch(const Snapshot &next, bool isOtherRun)
{
    m_shownSnapshot = {};
    Q_EMIT aboutToSwitch(next, isOtherRun);
}

} // namespace flotilla
