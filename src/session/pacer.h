#pragma once

#include "core/types.h"
#include "explain/telling/step_clock.h"

#include <QElapsedTimer>

#include <algorithm>

namespace flotilla {

/// The speed of a session, and how much virtual time passes in a frame at a constant speed.
class Pacer {
public:
    /// Returns virtual time per wall-clock time; infinity: as fast as it can. With playsSteps(), see pace().
    [[nodiscard]] double speed() const { return m_speed; }
    [[nodiscard]] bool isFollowingStory() const { return m_isFollowingStory; }
    /// True if Play goes through the steps of the story, each at its own speed.
    [[nodiscard]] bool playsSteps() const { return m_isFollowingStory && m_speed < 1; }
    /// Returns how many times faster than normal a step is played.
    [[nodiscard]] double stepSpeedFactor() const { return std::min(m_speed, 1.0) / kNormalSpeed; }
    /// isSuggested: by a script. Steps keep the user's pace then.
    void setSpeed(double speed, bool isSuggested = false);
    void setFollowing(bool follows);
    /// Another run begins, and the user's speed returns.
    void restoreUserSpeed();
    /// Time begins to run, or stops. Returns the seconds since the last frame or restart.
    double restart();

    /// Adds what the wall clock has earned since the last frame. Returns the seconds since then.
    double beginFrame();
    /// Returns the virtual time to be run next; 0: this frame has run all that it may.
    [[nodiscard]] Duration takeVirtualTimeSlice();

private:
    QElapsedTimer m_wallTimer;
    double m_dueVirtualMicros = 0; ///< virtual time that has been earned and has not passed
    double m_speed = kNormalSpeed;
    double m_userSpeed = kNormalSpeed; ///< by the user
    bool m_isFollowingStory = false;
};

} // namespace flotilla
