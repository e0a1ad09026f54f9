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

NodeSet removedAmong(const std::vector<ServerView> &servers, Index after)
{
    NodeSet removed;
    for (const ServerView &server : servers)
        if (const auto committed = server.log.membersAt(server.status.commitIndex);
            server.up && committed && committed->index > after
            && server.status.commitIndex >= committed->index) {
            after = committed->index;
            removed = NodeSet::first(servers.size()) - committed->configuration.members();
        }
    return removed;
}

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
    if (Runner *running = script())
        return running->advance(backend, until, events);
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

void Driver::stopWhenRemoved(NodeSet servers, const ServerView &leader)
{
    if (m_leaving.empty())
        m_leavingAfter = leader.status.commitIndex;
    m_leaving = m_leaving | servers;
}

Driver Driver::onlyRemovals() const
{
    Driver plain;
    plain.m_leaving = m_leaving;
    plain.m_leavingAfter = m_leavingAfter;
    return plain;
}

Result<Done> Driver::pass(Backend &backend, Instant until, std::uint64_t &events)
{
    while (!m_leaving.empty() && events > 0) {
        std::uint64_t one = 1;
        auto done = passEvents(backend, until, one);
        if (done && one > 0)
            break;
        events -= events == kAllEvents ? 0 : 1;
        if (done)
            done = stopRemoved(backend);
        if (!done)
            return done;
    }
    return passEvents(backend, until, events);
}

Result<Done> Driver::stopRemoved(Backend &backend)
{
    const std::vector<ServerView> &servers = backend.state().servers;
    const NodeSet removed = m_leaving & removedAmong(servers, m_leavingAfter);
    m_leaving = m_leaving - removed;
    // A new leader that has committed its own entry has settled the change of the one before.
    if (const ServerView *leader = leaderAmong(servers);
        leader && !leader->changesMembers
        && leader->log.termAt(leader->status.commitIndex) == leader->status.currentTerm)
        m_leaving = {};
    Result<Done> done = Done{};
    removed.forEach([&](NodeId id) {
        if (!done || !servers[id.value].up)
            return;
        if (const auto stopped = backend.apply(act::Crash{id}); !stopped)
            done = stopped.error();
    });
    return done;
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
