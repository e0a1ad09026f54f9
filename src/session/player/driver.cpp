#include "session/player/driver.h"

#include "core/hash.h"
#include "session/player/faults.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Commands per second of virtual time, on average.
constexpr double kCommandsPerSecond = 3;
/// Each command takes seconds to tell, so the first fault does not wait for many.
constexpr std::int64_t kFirstFaultSooner = 10;
constexpr double kLeastPerSecond = 0.001;
constexpr double kMostPerSecond = 1000;

/// Returns a pause from a quarter to seven quarters of the mean.
Duration pauseOf(std::uint64_t hash, double perSecond)
{
    const double mean = 1e6 / std::clamp(perSecond, kLeastPerSecond, kMostPerSecond);
    const auto quarter = std::max<std::int64_t>(static_cast<std::int64_t>(mean / 4), 1);
    return {scaled(hash, quarter, 7 * quarter)};
}

} // namespace

void Driver::setAutopilot(const Autopilot &autopilot, Instant now)
{
    const Autopilot before = std::exchange(m_autopilot, autopilot);
    if (before == autopilot)
        return;
    if (!before.on || before.seed != autopilot.seed)
        m_isFlying = false;
    else
        m_faults.next = std::min(m_faults.next, now + faultPause());
}

Instant Driver::nextAction() const
{
    return m_autopilot.on && m_isFlying ? std::min(m_faults.next, m_work.next) : Instant::never();
}

Duration Driver::faultPause() const
{
    return pauseOf(hashOf(m_autopilot.seed, Draw::AutopilotPause, m_faults.count),
                   m_autopilot.faultsPerSecond);
}

Duration Driver::workPause() const
{
    return pauseOf(hashOf(m_autopilot.seed, Draw::AutopilotWork, m_work.count), kCommandsPerSecond);
}

Result<Done> Driver::advance(Backend &backend, Instant until, std::uint64_t &events)
{
    if (backend.can().isRealTime() && !m_members.isIdle()) // its events come between the calls
        if (auto tended = tendMembers(backend); !tended)
            return tended;
    if (script())
        return playScript(backend, until, events);
    if (m_autopilot.on && !std::exchange(m_isFlying, true)) {
        m_faults = m_work = {};
        m_faults.next = backend.state().now + Duration{faultPause().micros / kFirstFaultSooner};
        m_work.next = backend.state().now + workPause();
    }
    for (Instant next = nextAction(); next < until; next = nextAction()) {
        auto done = pass(backend, next, events);
        if (!done || events == 0)
            return done;
        if (events != kAllEvents)
            done = backend.run(next);
        if (done)
            done = applyDueAction(backend, events);
        if (!done || events == 0)
            return done;
    }
    return pass(backend, until, events);
}

Driver Driver::rewoundTo(const RunPlace &place) const
{
    Driver earlier;
    earlier.m_members = m_members.rewoundTo(place);
    return earlier;
}

Result<Done> Driver::tendMembers(Backend &backend)
{
    const auto hasSent = m_members.tend(backend);
    if (!hasSent)
        return hasSent.error();
    if (*hasSent) // it is the user's action, and may be the task of a lesson
        takeAction(backend);
    return Done{};
}

Result<Done> Driver::playScript(Backend &backend, Instant until, std::uint64_t &events)
{
    while (!m_members.isIdle() && events > 0 && !backend.can().isRealTime()) {
        std::uint64_t one = 1;
        auto done = m_script->advance(backend, until, one);
        if (!done || one > 0) // a further call would turn the page that the script has stopped at
            return done;
        events -= events == kAllEvents ? 0 : 1;
        done = tendMembers(backend);
        if (!done || !script())
            return done;
    }
    return events > 0 ? m_script->advance(backend, until, events) : Done{};
}

Result<Done> Driver::pass(Backend &backend, Instant until, std::uint64_t &events)
{
    while (!m_members.isIdle() && events > 0 && !backend.can().isRealTime()) {
        std::uint64_t one = 1;
        auto done = passEvents(backend, until, one);
        if (done && one > 0)
            break;
        events -= events == kAllEvents ? 0 : 1;
        if (done)
            done = tendMembers(backend);
        if (!done)
            return done;
    }
    return passEvents(backend, until, events);
}

/// A refused action, and a server that cannot start, do not stop the autopilot.
Result<Done> Driver::applyDueAction(Backend &backend, std::uint64_t &events)
{
    const Engine &engine = *backend.engine();
    const bool isFault = m_faults.next <= m_work.next;
    Stream &stream = isFault ? m_faults : m_work;
    const auto action = (isFault ? drawFault : drawWork)(engine, m_autopilot.seed, stream.count++);
    stream.next = std::max(stream.next, engine.now()) + (isFault ? faultPause() : workPause());
    if (!action)
        return Done{};
    const auto done = backend.applyAs(Author::Autopilot, *action);
    events -= events == kAllEvents ? 0 : 1;
    if (!done && done.error().fault == Fault::Environment
        && !std::holds_alternative<act::Restart>(*action))
        return done.error();
    return Done{};
}

} // namespace flotilla
