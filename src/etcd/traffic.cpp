#include "etcd/traffic.h"

#include <algorithm>
#include <chrono>
#include <vector>

namespace flotilla {

namespace {

constexpr std::int64_t kNanosPerMicro = 1000;

} // namespace

Traffic::Traffic(Listener listener) : m_listener(std::move(listener))
{
    LinkTraits traits;
    traits.delayMin = traits.delayMax = Duration{};
    m_links.setTraits(traits);
    m_clock.start();
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &Traffic::passDue);
}

std::int64_t Traffic::delayOf(const LinkTraits &traits)
{
    std::uniform_int_distribution<std::int64_t> micros(traits.delayMin.micros,
                                                       traits.delayMax.micros);
    return traits.delayMax.micros == 0 ? 0 : micros(m_random) * kNanosPerMicro;
}

void Traffic::take(std::uint32_t id, NodeId from, NodeId to, Parcel parcel)
{
    const LinkTraits &traits = m_links.traits(from, to);
    const std::int64_t now = m_clock.nsecsElapsed();
    const std::pair link(from, to);
    Waiting &waiting = m_waiting[id] = {from, to, std::move(parcel), now + delayOf(traits)};
    if (!m_links.isUp(from, to))
        return drop(id, DropReason::Partition);
    if (std::uniform_real_distribution<>()(m_random) < traits.loss)
        return drop(id, DropReason::Loss);
    if (m_links.isManual() || m_held[link]) {
        waiting.dueNanos = kHeld;
        return;
    }
    // A link keeps its order.
    std::int64_t &last = m_last[link];
    waiting.dueNanos = last = std::max(waiting.dueNanos, last);
    if (waiting.dueNanos <= now)
        release(id);
    else
        schedule();
}

void Traffic::applyLinks()
{
    std::vector<std::uint32_t> cut;
    for (const auto &[id, waiting] : m_waiting)
        if (!m_links.isUp(waiting.from, waiting.to))
            cut.push_back(id);
    for (const std::uint32_t id : cut)
        drop(id, DropReason::Partition);
}

void Traffic::hold(NodeId from, NodeId to, bool held)
{
    m_held[{from, to}] = held;
}

void Traffic::release(std::uint32_t id)
{
    const auto found = m_waiting.find(id);
    if (found == m_waiting.end())
        return;
    const Parcel parcel = std::move(found->second.parcel);
    m_waiting.erase(found);
    if (parcel.pass())
        m_listener.passed(id);
    else
        m_listener.dropped(id, DropReason::Crash);
}

void Traffic::drop(std::uint32_t id, DropReason reason)
{
    const auto found = m_waiting.find(id);
    if (found == m_waiting.end())
        return;
    const Parcel parcel = std::move(found->second.parcel);
    m_waiting.erase(found);
    parcel.refuse();
    m_listener.dropped(id, reason);
}

void Traffic::delay(std::uint32_t id, Duration by)
{
    const auto found = m_waiting.find(id);
    if (found == m_waiting.end())
        return;
    const std::int64_t due = found->second.dueNanos;
    const std::int64_t from = due == kHeld ? m_clock.nsecsElapsed() : due;
    found->second.dueNanos = from + by.micros * kNanosPerMicro;
    schedule();
}

void Traffic::releaseAll()
{
    std::vector<std::uint32_t> held;
    for (const auto &[id, waiting] : m_waiting)
        if (waiting.dueNanos == kHeld)
            held.push_back(id);
    for (const std::uint32_t id : held)
        release(id);
}

void Traffic::forget()
{
    m_waiting.clear();
    m_last.clear();
    m_timer.stop();
}

void Traffic::passDue()
{
    std::vector<std::uint32_t> due;
    const std::int64_t now = m_clock.nsecsElapsed();
    for (const auto &[id, waiting] : m_waiting)
        if (waiting.dueNanos <= now)
            due.push_back(id);
    for (const std::uint32_t id : due)
        release(id);
    schedule();
}

void Traffic::schedule()
{
    std::int64_t next = kHeld;
    for (const auto &[id, waiting] : m_waiting)
        next = std::min(next, waiting.dueNanos);
    if (next == kHeld)
        return m_timer.stop();
    const auto left =
        std::chrono::nanoseconds(std::max<std::int64_t>(next - m_clock.nsecsElapsed(), 0));
    m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(left));
}

} // namespace flotilla
