#include "model/timeline_flights.h"

#include <utility>

namespace flotilla::timeline {

namespace {

constexpr std::ptrdiff_t kFlightsPerBlock = 256;

bool isRemovedFlight(const FlightState &flight)
{
    return flight.id == 0;
}

/// Returns the category of `flight`, as a number below 16. Each MessageKind has up to two
/// categories. For AppendEntries, they separate heartbeats from requests with entries. For other
/// kinds, the lowest bit of `bits` decides, such as voteGranted or success in a reply.
unsigned flightCategoryOf(const FlightState &flight)
{
    const bool isMarked =
        flight.kind == MessageKind::AppendEntries ? flight.b > 0 : (flight.bits & 1) != 0;
    return static_cast<unsigned>(flight.kind) * 2 + (isMarked ? 1 : 0);
}

std::size_t flightLinkIndex(const FlightState &flight)
{
    return flight.from.value * kEndpoints + flight.to.value;
}

void visitRemainingFlights(const std::vector<FlightState> &flights, const Flights::Visit &visit)
{
    for (const FlightState &flight : flights)
        if (!isRemovedFlight(flight))
            visit(flight);
}

std::size_t countRemainingFlights(const std::vector<FlightState> &flights)
{
    return flights.size()
           - static_cast<std::size_t>(std::ranges::count_if(flights, isRemovedFlight));
}

/// Decides for each message, in the order of ids, whether a ClusterView lists it individually or
/// only counts it; see BuriedMessages.
class FlightLister {
public:
    FlightLister(std::size_t total, Instant now, const Flights::Visit &visit)
        : m_total(total), m_now(now), m_visit(visit)
    {
    }

    void classifyFlights(const std::vector<FlightState> &flights)
    {
        for (const FlightState &flight : flights) {
            if (isRemovedFlight(flight))
                continue;
            const bool waits = flight.arrives.isNever() || flight.arrives < m_now;
            if (waits && !markFirstOfCategory(flight) && areNextInMiddle(1))
                countAsBuried(flight, 1);
            else
                m_visit(flight);
            ++m_position;
        }
    }

    void classifyFlights(const FlightBlock &block)
    {
        if (block.lastArrival >= m_now || !areNextInMiddle(block.flights.size()))
            return classifyFlights(block.flights);
        for (const FlightBlock::Group &sort : block.groups) {
            const FlightState &first = block.flights[sort.firstPosition];
            const bool isListed = markFirstOfCategory(first);
            if (isListed)
                m_visit(first);
            countAsBuried(first, sort.count - (isListed ? 1 : 0));
        }
        m_position += block.flights.size();
    }

    [[nodiscard]] BuriedMessages::Counts counts() const
    {
        BuriedMessages::Counts counts;
        for (std::size_t link = 0; link < m_buriedPerLink.size(); ++link)
            if (m_buriedPerLink[link] > 0)
                counts[{NodeId{static_cast<std::uint8_t>(link / kEndpoints)},
                        NodeId{static_cast<std::uint8_t>(link % kEndpoints)}}] =
                    m_buriedPerLink[link];
        return counts;
    }

private:
    [[nodiscard]] bool areNextInMiddle(std::size_t next) const
    {
        return m_position >= BuriedMessages::kOldestListed
               && m_position + next + BuriedMessages::kNewestListed <= m_total;
    }
    bool markFirstOfCategory(const FlightState &flight)
    {
        unsigned &seen = m_seenCategories[flightLinkIndex(flight)];
        const unsigned bit = 1U << flightCategoryOf(flight);
        return (std::exchange(seen, seen | bit) & bit) == 0;
    }
    void countAsBuried(const FlightState &flight, std::size_t count)
    {
        m_buriedPerLink[flightLinkIndex(flight)] += count;
    }

