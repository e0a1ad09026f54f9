#include "gui/time/step_trail.h"

#include <algorithm>

namespace flotilla {

bool StepTrail::StepStart::isInTimeline(const Timeline &timeline) const
{
    const std::uint64_t next = place.moment + 1;
    return place.moment >= timeline.first() && next <= timeline.end()
           && timeline.moment(place.moment) == moment
           && place.at <= (next < timeline.end() ? timeline.moment(next).at : timeline.frontier());
}

void StepTrail::add(const Timeline &timeline, StoryPlace place)
{
    std::erase_if(m_stepStarts, [&](const StepStart &one) { return one.place == place; });
    const auto later = std::ranges::find_if(
        m_stepStarts, [&](const StepStart &one) { return place.point() < one.place.point(); });
    m_stepStarts.insert(later, {place, timeline.moment(place.moment)});
}

std::optional<StoryPlace> StepTrail::lastBetween(const Timeline &timeline, StoryPlace from,
                                                 StoryPlace to) const
{
    const auto found =
        std::find_if(m_stepStarts.rbegin(), m_stepStarts.rend(), [&](const StepStart &one) {
            return isClearlyBefore(from.point(), one.place.point())
                   && isClearlyBefore(one.place.point(), to.point()) && one.isInTimeline(timeline);
        });
    return found == m_stepStarts.rend() ? std::nullopt : std::optional(found->place);
}

std::optional<StoryPlace> StepTrail::firstAfter(const Timeline &timeline, StoryPlace place) const
{
    const auto found = std::ranges::find_if(m_stepStarts, [&](const StepStart &one) {
        return isClearlyBefore(place.point(), one.place.point()) && one.isInTimeline(timeline);
    });
    return found == m_stepStarts.end() ? std::nullopt : std::optional(found->place);
}

} // namespace flotilla
