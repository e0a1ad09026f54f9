#include "session/pacer.h"

#include "explain/narration.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Virtual time that is run at once; short, so that no frame is held up.
constexpr double kSliceMicros = 5'000;
/// After a pause of the wall clock (a laptop's lid) time does not jump.
constexpr double kMostWallMicros = 100'000;
/// More virtual time than can pass in one frame: as fast as it can.
constexpr double kMostOwedMicros = 1e12;

/// A wait passes so many times faster, and heartbeats without end so many times.
constexpr double kMostFactor = 20;
constexpr double kCalmFactor = 4;
/// The eye stays so long with what has happened.
constexpr double kLingerMicros = 400'000;
/// The factor grows e-fold in so long, and shrinks e-fold ahead of something.
constexpr double kGatherMicros = 300'000;
constexpr double kBrakeMicros = 250'000;

} // namespace

double FollowPace::take(double wallMicros, double chosenSpeed, Duration ahead)
{
    if (ahead.micros == 0)
        stop();
    m_calmMicros += wallMicros;
    if (m_calmMicros < kLingerMicros)
        return m_factor = 1;
    double most = kCalmFactor;
    if (ahead.micros > 0)
        most =
            std::min(kMostFactor, static_cast<double>(ahead.micros) / (chosenSpeed * kBrakeMicros));
    m_factor = std::min(m_factor * std::exp(wallMicros / kGatherMicros), std::max(most, 1.0));
    return m_factor;
}

void FollowPace::stop()
{
    m_factor = 1;
    m_calmMicros = 0;
}

void Pacer::setSpeed(double speed, bool hurries)
{
    m_hurries = hurries;
    m_follows = m_follows && hurries;
    m_speed = speed;
    m_owedMicros = 0; // it was earned at another speed
}

void Pacer::setFollowing(bool follows)
{
    m_follows = follows;
    m_followPace.stop();
    if (follows && !m_hurries)
        m_speed = Narration::kSpeed;
}

void Pacer::forgetSuggestion()
{
    m_hurries = m_hurries && !m_follows;
    setFollowing(m_follows);
}

void Pacer::restart()
{
    m_followPace.stop();
    m_owedMicros = 0;
    m_wall.start();
}

double Pacer::beginFrame(Duration ahead)
{
    const double wallMicros =
        std::min(static_cast<double>(m_wall.nsecsElapsed()) / 1000, kMostWallMicros);
    m_wall.start();
    if (m_owedMicros >= kSliceMicros) // what could not be done in one frame is not owed
        m_owedMicros = 0;
    if (m_hurries && ahead < Duration{}) // the script knows what is worth watching
        ahead = {};
    const double factor = looksAhead() ? m_followPace.take(wallMicros, m_speed, ahead) : 1;
    m_owedMicros =
        std::isinf(m_speed) ? kMostOwedMicros : m_owedMicros + wallMicros * m_speed * factor;
    return wallMicros / 1e6;
}

void Pacer::limitTo(Duration most)
{
    m_owedMicros = std::min(m_owedMicros, static_cast<double>(most.micros));
}

Duration Pacer::takeSlice()
{
    const Duration slice{static_cast<std::int64_t>(std::min(m_owedMicros, kSliceMicros))};
    m_owedMicros -= static_cast<double>(slice.micros);
    return slice;
}

void Pacer::slowDown()
{
    if (m_followPace.factor() > 1)
        m_owedMicros = 0; // it was earned at another speed
    m_followPace.stop();
}

} // namespace flotilla
