#include "servers/link/awake_timeout.h"

namespace flotilla {

namespace {

/// The number of timer intervals in one timeout. The first tick may come at any time after start(),
/// so the timeout expires one tick later than this number.
constexpr int kTicksPerTimeout = 4;

} // namespace

AwakeTimeout::AwakeTimeout(std::chrono::milliseconds timeout, QObject *parent) : QObject(parent)
{
    m_timer.setInterval(timeout / kTicksPerTimeout);
    connect(&m_timer, &QTimer::timeout, this, &AwakeTimeout::tick);
}

void AwakeTimeout::start()
{
    m_isCounting = true;
    m_ticks = 0;
    if (!m_timer.isActive())
        m_timer.start();
}

void AwakeTimeout::tick()
{
    if (!m_isCounting) {
        m_timer.stop();
        return;
    }
    if (++m_ticks <= kTicksPerTimeout)
        return;
    stop();
    Q_EMIT expired();
}

} // namespace flotilla
