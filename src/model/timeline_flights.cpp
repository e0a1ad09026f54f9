#include "model/timeline_flights.h"

#include <utility>

namespace flotilla::timeline {

namespace {

constexpr std::ptrdiff_t kFlightsPerBlock = 256;

bool isGone(const FlightState &flight)
{
    return flight.id == 0;
}

/// Returns a number below 16 that tells requests, replies, refusals and heartbeats apart.
unsigned sortOf(const FlightState &flight)
{
    const bool isMarked =
        flight.kind == MessageKind::AppendEntries ? flight.b > 0 : (flight.bits & 1) != 0;
    return static_cast<unsigned>(flight.kind) * 2 + (isMarked ? 1 : 0);
}

std::size_t linkOf(const FlightState &flight)
{
    return flight.from.value * kEndpoints + flight.to.value;
}

void visitPresent(const std::vector<FlightState> &flights, const Flights::Visit &visit)
{
    for (const FlightState &flight : flights)
        if (!isGone(flight))
            visit(flight);
}

std::size_t countPresent(const std::vector<FlightState> &flights)
{
    return flights.size() - static_cast<std::size_t>(std::ranges::count_if(flights, isGone));
}

/// Decides for one message after the other whether a view lists it.
class FlightLister {
public:
    FlightLister(std::size_t total, Instant now, const Flights::Visit &visit)
        : m_total(total), m_now(now), m_visit(visit)
    {
    }

    void take(const std::vector<FlightState> &flights)
    {
        for (const FlightState &flight : flights) {
            if (isGone(flight))
                continue;
            const bool waits = flight.arrives.isNever() || flight.arrives < m_now;
            if (waits && !isFirstOfSort(flight) && areInMiddle(1))
                bury(flight, 1);
            else
                m_visit(flight);
            ++m_rank;
        }
    }

    void take(const FlightBlock &block)
    {
        if (block.lastArrival >= m_now || !areInMiddle(block.flights.size()))
            return take(block.flights);
        for (const FlightBlock::Sort &sort : block.sorts) {
            const FlightState &first = block.flights[sort.first];
            const bool isListed = isFirstOfSort(first);
            if (isListed)
                m_visit(first);
            bury(first, sort.count - (isListed ? 1 : 0));
        }
        m_rank += block.flights.size();
    }

    [[nodiscard]] BuriedMessages::Counts counts() const
    {
        BuriedMessages::Counts counts;
        for (std::size_t link = 0; link < m_buried.size(); ++link)
            if (m_buried[link] > 0)
                counts[{NodeId{static_cast<std::uint8_t>(link / kEndpoints)},
                        NodeId{static_cast<std::uint8_t>(link % kEndpoints)}}] = m_buried[link];
        return counts;
    }

private:
    [[nodiscard]] bool areInMiddle(std::size_t next) const
    {
        return m_rank >= BuriedMessages::kOldestListed
               && m_rank + next + BuriedMessages::kNewestListed <= m_total;
    }
    bool isFirstOfSort(const FlightState &flight)
    {
        unsigned &seen = m_sorts[linkOf(flight)];
        const unsigned bit = 1U << sortOf(flight);
        return (std::exchange(seen, seen | bit) & bit) == 0;
    }
    void bury(const FlightState &flight, std::size_t count) { m_buried[linkOf(flight)] += count; }

