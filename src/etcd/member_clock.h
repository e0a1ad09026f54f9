#pragma once

#include "core/types.h"

#include <QElapsedTimer>

#include <algorithm>
#include <chrono>
#include <cmath>

namespace flotilla {

/// The time of a run on real members. It slows down and stops together with them.
class MemberClock {
public:
    MemberClock() { m_wallTimeSinceBase.start(); }

    [[nodiscard]] Instant now() const
    {
        return m_baseTime
               + Duration{std::llround(static_cast<double>(m_wallTimeSinceBase.nsecsElapsed())
                                       / 1000 * m_speed)};
    }
    /// Returns its time per wall-clock time, 0 to 1.
    [[nodiscard]] double speed() const { return m_speed; }
    [[nodiscard]] bool isStopped() const { return m_speed <= 0; }
    /// Returns the wall-clock time until it shows this time, at most an hour. It must not be stopped.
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
