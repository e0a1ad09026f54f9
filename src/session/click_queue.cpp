#include "session/click_queue.h"

#include <utility>

namespace flotilla {

void ClickQueue::add(const Item &item)
{
    const bool isJoined = std::exchange(m_joinsNext, false);
    m_isRefused = m_isRefused && isJoined;
    if (!m_isRefused)
        m_waiting.push_back({item, isJoined});
}

void ClickQueue::dropLastClick()
{
    for (bool isJoined = true; isJoined && !m_waiting.empty(); m_waiting.pop_back())
        isJoined = m_waiting.back().isJoined;
}

void ClickQueue::clear(bool resumesClick)
{
    m_waiting.clear();
    m_hasUndo = resumesClick;
}

ClickQueue::Item ClickQueue::take()
{
    Waiting oldest = std::move(m_waiting.front());
    m_waiting.pop_front();
    m_hasUndo = m_hasUndo && oldest.isJoined;
    return std::move(oldest.item);
}

bool ClickQueue::claimUndo()
{
    return !std::exchange(m_hasUndo, true);
}

} // namespace flotilla
