#include "etcd/proxy/traffic_shaper.h"

#include <algorithm>
#include <vector>

namespace flotilla {

TrafficShaper::TrafficShaper(const MemberClock &clock, Listener listener, std::uint64_t seed)
    : m_clock(clock), m_listener(std::move(listener)), m_random(seed)
{
    m_links.setTraits({.delayMin = {}, .delayMax = {}});
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &TrafficShaper::forwardDueMessages);
}

Duration TrafficShaper::randomDelay(const LinkTraits &traits)
{
    std::uniform_int_distribution<std::int64_t> micros(traits.delayMin.micros,
                                                       traits.delayMax.micros);
    return {micros(m_random)};
}

void TrafficShaper::enqueue(std::uint32_t id, NodeId from, NodeId to,
                            InterceptedMessage intercepted)
{
    const LinkTraits &traits = m_links.traits(from, to);
    const Instant now = m_clock.now();
    const std::pair link(from, to);
    QueuedMessage &queued =
        m_queued[id] = {from, to, std::move(intercepted), now + randomDelay(traits)};
    if (!m_links.isUp(from, to))
        return drop(id, DropReason::Partition);
    if (!m_links.isManual() && std::uniform_real_distribution<>()(m_random) < traits.loss)
        return drop(id, DropReason::Loss);
    if (m_links.isManual() || m_heldLinks.contains(link)) {
        queued.due = Instant::never();
        return;
    }
    // A random delay must not let a message overtake an earlier one on the same link.
    Instant &last = m_lastDueByLink[link];
    queued.due = last = std::max(queued.due, last);
    // After a hold, the link's earlier messages are due but still wait for the timer.
    const auto goesFirst = [&](const auto &other) {
        return other.first < id && other.second.due <= now
               && Link(other.second.from, other.second.to) == link;
    };
    if (queued.due <= now && !m_clock.isStopped() && std::ranges::none_of(m_queued, goesFirst))
        release(id);
    else
        updateTimer();
}

void TrafficShaper::dropOnCutLinks()
{
    std::vector<std::uint32_t> cut;
    for (const auto &[id, queued] : m_queued)
        if (!m_links.isUp(queued.from, queued.to))
            cut.push_back(id);
    for (const std::uint32_t id : cut)
        drop(id, DropReason::Partition);
}

void TrafficShaper::hold(Link link, bool held)
{
    if (held)
        m_heldLinks.insert(link);
    else
        m_heldLinks.erase(link);
    for (auto &[id, queued] : m_queued)
        if (Link(queued.from, queued.to) == link)
            queued.due = held ? Instant::never() : m_clock.now();
    updateTimer();
}

void TrafficShaper::hold(std::uint32_t id)
{
    if (const auto found = m_queued.find(id); found != m_queued.end())
        found->second.due = Instant::never();
}

void TrafficShaper::release(std::uint32_t id)
{
    const auto taken = m_queued.extract(id);
    if (!taken)
        return;
    if (taken.mapped().intercepted.forward())
        m_listener.forwarded(id);
    else
        m_listener.dropped(id, DropReason::Closed);
}

void TrafficShaper::drop(std::uint32_t id, DropReason reason)
{
    const auto taken = m_queued.extract(id);
    if (!taken)
        return;
    taken.mapped().intercepted.discard(reason == DropReason::Partition);
    m_listener.dropped(id, reason);
}

void TrafficShaper::delay(std::uint32_t id, Duration by)
{
    const auto found = m_queued.find(id);
    if (found == m_queued.end())
        return;
    Instant &due = found->second.due;
    due = (due.isNever() ? m_clock.now() : due) + by;
    updateTimer();
}

void TrafficShaper::releaseAll()
{
    std::vector<std::uint32_t> held;
    for (const auto &[id, queued] : m_queued)
        if (queued.due.isNever())
            held.push_back(id);
    for (const std::uint32_t id : held)
        release(id);
}

void TrafficShaper::clear()
{
    m_queued.clear();
    m_lastDueByLink.clear();
    m_heldLinks.clear();
    m_timer.stop();
}

void TrafficShaper::forwardDueMessages()
{
    std::vector<std::uint32_t> due;
    const Instant now = m_clock.now();
    for (const auto &[id, queued] : m_queued)
        if (queued.due <= now)
            due.push_back(id);
    for (const std::uint32_t id : due)
        release(id);
    updateTimer();
}

void TrafficShaper::updateTimer()
{
    Instant next = Instant::never();
    for (const auto &[id, queued] : m_queued)
        next = std::min(next, queued.due);
    if (next.isNever() || m_clock.isStopped())
        m_timer.stop();
    else
        m_timer.start(m_clock.wallTimeUntil(next));
}

} // namespace flotilla