    std::size_t m_total;
    Instant m_now;
    const Flights::Visit &m_visit;
    std::size_t m_position = 0;
    std::vector<unsigned> m_seenCategories = std::vector<unsigned>(kEndpoints * kEndpoints);
    std::vector<std::size_t> m_buriedPerLink = std::vector<std::size_t>(kEndpoints * kEndpoints);
};

} // namespace

FlightBlock::FlightBlock(std::vector<FlightState> sortedById) : flights(std::move(sortedById))
{
    for (std::size_t place = 0; place < flights.size(); ++place) {
        const FlightState &flight = flights[place];
        if (!flight.arrives.isNever())
            lastArrival = std::max(lastArrival, flight.arrives);
        const auto sort = std::ranges::find_if(groups, [&](const Group &one) {
            return flightLinkIndex(flights[one.firstPosition]) == flightLinkIndex(flight)
                   && flightCategoryOf(flights[one.firstPosition]) == flightCategoryOf(flight);
        });
        if (sort == groups.end())
            groups.push_back({place, 1});
        else
            ++sort->count;
    }
}

Flights::Flights(const FlightBlocks &blocks)
    : m_firstRecentId(blocks.empty() ? 1 : blocks.back()->flights.back().id + 1)
{
    m_blockSlots.reserve(blocks.size());
    for (const auto &block : blocks)
        m_blockSlots.push_back({block});
}

void Flights::add(const FlightState &flight)
{
    if (flight.id != m_firstRecentId + m_recentFlights.size()) {
        moveRecentToOld();
        m_firstRecentId = flight.id;
    }
    m_recentFlights.push_back(flight);
}

void Flights::moveRecentToOld()
{
    for (const FlightState &flight : m_recentFlights)
        if (!isRemovedFlight(flight)) {
            m_oldLooseFlights.push_back(flight);
            m_oldLooseFlightIds.push_back(flight.id);
        }
    m_firstRecentId += static_cast<std::uint32_t>(m_recentFlights.size());
    m_recentFlights.clear();
}

FlightState *Flights::find(std::uint32_t id)
{
    FlightState *found = nullptr;
    if (id >= m_firstRecentId) {
        if (id - m_firstRecentId < m_recentFlights.size())
            found = &m_recentFlights[id - m_firstRecentId];
    } else if (const auto place = std::ranges::lower_bound(m_oldLooseFlightIds, id);
               place != m_oldLooseFlightIds.end() && *place == id) {
        found = &m_oldLooseFlights[static_cast<std::size_t>(place - m_oldLooseFlightIds.begin())];
    } else {
        found = findInBlocks(id);
    }
    return found != nullptr && !isRemovedFlight(*found) ? found : nullptr;
}

FlightState *Flights::findInBlocks(std::uint32_t id)
{
    const auto part = std::ranges::lower_bound(
        m_blockSlots, id, {}, [](const BlockSlot &one) { return one.block->flights.back().id; });
    if (part == m_blockSlots.end())
        return nullptr;
    const std::vector<FlightState> &all = part->block->flights;
    const auto place = std::ranges::lower_bound(all, id, {}, &FlightState::id);
    if (place->id != id)
        return nullptr;
    if (part->modifiedCopy.empty())
        part->modifiedCopy = all;
    return &part->modifiedCopy[static_cast<std::size_t>(place - all.begin())];
}

std::size_t Flights::settle()
{
    std::size_t bytes = 0;
    const auto sealed = [&bytes](std::vector<FlightState> flights) {
        std::erase_if(flights, isRemovedFlight);
        bytes += flights.empty() ? 0 : flights.capacity() * sizeof(FlightState);
        return BlockSlot{std::make_shared<const FlightBlock>(std::move(flights))};
    };
    for (BlockSlot &part : m_blockSlots)
        if (!part.modifiedCopy.empty())
            part = sealed(std::move(part.modifiedCopy));
    std::erase_if(m_blockSlots, [](const BlockSlot &part) { return part.block->flights.empty(); });
    moveRecentToOld();
    std::erase_if(m_oldLooseFlights, isRemovedFlight);
    auto loose = m_oldLooseFlights.begin();
    for (; m_oldLooseFlights.end() - loose >= kFlightsPerBlock * 3 / 2; loose += kFlightsPerBlock)
        m_blockSlots.push_back(sealed({loose, loose + kFlightsPerBlock}));
    m_oldLooseFlights.erase(m_oldLooseFlights.begin(), loose);
    m_oldLooseFlightIds.clear();
    for (const FlightState &flight : m_oldLooseFlights)
        m_oldLooseFlightIds.push_back(flight.id);
    return bytes;
}

FlightBlocks Flights::blocks() const
{
    FlightBlocks blocks;
    blocks.reserve(m_blockSlots.size());
    for (const BlockSlot &part : m_blockSlots)
        blocks.push_back(part.block);
    return blocks;
}

void Flights::forEach(const Visit &visit) const
{
    for (const BlockSlot &part : m_blockSlots)
        visitRemainingFlights(part.flights(), visit);
    forEachLoose(visit);
}

void Flights::forEachLoose(const Visit &visit) const
{
    visitRemainingFlights(m_oldLooseFlights, visit);
    visitRemainingFlights(m_recentFlights, visit);
}

BuriedMessages::Counts Flights::forEachListed(Instant now, const Visit &visit) const
{
    std::size_t total =
        countRemainingFlights(m_oldLooseFlights) + countRemainingFlights(m_recentFlights);
    for (const BlockSlot &part : m_blockSlots)
        total += part.modifiedCopy.empty() ? part.block->flights.size()
                                           : countRemainingFlights(part.modifiedCopy);
    if (total <= BuriedMessages::kOldestListed + BuriedMessages::kNewestListed) {
        forEach(visit);
        return {};
    }
    FlightLister lister(total, now, visit);
    for (const BlockSlot &part : m_blockSlots) {
        if (part.modifiedCopy.empty())
            lister.classifyFlights(*part.block);
        else
            lister.classifyFlights(part.modifiedCopy);
    }
    lister.classifyFlights(m_oldLooseFlights);
    lister.classifyFlights(m_recentFlights);
    return lister.counts();
}

} // namespace flotilla::timeline
