#include "session/stage.h"

namespace flotilla {

void Stage::shown()
{
    m_isShown = true;
    if (std::exchange(m_isStale, false))
        offerSnapshot();
}

void Stage::offerSnapshot()
{
    if (std::exchange(m_isShown, false))
        Q_EMIT snapshotTaken(snapshot());
    else
        m_isStale = true;
}

} // namespace flotilla
