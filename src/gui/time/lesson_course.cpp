#include "gui/time/lesson_course.h"

#include <algorithm>

namespace flotilla {

LessonCourse::LessonCourse(const Snapshot &live)
    : m_lesson(live.lesson), m_timeline(live.timeline), m_isTraceFile(!live.traceFile.isEmpty())
{
}

std::span<const LessonState::Page> LessonCourse::pages() const
{
    return m_lesson ? std::span(m_lesson->pages) : std::span<const LessonState::Page>();
}

std::span<const FastForward> LessonCourse::fastForwards() const
{
    return m_lesson ? std::span(m_lesson->fastForwards) : std::span<const FastForward>();
}

std::optional<std::size_t> LessonCourse::pageAfter(const BranchPoint &point) const
{
    return pageFrom({point.moment, point.at + Duration{1}});
}

std::optional<std::size_t> LessonCourse::pageFrom(const BranchPoint &point) const
{
    for (std::size_t page = 0; page < pages().size(); ++page)
        if (!(pages()[page].point() < point))
            return page;
    return std::nullopt;
}

bool LessonCourse::hasPageAt(const BranchPoint &point) const
{
    return pageFrom(point) != pageAfter(point);
}

bool LessonCourse::isLiveAt(std::size_t page) const
{
    if (page + 1 != pages().size())
        return false;
    if (m_lesson->isOver)
        return m_isTraceFile || pages()[page].moment + 1 == m_timeline.end();
    return m_lesson->waits != LessonState::Waits::No && !m_lesson->isTaskUnderWay;
}

bool LessonCourse::isInFastForward(const BranchPoint &point) const
{
    return std::ranges::any_of(fastForwards(), [&point](const FastForward &one) {
        return !(point < one.from) && one.endsAfter(point);
    });
}

LessonPacing LessonCourse::sceneTo(std::optional<std::size_t> page) const
{
    return {fastForwards(), page.transform([this](std::size_t at) { return pages()[at].point(); })};
}

LessonCourse::Stop LessonCourse::stopBefore(StoryPlace from, bool showsFastForward,
                                            std::optional<std::size_t> targetPage) const
{
    const auto placeAt = [this](const BranchPoint &point) {
        return placeAfter(m_timeline, point.moment, point.at);
    };
    const bool isAtPage = !targetPage && !showsFastForward && hasPageAt(from.point());
    // If the headline shows a fast-forward, search from the start of that fast-forward, so that
    // Step back does not stop at it again.
    for (const FastForward &one : fastForwards())
        if (showsFastForward && one.from < from.point() && !(one.to && *one.to < from.point()))
            from = placeAt({one.from.moment, one.from.at});
    if (isAtPage)
        from.steps = stepsBeforePage(m_timeline, from.point());
    const bool isPastStep = (isAtPage || showsFastForward) && from.steps > 0;
    Stop stop{isPastStep ? endOfStep(m_timeline, from.steps - 1)
                         : previousStepEnd(m_timeline, from)};
    // The previous step may end after `from`, for example if a page interrupts that step. Step back
    // must not move forward, so stop at `from` instead.
    if (from.point() < stop.place.point())
        stop.place = {from.moment, from.at, stop.place.steps};
    const std::size_t steps = stop.place.steps;
    const auto offer = [&](const Stop &other) {
        const bool isOnStep = !stop.isPage && !stop.fastForward;
        if (other.place.steps >= steps && other.place.moment >= m_timeline.first()
            && (isOnStep || other.place.moment >= stop.place.moment))
            stop = other;
    };
    for (const FastForward &one : fastForwards())
        if (one.to && !(from.point() < *one.to))
            offer({placeAt(*one.to), false, one});
    for (const LessonState::Page &page : pages().first(targetPage.value_or(pages().size())))
        if (page.moment < from.moment || (page.moment == from.moment && !isAtPage))
            offer({placeAt(page.point()), true});
    return stop;
}

} // namespace flotilla
