#pragma once

#include "core/types.h"
#include "explain/telling/step_clock.h"

#include <QElapsedTimer>

#include <algorithm>

namespace flotilla {

/// Holds the speed of a session, and computes how much virtual time passes in each frame at a
/// constant speed.
class Pacer {
public:
    /// Returns the ratio of virtual time to wall-clock time; infinity means as fast as possible.
    /// While playsSteps() is true, stepSpeedFactor() applies instead.
    [[nodiscard]] double speed() const { return m_speed; }
    /// True if the option to play the story step by step is on. Whether steps are played also
    /// depends on the speed; see playsSteps().
    [[nodiscard]] bool isFollowingStory() const { return m_isFollowingStory; }
    /// True if the settings ask Play to go through the steps of the story, each at its own speed.
    /// The back end also needs Capabilities::repeats for that.
    [[nodiscard]] bool playsSteps() const { return m_isFollowingStory && m_speed < 1; }
    /// Returns how many times faster than normal a step is played.
    [[nodiscard]] double stepSpeedFactor() const { return std::min(m_speed, 1.0) / kNormalSpeed; }
    /// Sets the speed. `isSuggested` marks a speed that the user has not chosen, such as a
    /// script's. While isFollowingStory() is true, a suggested speed below 1 is replaced by the
    /// user's own speed, or by kNormalSpeed if the user's speed is 1 or more.
    void setSpeed(double speed, bool isSuggested = false);
    void setFollowing(bool follows);
    /// Returns to the speed that the user has chosen, if isFollowingStory() is true. Called when
    /// another run begins.
    void restoreUserSpeed();
    /// Restarts the wall-clock timer and clears the budget of virtual time. Returns the seconds
    /// since the last frame or restart.
    double restart();

    /// Adds the virtual time that is due for this frame to the budget. A large backlog from a slow
    /// frame is dropped. Returns the wall-clock seconds since the last frame or restart, at most
    /// 0.1.
    double beginFrame();
    /// Takes the next slice of virtual time from the budget. Returns 0 when the frame's budget is
    /// used up.
    [[nodiscard]] Duration takeVirtualTimeSlice();

private:
    QElapsedTimer m_wallTimer;
    double m_dueVirtualMicros = 0; ///< Virtual time that is due but has not passed yet.
    double m_speed = kNormalSpeed;
    /// The user's own speed, which a suggested speed does not overwrite.
    double m_userSpeed = kNormalSpeed;
    bool m_isFollowingStory = false;
};

} // namespace flotilla