    std::size_t m_total;
    Instant m_now;
    const Flights::Visit &m_visit;
    std::size_t m_rank = 0;
    std::vector<unsigned> m_sorts = std::vector<unsigned>(kEndpoints * kEndpoints);
    std::vector<std::size_t> m_buried = std::vector<std::size_t>(kEndpoints * kEndpoints);
};

} // namespace

FlightBlock::FlightBlock(std::vector<FlightState> byId) : flights(std::move(byId))
{
    for (std::size_t place = 0; place < flights.size(); ++place) {
        const FlightState &flight = flights[place];
        if (!flight.arrives.isNever())
            lastArrival = std::max(lastArrival, flight.arrives);
        const auto sort = std::ranges::find_if(sorts, [&](const Sort &one) {
            return linkOf(flights[one.first]) == linkOf(flight)
                   && sortOf(flights[one.first]) == sortOf(flight);
        });
        if (sort == sorts.end())
            sorts.push_back({place, 1});
        else
            ++sort->count;
    }
}

Flights::Flights(const FlightBlocks &blocks)
    : m_base(blocks.empty() ? 1 : blocks.back()->flights.back().id + 1)
{
    m_parts.reserve(blocks.size());
    for (const auto &block : blocks)
        m_parts.push_back({block});
}

void Flights::add(const FlightState &flight)
{
    if (flight.id != m_base + m_recent.size()) {
        ageRecent();
        m_base = flight.id;
    }
    m_recent.push_back(flight);
}

void Flights::ageRecent()
{
    for (const FlightState &flight : m_recent)
        if (!isGone(flight)) {
            m_old.push_back(flight);
            m_ids.push_back(flight.id);
        }
    m_base += static_cast<std::uint32_t>(m_recent.size());
    m_recent.clear();
}

FlightState *Flights::find(std::uint32_t id)
{
    FlightState *found = nullptr;
    if (id >= m_base) {
        if (id - m_base < m_recent.size())
            found = &m_recent[id - m_base];
    } else if (const auto place = std::ranges::lower_bound(m_ids, id);
               place != m_ids.end() && *place == id) {
        found = &m_old[static_cast<std::size_t>(place - m_ids.begin())];
    } else {
        found = findInBlocks(id);
    }
    return found != nullptr && !isGone(*found) ? found : nullptr;
}

FlightState *Flights::findInBlocks(std::uint32_t id)
{
    const auto part = std::ranges::lower_bound(
        m_parts, id, {}, [](const Part &one) { return one.block->flights.back().id; });
    if (part == m_parts.end())
        return nullptr;
    const std::vector<FlightState> &all = part->block->flights;
    const auto place = std::ranges::lower_bound(all, id, {}, &FlightState::id);
    if (place->id != id)
        return nullptr;
    if (part->changed.empty())
        part->changed = all;
    return &part->changed[static_cast<std::size_t>(place - all.begin())];
}

std::size_t Flights::settle()
{
    std::size_t bytes = 0;
    const auto sealed = [&bytes](std::vector<FlightState> flights) {
        std::erase_if(flights, isGone);
        bytes += flights.empty() ? 0 : flights.capacity() * sizeof(FlightState);
        return Part{std::make_shared<const FlightBlock>(std::move(flights))};
    };
    for (Part &part : m_parts)
        if (!part.changed.empty())
            part = sealed(std::move(part.changed));
    std::erase_if(m_parts, [](const Part &part) { return part.block->flights.empty(); });
    ageRecent();
    std::erase_if(m_old, isGone);
    auto loose = m_old.begin();
    for (; m_old.end() - loose >= kFlightsPerBlock * 3 / 2; loose += kFlightsPerBlock)
        m_parts.push_back(sealed({loose, loose + kFlightsPerBlock}));
    m_old.erase(m_old.begin(), loose);
    m_ids.clear();
    for (const FlightState &flight : m_old)
        m_ids.push_back(flight.id);
    return bytes;
}

FlightBlocks Flights::blocks() const
{
    FlightBlocks blocks;
    blocks.reserve(m_parts.size());
    for (const Part &part : m_parts)
        blocks.push_back(part.block);
    return blocks;
}

void Flights::forEach(const Visit &visit) const
{
    for (const Part &part : m_parts)
        visitPresent(part.flights(), visit);
    forEachLoose(visit);
}

void Flights::forEachLoose(const Visit &visit) const
{
    visitPresent(m_old, visit);
    visitPresent(m_recent, visit);
}

BuriedMessages::Counts Flights::forEachListed(Instant now, const Visit &visit) const
{
    std::size_t total = countPresent(m_old) + countPresent(m_recent);
    for (const Part &part : m_parts)
        total += part.changed.empty() ? part.block->flights.size() : countPresent(part.changed);
    if (total <= BuriedMessages::kOldestListed + BuriedMessages::kNewestListed) {
        forEach(visit);
        return {};
    }
    FlightLister lister(total, now, visit);
    for (const Part &part : m_parts) {
        if (part.changed.empty())
            lister.take(*part.block);
        else
            lister.take(part.changed);
    }
    lister.take(m_old);
    lister.take(m_recent);
    return lister.counts();
}

} // namespace flotilla::timeline
