#pragma once

#include "core/types.h"

#include <QElapsedTimer>

#include <algorithm>
#include <chrono>
#include <cmath>

namespace flotilla {

/// The clock of a run on real etcd members. It follows the wall clock at an adjustable speed, so
/// that the run can be slowed down or paused.
class MemberClock {
public:
    MemberClock() { m_wallTimeSinceBase.start(); }

    [[nodiscard]] Instant now() const
    {
        return m_baseTime
               + Duration{std::llround(static_cast<double>(m_wallTimeSinceBase.nsecsElapsed())
                                       / 1000 * m_speed)};
    }
    /// Returns the clock's speed relative to the wall clock, from 0 (stopped) to 1.
    [[nodiscard]] double speed() const { return m_speed; }
    [[nodiscard]] bool isStopped() const { return m_speed <= 0; }
    /// Returns the wall-clock time until this clock reaches `at`, at most one hour. The clock must
    /// not be stopped.
    [[nodiscard]] std::chrono::milliseconds wallTimeUntil(Instant at) const
    {
        const double millis = static_cast<double>((at - now()).micros) / 1000 / m_speed;
        return std::chrono::milliseconds(std::llround(std::ceil(std::clamp(millis, 0.0, 3.6e6))));
    }

    void set(Instant at)
    {
        m_baseTime = at;
        m_wallTimeSinceBase.start();
    }
    void setSpeed(double speed)
    {
        set(now());
        m_speed = speed;
    }

private:
    QElapsedTimer m_wallTimeSinceBase;
    Instant m_baseTime;
    double m_speed = 1;
};

} // namespace flotilla
