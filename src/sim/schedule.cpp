#include "sim/schedule.h"

#include "core/hash.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <span>

namespace flotilla {

namespace {

/// A reordered message may come later by up to this many times its link's longest latency.
constexpr std::int64_t kReorderStretch = 3;
constexpr std::int64_t kLongReorderStretch = 30;

constexpr std::uint8_t kHeldByPause = 1;
constexpr std::uint8_t kHeldByDisk = 2;

std::uint64_t drawFor(std::uint64_t seedOfKind, NodeId from, NodeId to, LinkSequence sequence,
                      std::uint32_t copy)
{
    return combine(combine(seedOfKind, std::uint64_t{from.value} << 8 | to.value),
                   std::uint64_t{sequence} << 32 | copy);
}

std::uint64_t draw(std::uint64_t seed, Draw what, NodeId from, NodeId to, LinkSequence sequence,
                   std::uint32_t copy = 0)
{
    return drawFor(hashOf(seed, what), from, to, sequence, copy);
}

Duration latencyOf(std::uint64_t drawn, const LinkTraits &traits)
{
    return {
        std::max<std::int64_t>(scaled(drawn, traits.delayMin.micros, traits.delayMax.micros), 1)};
}

} // namespace

Duration drawLatency(std::uint64_t seed, const LinkTraits &traits, NodeId from, NodeId to,
                     LinkSequence sequence, std::uint32_t copy)
{
    return latencyOf(draw(seed, Draw::Latency, from, to, sequence, copy), traits);
}

Schedule::Schedule(std::uint64_t seed) : m_seed(seed), m_latencySeed(hashOf(seed, Draw::Latency))
{
    m_timers.fill(Instant::never());
}

void Schedule::reseed(std::uint64_t seed)
{
    m_seed = seed;
    m_latencySeed = hashOf(seed, Draw::Latency);
}

void Schedule::setTimer(NodeId endpoint, Instant due)
{
    m_noTimerBefore = std::min(m_noTimerBefore, due);
    if (!std::exchange(m_timers[endpoint.value], due).isNever())
        return; // it is listed already
    const auto place = std::lower_bound(m_endpoints.begin(), m_endpoints.end(), endpoint);
    if (place == m_endpoints.end() || *place != endpoint)
        m_endpoints.insert(place, endpoint);
}

void Schedule::setPaused(NodeId endpoint, bool paused)
{
    m_paused[endpoint.value] = paused;
    if (!paused)
        m_noTimerBefore = std::min(m_noTimerBefore, timer(endpoint));
    setHold(endpoint, kHeldByPause, paused);
}

void Schedule::setBlocked(NodeId endpoint, bool blocked)
{
    setHold(endpoint, kHeldByDisk, blocked);
}

void Schedule::setHold(NodeId endpoint, std::uint8_t reason, bool holds)
{
    std::uint8_t &reasons = m_holds[endpoint.value];
    reasons = static_cast<std::uint8_t>(holds ? reasons | reason : reasons & ~reason);
    std::erase(m_released, endpoint);
    if (reasons == 0 && !m_parked[endpoint.value].empty())
        m_released.push_back(endpoint);
}

/// Parked frames return only when they come first, since their receiver may block again after each.
void Schedule::unpark()
{
    for (const NodeId endpoint : m_released) {
        std::vector<Item> &parked = m_parked[endpoint.value];
        while (!parked.empty() && (m_heap.empty() || !(parked.front() > m_heap.front()))) {
            std::pop_heap(parked.begin(), parked.end(), std::greater<>());
            m_heap.push_back(parked.back());
            std::push_heap(m_heap.begin(), m_heap.end(), std::greater<>());
            parked.pop_back();
        }
    }
    std::erase_if(m_released, [this](NodeId id) { return m_parked[id.value].empty(); });
}

bool Schedule::drawsLoss(const LinkTraits &traits, const Message &m, LinkSequence s) const
{
    return traits.loss > 0 && happens(draw(m_seed, Draw::Loss, m.from, m.to, s), traits.loss);
}

bool Schedule::drawsDuplicate(const LinkTraits &traits, const Message &m, LinkSequence s) const
{
    return traits.dup > 0 && happens(draw(m_seed, Draw::Duplication, m.from, m.to, s), traits.dup);
}

void Schedule::drawArrival(Flight &flight, const LinkTraits &traits, Instant now)
{
    const Message &m = *flight.message;
    const auto hash = [&](Draw what) {
        return draw(m_seed, what, m.from, m.to, flight.sequence, flight.copy);
    };
    Instant due =
        now + latencyOf(drawFor(m_latencySeed, m.from, m.to, flight.sequence, flight.copy), traits);
    flight.reordered = traits.reorder > 0 && happens(hash(Draw::Reordering), traits.reorder);
    if (flight.reordered) {
        const auto stretch = traits.longReorder ? kLongReorderStretch : kReorderStretch;
        due =
            due + Duration{scaled(hash(Draw::ReorderLatency), 0, traits.delayMax.micros * stretch)};
    } else {
        Instant &last = m_lastArrival[link(m)];
        due = last = std::max(due, last);
    }
    flight.due = due;
}

EventKey Schedule::keyOf(const Flight &flight)
{
    return {*flight.due,          flight.message->to, EventKind::Frame,
            flight.message->from, flight.sequence,    flight.copy};
}

std::uint64_t Schedule::bytesName(const Flight &flight)
{
    return std::uint64_t{flight.message->from.value} << 40
           | std::uint64_t{flight.message->to.value} << 32 | flight.sequence;
}

Schedule::Handle Schedule::add(Flight flight)
{
    newFlight() = std::move(flight);
    return addNew();
}

Flight &Schedule::newFlight()
{
    if (m_free.empty()) {
        m_free.push_back(static_cast<std::uint32_t>(m_slots.size()));
        m_slots.emplace_back();
    }
    return m_slots[m_free.back()].flight;
}

Schedule::Handle Schedule::addNew()
{
    const std::uint32_t place = m_free.back();
    m_free.pop_back();
    Slot &slot = m_slots[place];
    slot.used = true;
    ++m_count;
    const Handle handle{place, slot.generation};
    if (slot.flight.copy > 0) {
        auto [copies, isNew] = m_copies.try_emplace(bytesName(slot.flight));
        copies->second.alive += isNew ? 2 : 1;
        copies->second.last = std::max(copies->second.last, slot.flight.copy);
    }
    push(handle);
    return handle;
}

void Schedule::push(Handle handle)
{
    const Flight &flight = m_slots[handle.slot].flight;
    if (!flight.due)
        return;
    m_heap.push_back({keyOf(flight), handle});
    std::push_heap(m_heap.begin(), m_heap.end(), std::greater<>());
}

/// As std::pop_heap, but the earlier child is chosen without a branch, which would be guessed wrong half the time.
void Schedule::pop()
{
    const std::span items(m_heap);
    const std::size_t last = items.size() - 1;
    std::size_t hole = 0;
    for (std::size_t child = 1; child < last; child = 2 * hole + 1) {
        child += items[child] > items[child + 1];
        if (!(items[last] > items[child]))
            break;
        items[std::exchange(hole, child)] = items[child];
    }
    items[hole] = items[last];
    m_heap.pop_back();
}

void Schedule::remove(Handle handle)
{
    Slot &slot = m_slots[handle.slot];
    if (!slot.flight.released)
        releaseName(handle);
    std::destroy_at(&slot.flight); // in place, which is quicker than assigning an empty one
    std::construct_at(&slot.flight);
    slot.used = false;
    ++slot.generation;
    m_free.push_back(handle.slot);
    --m_count;
}

void Schedule::setDue(Handle handle, std::optional<Instant> due)
{
    m_slots[handle.slot].flight.due = due;
    push(handle); // an item with the old instant is passed over
}

bool Schedule::has(Handle handle) const
{
    return m_slots[handle.slot].used && m_slots[handle.slot].generation == handle.generation;
}

bool Schedule::isCurrent(const Item &item) const
{
    return has(item.handle) && flight(item.handle).due == item.key.instant;
}

std::vector<Schedule::Handle> Schedule::inFlight() const
{
    std::vector<Handle> handles;
    handles.reserve(m_count);
    for (std::uint32_t place = 0; place < m_slots.size(); ++place)
        if (m_slots[place].used)
            handles.push_back({place, m_slots[place].generation});
    std::ranges::sort(handles, {}, [this](Handle handle) { return flight(handle).id; });
    return handles;
}

void Schedule::postpone(Instant from, Instant to, Duration by)
{
    std::vector<Instant> latest(m_lastArrival.size());
    for (const Handle handle : inFlight()) {
        const Flight &flight = this->flight(handle);
        if (!flight.due || *flight.due < from)
            continue;
        Instant due = *flight.due;
        if (due < to)
            due = due + by;
        if (!flight.reordered) {
            Instant &last = latest[link(*flight.message)];
            due = last = std::max(due, last);
            Instant &lastArrival = m_lastArrival[link(*flight.message)];
            lastArrival = std::max(lastArrival, due);
        }
        if (due != *flight.due)
            setDue(handle, due);
    }
}

bool Schedule::releaseName(Handle handle)
{
    Flight &flight = m_slots[handle.slot].flight;
    flight.released = true;
    if (m_copies.empty())
        return true;
    const auto copies = m_copies.find(bytesName(flight));
    if (copies == m_copies.end())
        return true;
    if (--copies->second.alive > 0)
        return false;
    m_copies.erase(copies);
    return true;
}

std::uint32_t Schedule::nextCopy(const Flight &flight)
{
    const auto copies = m_copies.find(bytesName(flight));
    return copies == m_copies.end() ? flight.copy + 1 : copies->second.last + 1;
}

void Schedule::tidyTop()
{
    while (true) {
        if (!m_released.empty())
            unpark();
        if (m_heap.empty())
            return;
        const Item &top = m_heap.front();
        if (!isCurrent(top)) {
            pop();
        } else if (holdsFramesFor(top.key.endpoint)) {
            std::vector<Item> &parked = m_parked[top.key.endpoint.value];
            parked.push_back(top);
            std::push_heap(parked.begin(), parked.end(), std::greater<>());
            pop();
        } else {
            return;
        }
    }
}

std::optional<Schedule::Due> Schedule::nextTimer(Instant upTo) const
{
    Instant least = Instant::never();
    NodeId whose;
    for (const NodeId id : m_endpoints) {
        const Instant due = m_timers[id.value];
        if (due < least && !m_paused[id.value]) {
            least = due;
            whose = id;
        }
    }
    if (least.isNever() || least > upTo)
        return std::nullopt;
    return Due{EventKey{least, whose, EventKind::Timer, NodeId{}, 0, 0}, {}};
}

std::optional<Schedule::Due> Schedule::next(Instant before)
{
    tidyTop();
    if (!m_heap.empty() && m_heap.front().key.instant < std::min(before, m_noTimerBefore))
        return Due{m_heap.front().key, m_heap.front().handle};
    std::optional<Due> best = nextTimer(before - Duration{1});
    m_noTimerBefore = best ? best->key.instant : before;
    if (!m_heap.empty() && m_heap.front().key.instant < before
        && (!best || m_heap.front().key < best->key))
        best = Due{m_heap.front().key, m_heap.front().handle};
    return best;
}

void Schedule::takeOff(const Due &due)
{
    // A frame may stand in the heap twice at one instant, after it was put off and back.
    while (!m_heap.empty() && m_heap.front().key == due.key)
        pop();
}

std::vector<Schedule::Due> Schedule::preview(std::size_t count) const
{
    std::vector<Due> due;
    for (const NodeId id : m_endpoints)
        if (!m_timers[id.value].isNever() && !m_paused[id.value])
            due.push_back({EventKey{m_timers[id.value], id, EventKind::Timer, NodeId{}, 0, 0}, {}});
    const auto take = [&](const std::vector<Item> &items) {
        for (const Item &item : items)
            if (isCurrent(item) && !holdsFramesFor(item.key.endpoint))
                due.push_back({item.key, item.handle});
    };
    take(m_heap);
    for (const NodeId endpoint : m_released)
        take(m_parked[endpoint.value]);
    std::sort(due.begin(), due.end(), [](const Due &a, const Due &b) { return a.key < b.key; });
    const auto isSame = [](const Due &a, const Due &b) { return a.key == b.key; };
    due.erase(std::unique(due.begin(), due.end(), isSame), due.end());
    if (due.size() > count)
        due.resize(count);
    return due;
}

} // namespace flotilla
