#pragma once

#include "core/types.h"

#include <QElapsedTimer>

#include <cmath>

namespace flotilla {

/// How many times faster than chosen the time passes while there is nothing to watch.
///
/// It gathers way smoothly, slows down ahead of what can be seen coming, and at once for what can't.
class FollowPace {
public:
    /// One frame: so much time on the wall has passed since the last. ahead: virtual time until
    /// something worth being watched; 0: it is under way; negative: none can be seen coming.
    /// Returns the factor.
    double take(double wallMicros, double chosenSpeed, Duration ahead);
    /// Something has come unannounced.
    void stop();

    [[nodiscard]] double factor() const { return m_factor; }

private:
    double m_factor = 1;
    double m_calmMicros = 0; ///< on the wall, since there was something to watch
};

/// How much virtual time passes in a frame: at the speed that the user chose, or at the automatic one, which is
/// faster while there is nothing to watch.
class Pacer {
public:
    /// Returns virtual time per wall-clock time; infinity: as fast as it can.
    [[nodiscard]] double speed() const { return m_speed; }
    [[nodiscard]] double effectiveSpeed() const { return m_speed * m_followPace.factor(); }
    [[nodiscard]] bool follows() const { return m_follows; }
    /// hurries: waits for a timer pass quickly, since the user has not chosen this speed. Otherwise the
    /// automatic speed ends.
    void setSpeed(double speed, bool hurries = false);
    void setFollowing(bool follows);
    /// Another run begins. The automatic speed no longer starts from what a script has suggested.
    void forgetSuggestion();
    /// Time begins to run, or stops.
    void restart();

    /// True if beginFrame() wants to know what comes.
    [[nodiscard]] bool looksAhead() const
    {
        return (m_follows || m_hurries) && !std::isinf(m_speed);
    }
    /// Adds what the wall clock has earned since the last frame. ahead: as in FollowPace::take().
    /// Returns the seconds since then.
    double beginFrame(Duration ahead);
    /// Lets this frame run at most so much virtual time.
    void limitTo(Duration most);
    /// Returns the virtual time to be run next; 0: this frame has run all that it may.
    [[nodiscard]] Duration takeSlice();
    /// Something to watch has come: no more haste.
    void slowDown();

private:
    QElapsedTimer m_wall;
    double m_owedMicros = 0; ///< virtual time that has been earned and has not passed
    double m_speed = 0.02;
    bool m_follows = false;
    bool m_hurries = false;
    FollowPace m_followPace;
};

} // namespace flotilla
