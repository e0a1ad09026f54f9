#include "session/session_link.h"

namespace flotilla {

void SessionLink::act(const Action &action)
{
    if (m_isOpening)
        return;
    const bool followsStep =
        m_shown.past && m_live.aheadFrom && m_shown.past->number >= m_live.aheadFrom->moment;
    if (m_shown.past && !followsStep)
        Q_EMIT branchRequested({m_shown.past->number, m_shown.view->now}, action,
                               m_shown.playing && !m_shown.isStepping, m_shown.switches);
    else
        Q_EMIT actionRequested(action);
}

void SessionLink::actAlso(const Action &action)
{
    if (m_isOpening)
        return;
    Q_EMIT joinRequested();
    Q_EMIT actionRequested(action);
}

void SessionLink::actAll(const std::vector<Action> &actions)
{
    for (const Action &action : actions) {
        if (&action == &actions.front())
            act(action);
        else
            actAlso(action);
    }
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
