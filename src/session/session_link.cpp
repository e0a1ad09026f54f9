#include "session/session_link.h"

namespace flotilla {

SessionLink::SessionLink(QObject *parent) : QObject(parent)
{
    m_patience.setInterval(std::chrono::seconds{5});
    connect(&m_patience, &QTimer::timeout, this, &SessionLink::catchUp);
}

void SessionLink::act(const Action &action)
{
    actAll({action});
}

void SessionLink::addVoter(const QString &name, const std::optional<Action> &preparation)
{
    afterSwitch([this, name, preparation] {
        if (preparation) {
            requestClick({*preparation});
            Q_EMIT joinRequested();
        }
        Q_EMIT voterRequested(name);
    });
}

void SessionLink::actAll(const std::vector<Action> &actions)
{
    if (!actions.empty())
        afterSwitch([this, actions] { requestClick(actions); });
}

void SessionLink::undo()
{
    afterSwitch([this] { Q_EMIT undoRequested(); });
}

void SessionLink::redo()
{
    afterSwitch([this] { Q_EMIT redoRequested(); });
}

void SessionLink::repeatLaterActions()
{
    afterSwitch([this] {
        if (m_shown.view && m_shown.hasLaterActions)
            Q_EMIT repeatRequested({m_shown.moment(), m_shown.view->now});
    });
}

void SessionLink::afterSwitch(std::function<void()> request)
{
    if (m_isSwitching)
        m_afterSwitch.push_back(std::move(request));
    else if (!m_isOpening)
        request();
}

void SessionLink::requestClick(const std::vector<Action> &actions)
{
    const bool followsStep =
        m_shown.past && m_live.aheadFrom && m_shown.past->number >= m_live.aheadFrom->moment;
    if (m_shown.past && !followsStep)
        Q_EMIT branchRequested({m_shown.past->number, m_shown.view->now}, actions.front(),
                               m_shown.playing && !m_shown.isStepping);
    else
        Q_EMIT actionRequested(actions.front());
    for (std::size_t i = 1; i < actions.size(); ++i) {
        Q_EMIT joinRequested();
        Q_EMIT actionRequested(actions[i]);
    }
}

void SessionLink::setOpening(bool isOpening)
{
    m_isOpening = isOpening;
    if (!isOpening)
        return;
    m_afterSwitch.clear();
    catchUp();
}

void SessionLink::expectAnswers()
{
    m_expectsAnswers = true;
    const auto awaits = [this](auto request, bool switches) {
        connect(this, request, this, [this, switches] {
            awaitAnswer();
            m_isSwitching = m_isSwitching || (switches && isBehind());
        });
    };
    awaits(&SessionLink::actionRequested, false);
    awaits(&SessionLink::voterRequested, false);
    awaits(&SessionLink::playRequested, false);
    awaits(&SessionLink::pauseRequested, false);
    awaits(&SessionLink::stepRequested, false);
    awaits(&SessionLink::storyStepRequested, false);
    awaits(&SessionLink::stepEndRequested, false);
    awaits(&SessionLink::undoRequested, true);
    awaits(&SessionLink::redoRequested, true);
    awaits(&SessionLink::branchRequested, true);
    awaits(&SessionLink::playBranchRequested, true);
    awaits(&SessionLink::goToBranchRequested, true);
    awaits(&SessionLink::parentRequested, true);
    awaits(&SessionLink::repeatRequested, true);
    awaits(&SessionLink::goBackToMarkRequested, true);
}

/// One question is on its way at a time, so a thousand pasted commands cost two snapshots.
void SessionLink::awaitAnswer()
{
    if (!m_expectsAnswers || m_isOpening)
        return;
    m_asksAgain = std::exchange(m_isAsking, true);
    if (m_asksAgain)
        return;
    m_patience.start();
    Q_EMIT answerRequested();
}

void SessionLink::takeAnswer()
{
    m_isAsking = false;
    if (std::exchange(m_asksAgain, false))
        awaitAnswer();
    else
        catchUp();
}

void SessionLink::catchUp()
{
    m_patience.stop();
    m_isSwitching = false;
    for (auto &request : std::exchange(m_afterSwitch, {}))
        afterSwitch(std::move(request));
    if (!isBehind())
        Q_EMIT caughtUp();
}

void SessionLink::setLive(const Snapshot &snapshot)
{
    const Snapshot before = std::exchange(m_live, snapshot);
    m_live.feed.clear();
    Q_EMIT liveChanged(snapshot, before);
}

void SessionLink::show(Snapshot snapshot)
{
    constexpr qint64 kReadMillis = 50;
    const bool areTextsDue = !snapshot.playing || !m_shown.playing || !m_sinceTexts.isValid()
                             || m_sinceTexts.hasExpired(kReadMillis);
    std::vector<FeedLine> feed = std::exchange(snapshot.feed, {});
    m_shown = snapshot;
    snapshot.feed = std::move(feed);
    Q_EMIT frameChanged(snapshot);
    if (!areTextsDue)
        return;
    m_sinceTexts.start();
    Q_EMIT textsChanged(snapshot);
}

void SessionLink::beginSwitch(const Snapshot &next, bool isOtherRun)
{
    m_shown = {};
    Q_EMIT aboutToSwitch(next, isOtherRun);
}

} // namespace flotilla
