#include "etcd/etcd_cluster.h"

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

/// How long a stopped member runs when it is woken to handle its messages or a tick.
constexpr std::chrono::milliseconds kAwakeDuration{8};

} // namespace

void EtcdCluster::setSpeed(double speed)
{
    m_clock.setSpeed(std::min(speed, 1.0));
    m_traffic.updateTimer();
    if (speed > 0 && speed < 1)
        m_tickTimer.start(m_clock.wallTimeUntil(m_nextTick));
    else
        m_tickTimer.stop();
    stopOrResumeMembers();
}

/// Wakes the members briefly to let them take a Raft tick; paused members stay stopped. etcd ticks
/// once per heartbeat interval of wall-clock time, and does not make up for the ticks that it
/// missed while stopped. So these wake-ups are about one heartbeat interval apart on the run's
/// clock.
void EtcdCluster::tickMembers()
{
    wakeMembers(NodeSet::first(m_members.size()));
    m_nextTick = now() + m_options.heartbeat + Duration::millis(kAwakeDuration.count());
    if (!m_clock.isStopped())
        m_tickTimer.start(m_clock.wallTimeUntil(m_nextTick));
}

void EtcdCluster::wakeMembers(NodeSet members)
{
    m_awakeMembers = members;
    stopOrResumeMembers();
    if (!members.empty())
        m_suspendAwakeMembersTimer.start(kAwakeDuration);
}

void EtcdCluster::stopOrResumeMembers()
{
    if (!m_hasTraceBegun)
        return;
    for (const ServerView &server : state().servers()) {
        MemberProcess &process = member(server.id).process;
        if (server.paused || (m_clock.speed() < 1 && !m_awakeMembers.contains(server.id)))
            process.stop();
        else if (process.isStopped())
            process.resume();
    }
}

void EtcdCluster::step()
{
    setSpeed(0);
    const auto &queued = m_traffic.queued();
    const auto next =
        std::ranges::min_element(queued, {}, [](const auto &one) { return one.second.due; });
    const Instant later = now() + Duration::millis(kAwakeDuration.count());
    if (next == queued.end() || next->second.due > std::max(later, m_nextTick)) {
        m_clock.set(std::max(later, m_nextTick));
        return tickMembers();
    }
    m_clock.set(std::max(later, next->second.due));
    // Also forward the heartbeats and heartbeat replies that are due for the same receiver. A
    // leader usually sends heartbeats when it is woken, so they and their replies would pile up if
    // each step forwarded just one message.
    const NodeId to = next->second.to;
    std::vector<std::uint32_t> ids{next->first};
    for (const auto &[id, other] : queued) {
        const WireType type = other.intercepted.message.type;
        if (other.to == to && other.due <= now()
            && (type == WireType::Heartbeat || type == WireType::HeartbeatResp))
            ids.push_back(id);
    }
    for (const std::uint32_t id : ids)
        m_traffic.release(id);
    wakeMembers(only(to));
}

} // namespace flotilla
