#include "session/forecast.h"

#include <utility>

namespace flotilla {

namespace {

constexpr std::uint64_t kEventsAtOnce = 48;
/// The least virtual time that stepEndAfter() goes ahead if it finds neither the end of a step nor
/// a lesson's page.
constexpr Duration kEmptyStepLength = Duration::millis(50);

} // namespace

Forecast::Forecast(const BackendCheckpoint &from, Driver driver)
    : m_engine(*from.engine), m_backend(m_engine), m_driver(std::move(driver)),
      m_timeline(from.timeline)
{
    m_engine.keepTimeline(from.timeline);
    m_hasSimulationEnded = !m_engine.start();
}

void Forecast::simulateFurther()
{
    const bool hadScript = m_driver.script() != nullptr;
    std::uint64_t events = kEventsAtOnce;
    const auto done = m_driver.advance(m_backend, m_engine.now() + Duration::seconds(60), events);
    m_isAtLessonPage = m_driver.lesson() != nullptr && m_driver.lesson()->takeWish().stops;
    const bool hasScriptEnded = hadScript && m_driver.script() == nullptr;
    m_hasSimulationEnded = !done || m_isAtLessonPage || (events > 0 && !hasScriptEnded);
    m_timeline = m_engine.timeline();
}

StepEnd Forecast::stepEndAfter(StoryPlace from, Gait gait, IdleHeartbeatPacing rounds,
                               bool showsStep)
{
    auto end = nextStepEnd(m_timeline, from, gait, rounds, showsStep);
    const Lesson *lesson = m_driver.lesson();
    while ((!(end && end->isFinal) || (lesson != nullptr && lesson->isInFastForward()))
           && !m_hasSimulationEnded && m_timeline.end() <= from.moment + kMostIdleMomentsSearched) {
        simulateFurther();
        end = nextStepEnd(m_timeline, from, gait, rounds, showsStep);
    }
    const Instant frontier = m_timeline.frontier();
    if (m_isAtLessonPage && !(end && (end->isFinal || end->text == StepEnd::Text::TellsStep)))
        return stepEndAtLessonPage(m_timeline, {m_timeline.end() - 1, frontier});
    if (end)
        return *end;
    const Instant soon = from.at + kEmptyStepLength;
    return endWithoutStep(m_timeline, from,
                          rounds == IdleHeartbeatPacing::PassAsOne && frontier > soon ? frontier
                                                                                      : soon);
}

std::span<const FastForward> Forecast::fastForwards()
{
    const Lesson *lesson = m_driver.lesson();
    return lesson != nullptr ? std::span(lesson->state()->fastForwards)
                             : std::span<const FastForward>();
}

std::optional<BranchPoint> Forecast::bookmarkStopAfter(const BranchPoint &from)
{
    if (m_driver.lesson() == nullptr)
        return std::nullopt;
    for (const RunBookmark &mark : m_driver.lesson()->state()->bookmarks) {
        if (mark.isOnlyFlag || mark.at < from.at)
            continue;
        const BranchPoint point =
            mark.anchor ? pointOf(m_timeline, m_engine.recording().size(), mark.place())
                        : BranchPoint{m_timeline.lastUpTo(mark.at), mark.at};
        if (isClearlyBefore(from, point))
            return point;
    }
    return std::nullopt;
}

bool Forecast::isAheadOf(const Timeline &run) const
{
    const std::uint64_t last = run.end() - 1;
    return last + 1 < m_timeline.end() && m_timeline.moment(last) == run.moment(last);
}

} // namespace flotilla
