#include "model/real_parts.h"

namespace flotilla {

void Observations::add(const Observation &observation)
{
    constexpr std::size_t kMinKeptObservations = 20'000;
    if (m_observations.size() == 2 * kMinKeptObservations) {
        Series<Observation> latest;
        for (std::size_t i = kMinKeptObservations; i < m_observations.size(); ++i)
            latest.push(m_observations[i]);
        m_observations = std::move(latest);
    }
    m_observations.push(observation);
}

std::size_t Observations::firstPositionAfter(std::uint64_t seq) const
{
    std::size_t place = m_observations.size();
    while (place > 0 && m_observations[place - 1].seq > seq)
        --place;
    return place;
}

std::vector<Observation> Observations::between(std::uint64_t after, std::uint64_t last) const
{
    std::vector<Observation> found;
    for (std::size_t i = firstPositionAfter(after);
         i < m_observations.size() && m_observations[i].seq <= last; ++i)
        found.push_back(m_observations[i]);
    return found;
}

Observations Observations::upTo(std::uint64_t last) const
{
    Observations earlier = *this;
    earlier.m_observations = {earlier.m_observations.publish(), firstPositionAfter(last)};
    return earlier;
}

} // namespace flotilla
