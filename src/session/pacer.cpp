#include "session/pacer.h"

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

/// The longest slice that takeVirtualTimeSlice() returns. The frame's deadline is checked between
/// slices, so they must be short.
constexpr double kSliceMicros = 5'000;
/// The most wall-clock time that counts for one frame, so that virtual time does not jump after the
/// computer has slept.
constexpr double kMostWallMicros = 100'000;
/// The virtual time that is due in each frame at infinite speed. It is more than a frame can run.
constexpr double kMostBudgetMicros = 1e12;

} // namespace

void Pacer::setSpeed(double speed, bool isSuggested)
{
    if (!isSuggested)
        m_userSpeed = speed;
    m_speed = speed;
    if (playsSteps())
        m_speed = m_userSpeed < 1 ? m_userSpeed : kNormalSpeed;
    m_dueVirtualMicros = 0; // The virtual time still due was computed for the old speed.
}

void Pacer::setFollowing(bool follows)
{
    m_isFollowingStory = follows;
    setSpeed(m_speed, true);
}

void Pacer::restoreUserSpeed()
{
    if (m_isFollowingStory)
        m_speed = m_userSpeed;
}

double Pacer::restart()
{
    const double seconds =
        m_wallTimer.isValid() ? static_cast<double>(m_wallTimer.nsecsElapsed()) / 1e9 : 0;
    m_dueVirtualMicros = 0;
    m_wallTimer.start();
    return seconds;
}

double Pacer::beginFrame()
{
    const double wallMicros =
        std::min(static_cast<double>(m_wallTimer.nsecsElapsed()) / 1000, kMostWallMicros);
    m_wallTimer.start();
    if (m_dueVirtualMicros >= kSliceMicros) // Drop the backlog of a frame that was too slow.
        m_dueVirtualMicros = 0;
    m_dueVirtualMicros =
        std::isinf(m_speed) ? kMostBudgetMicros : m_dueVirtualMicros + wallMicros * m_speed;
    return wallMicros / 1e6;
}

Duration Pacer::takeVirtualTimeSlice()
{
    const Duration slice{static_cast<std::int64_t>(std::min(m_dueVirtualMicros, kSliceMicros))};
    m_dueVirtualMicros -= static_cast<double>(slice.micros);
    return slice;
}

} // namespace flotilla
