#include "session/click_queue.h"

#include <utility>

namespace flotilla {

void ClickQueue::add(const Item &item)
{
    const bool isInPreviousClick = std::exchange(m_nextJoinsLastClick, false);
    m_isClickRefused = m_isClickRefused && isInPreviousClick;
    if (!m_isClickRefused)
        m_waitingActions.push_back({item, isInPreviousClick});
}

void ClickQueue::dropLastClick()
{
    for (bool isInPreviousClick = true; isInPreviousClick && !m_waitingActions.empty();
         m_waitingActions.pop_back())
        isInPreviousClick = m_waitingActions.back().isInPreviousClick;
}

void ClickQueue::clear(bool resumesClick)
{
    m_waitingActions.clear();
    m_hasUndoPoint = resumesClick;
}

ClickQueue::Item ClickQueue::take()
{
    QueuedItem oldest = std::move(m_waitingActions.front());
    m_waitingActions.pop_front();
    m_hasUndoPoint = m_hasUndoPoint && oldest.isInPreviousClick;
    return std::move(oldest.item);
}

bool ClickQueue::claimUndoPoint()
{
    return !std::exchange(m_hasUndoPoint, true);
}

} // namespace flotilla
