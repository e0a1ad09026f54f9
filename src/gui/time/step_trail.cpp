#include "gui/time/step_trail.h"

#include <algorithm>

namespace flotilla {

bool StepTrail::Start::isIn(const Timeline &timeline) const
{
    const std::uint64_t next = place.moment + 1;
    return place.moment >= timeline.first() && next <= timeline.end()
           && timeline.moment(place.moment) == moment
           && place.at <= (next < timeline.end() ? timeline.moment(next).at : timeline.frontier());
}

void StepTrail::add(const Timeline &timeline, StoryPlace place)
{
    std::erase_if(m_starts, [&](const Start &one) { return one.place == place; });
    const auto later = std::ranges::find_if(
        m_starts, [&](const Start &one) { return place.point() < one.place.point(); });
    m_starts.insert(later, {place, timeline.moment(place.moment)});
}

std::optional<StoryPlace> StepTrail::lastBetween(const Timeline &timeline, StoryPlace from,
                                                 StoryPlace to) const
{
    const auto found = std::find_if(m_starts.rbegin(), m_starts.rend(), [&](const Start &one) {
        return isClearlyBefore(from.point(), one.place.point())
               && isClearlyBefore(one.place.point(), to.point()) && one.isIn(timeline);
    });
    return found == m_starts.rend() ? std::nullopt : std::optional(found->place);
}

std::optional<StoryPlace> StepTrail::firstAfter(const Timeline &timeline, StoryPlace place) const
{
    const auto found = std::ranges::find_if(m_starts, [&](const Start &one) {
        return isClearlyBefore(place.point(), one.place.point()) && one.isIn(timeline);
    });
    return found == m_starts.end() ? std::nullopt : std::optional(found->place);
}

} // namespace flotilla
