#include "explain/telling/step_clock.h"

#include "model/command_label.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kViolationDetailCharacters = 140;

/// A fast-forward aims to finish moving within this share of the time that is left for reading its
/// caption. The rest is for looking at the resulting state.
constexpr double kFastForwardMotionShare = 0.7;
constexpr double kShortestFastForwardSeconds = 1;

BranchPoint endOfFastForward(const Timeline &timeline, const FastForward &fastForward)
{
    const std::uint64_t last = timeline.end() - 1;
    return fastForward.to.value_or(BranchPoint{last, timeline.moment(last).at});
}

double secondsOf(Duration length)
{
    return static_cast<double>(length.micros) / 1e6;
}

/// Returns the wall-clock seconds in which to play `distance` of run time. For example, a message
/// delay of 10 ms takes 1.2 s, and a heartbeat interval of 50 ms takes 2.7 s. The result is at most
/// 5 s.
double motionSeconds(Duration distance)
{
    constexpr double kLongestFlight = 3.2;
    constexpr double kLongestWait = 5;
    const double flight = std::min(12 * std::sqrt(secondsOf(distance)), kLongestFlight);
    return std::clamp(secondsOf(distance) / kNormalSpeed / 2, flight, kLongestWait);
}

/// Returns the wall-clock seconds in which to play the `distance` between two moments of a real
/// program's recording. A nonzero distance takes 0.25 to 0.8 s. The limits are this close because
/// the distances vary widely: a message may take 0.1 ms, while heartbeats are 100 ms apart.
double momentSeconds(Duration distance)
{
    return distance == Duration{} ? 0 : std::clamp(secondsOf(distance) / kNormalSpeed, 0.25, 0.8);
}

/// Returns `step` with its second try, which may have begun since its caption has appeared.
StoryStep withSecondTry(StoryStep step, const RunStory &story)
{
    if (step.first().as<fact::FailedRetries>() && step.secondTryMoment == 0
        && step.number < story.stepCount())
        if (const RetryCount *count = story.retryCountOf(step.number))
            step.secondTryMoment = count->secondMoment;
    return step;
}

} // namespace

StepClock::HeadlineText StepClock::headlineTextOf(const Timeline &timeline, StoryStep step) const
{
    if (m_nextLessonPagePoint)
        step = stepAsKnownAt(timeline, std::move(step), m_nextLessonPagePoint->moment);
    const News news = newsOf(step, timeline);
    const std::size_t steps = step.number + 1;
    // Allow extra reading time for a violation, whose headline may add a summary.
    const std::string detail = step.first().as<fact::Violated>()
                                   ? std::string(kViolationDetailCharacters, ' ')
                                   : news.detail;
    const double seconds = readingSeconds(news.title, detail, commandTextsOf(step));
    return {steps, std::move(step), {}, seconds};
}

void StepClock::show(HeadlineText text)
{
    m_shownHeadline = std::move(text);
    m_readingSecondsLeft = m_shownHeadline.seconds;
}

void StepClock::jumpTo(const Timeline &timeline, StoryPlace place, std::optional<BranchPoint> page)
{
    forgetAim();
    m_nextLessonPagePoint = page;
    auto step = stepShownAt(timeline, place);
    show(step ? headlineTextOf(timeline, *std::move(step)) : HeadlineText{place.steps});
}

void StepClock::showNotice(News notice)
{
    const double seconds = notice.title.empty() ? 0 : readingSeconds(notice.title, notice.detail);
    show({m_shownHeadline.steps, {}, std::move(notice), seconds});
}

void StepClock::showFastForward(const FastForward &fastForward)
{
    showNotice(newsOfFastForward(fastForward.caption));
    m_shownHeadline.fastForward = fastForward.from;
}

void StepClock::jumpTo(const Timeline &timeline, const FastForward &fastForward)
{
    forgetAim();
    showFastForward(fastForward);
    m_shownHeadline.steps =
        timeline.story().stepsUpTo(endOfFastForward(timeline, fastForward).moment);
}

void StepClock::forgetAim()
{
    m_moveTarget.reset();
    m_nextHeadline.reset();
}

void StepClock::showBegunStep(const Timeline &timeline, const BranchPoint &point)
{
    const RunStory &story = timeline.story();
    if (story.stepsUpTo(point.moment) != steps() + 1 || (m_moveTarget && m_moveTarget->fastForward))
        return;
    // Show the step only if it began clearly before `point`. Several steps can have the same time,
    // and playback may have paused at an earlier one of them.
    if (StoryStep step = story.step(steps()); step.first().at + Duration{1} < point.at)
        show(headlineTextOf(timeline, stepAsKnownAt(timeline, std::move(step), point.moment)));
}

std::optional<StepClock::HeadlineText> StepClock::headlineTextAt(const Timeline &ahead,
                                                                 const StepEnd &end) const
{
    if (end.text == StepEnd::Text::TellsStep) {
        StoryStep step = ahead.story().step(end.place.steps - 1);
        if (!step.first().as<fact::FailedRetries>())
            step = stepAsKnownAt(ahead, std::move(step), end.place.moment);
        if (m_shownHeadline.step && newsOf(step, ahead) == newsOf(*m_shownHeadline.step, ahead))
            return std::nullopt;
        return headlineTextOf(ahead, std::move(step));
    }
    const bool tellsState =
        end.text == StepEnd::Text::TellsState || end.text == StepEnd::Text::TellsPage;
    if (!tellsState || (!m_shownHeadline.step && m_shownHeadline.notice.title.empty()))
        return std::nullopt;
    const std::uint64_t moment = end.place.moment;
    const ClusterView view = ahead.at(moment);
    const Headline state = headlineOf(view, ahead.options(moment), {}, &ahead);
    // Collect the commands that the headline may name, since they take less time to read.
    std::vector<std::string> known;
    if (const ServerView *leader = view.leader())
        for (const Index at : {leader->status.commitIndex.next(), leader->log.lastIndex()})
            if (leader->log.has(at))
                known.push_back(shownCommand(leader->log.at(at).value()));
    return HeadlineText{end.place.steps, {}, {}, readingSeconds(state.title, state.detail, known)};
}

StepEnd StepClock::endAdjustedForFastForwards(const Timeline &ahead, StoryPlace from, StepEnd end,
                                              Gait gait,
                                              std::span<const FastForward> fastForwards) const
{
    const auto next = std::ranges::find_if(fastForwards, [&](const FastForward &one) {
        return from.point() < endOfFastForward(ahead, one);
    });
    if (next == fastForwards.end())
        return end;
    const BranchPoint to = endOfFastForward(ahead, *next);
    if (end.text == StepEnd::Text::TellsPage && !(next->from < end.place.point()))
        return end;
    if (m_shownHeadline.fastForward != next->from) {
        if (auto early = endBefore(ahead, from, end, next->from))
            return *std::move(early);
        // If the user has jumped to a step inside the fast-forward, Step shows its other steps too.
        if (gait == Gait::Step && from.steps > ahead.story().stepsUpTo(next->from.moment))
            return end;
        const BranchPoint start = from.point() < next->from ? next->from : from.point();
        if (gait == Gait::Play && (start != from.point() || m_readingSecondsLeft > 0))
            return {{start.moment, start.at, from.steps}, StepEnd::Text::StaysUntilRead};
    }
    return {placeAfter(ahead, to.moment, to.at), StepEnd::Text::TellsFastForward, from.at,
            next->to.has_value(), *next};
}

void StepClock::aim(const Timeline &ahead, Instant from, const StepEnd &end, Gait gait,
                    double maxSpeed)
{
    const Duration distance = std::max(end.place.at - from, Duration{});
    m_nextHeadline = headlineTextAt(ahead, end);
    m_moveTarget = end;
    m_moveStartRunTime = from;
    m_elapsedMoveSeconds = 0;
    if (end.fastForward) {
        if (m_shownHeadline.fastForward != end.fastForward->from)
            showFastForward(*end.fastForward);
        const double least = end.isFinal ? kShortestFastForwardSeconds : 0;
        m_moveSeconds = distance == Duration{}
                            ? 0
                            : std::max(least, kFastForwardMotionShare * m_readingSecondsLeft);
        return;
    }
    m_moveSeconds =
        m_showsEachMoment && gait == Gait::Play ? momentSeconds(distance) : motionSeconds(distance);
    if (maxSpeed > 0)
        m_moveSeconds = std::max(m_moveSeconds, secondsOf(distance) / maxSpeed);
    if (gait == Gait::Play && (m_nextHeadline || end.text == StepEnd::Text::StaysUntilRead))
        m_moveSeconds = std::max(m_moveSeconds, m_readingSecondsLeft);
}

void StepClock::aimWithin(const Timeline &timeline, std::uint64_t moment, Instant from,
                          Instant until, Gait gait, double maxSpeed, const LessonPacing &pacing)
{
    const StoryPlace place{moment, from, steps()};
    auto end = nextStepEnd(timeline, place, gait, IdleHeartbeatPacing::PassAsOne,
                           showsStepCaption() || !pacing.page);
    m_nextLessonPagePoint = pacing.page;
    if (pacing.page) {
        end = end ? endBefore(timeline, place, *end, *pacing.page) : std::nullopt;
        const std::size_t told = stepsBeforePage(timeline, *pacing.page);
        if (!end || end->place.steps > told
            || (end->place.steps == told && end->text == StepEnd::Text::TellsState))
            end = stepEndAtLessonPage(timeline, *pacing.page);
    } else if (!end || end->place.at > until) {
        const BranchPoint limit{std::max(moment, timeline.lastUpTo(until)), until};
        const auto cut = end ? endBefore(timeline, place, *end, limit) : std::nullopt;
        if (gait == Gait::Play || !cut)
            end = cut;
        if (!end)
            end = StepEnd{{limit.moment, until, steps()}, StepEnd::Text::StaysUntilRead};
    }
    end = endAdjustedForFastForwards(timeline, place, *end, gait, pacing.fastForwards);
    if (m_showsEachMoment && gait == Gait::Play && moment + 1 < end->place.moment)
        if (const Instant next = timeline.moment(moment + 1).at; next < end->place.at)
            return aim(timeline, from, {{moment + 1, next, steps()}}, gait, maxSpeed);
    aim(timeline, from, *end, gait, maxSpeed);
}

double StepClock::pass(double seconds)
{
    const double before = m_elapsedMoveSeconds;
    m_elapsedMoveSeconds = std::min(before + seconds, m_moveSeconds);
    read(m_elapsedMoveSeconds - before);
    if (m_moveTarget && m_nextHeadline && (hasArrived() || now() > m_moveTarget->headlineChangesAt))
        show(*std::exchange(m_nextHeadline, std::nullopt));
    if (m_moveTarget && m_moveTarget->fastForward && hasArrived())
        m_shownHeadline.steps = m_moveTarget->place.steps;
    return hasArrived() ? std::max(0.0, seconds - (m_elapsedMoveSeconds - before)) : 0;
}

void StepClock::read(double seconds)
{
    m_readingSecondsLeft = std::max(0.0, m_readingSecondsLeft - seconds);
}

bool StepClock::hurries() const
{
    // This threshold is high enough that the wait for an ordinary election timeout does not count
    // as hurrying.
    constexpr double kHurried = 4 * kNormalSpeed;
    return m_moveTarget && !m_moveTarget->fastForward && !m_showsEachMoment
           && secondsOf(m_moveTarget->place.at - m_moveStartRunTime) > kHurried * m_moveSeconds;
}

Instant StepClock::now() const
{
    if (!m_moveTarget)
        return m_moveStartRunTime;
    if (hasArrived())
        return std::max(m_moveStartRunTime, m_moveTarget->place.at);
    const auto distance = static_cast<double>(
        std::max(m_moveTarget->place.at - m_moveStartRunTime, Duration{}).micros);
    return m_moveStartRunTime
           + Duration{static_cast<std::int64_t>(distance * m_elapsedMoveSeconds / m_moveSeconds)};
}

std::uint64_t StepClock::momentIn(const Timeline &timeline, std::uint64_t earliest) const
{
    if (m_moveTarget && hasArrived())
        return std::max(earliest, m_moveTarget->place.moment);
    return std::max(earliest, timeline.lastUpTo(now() - Duration{1}));
}

News StepClock::news(const Timeline &timeline, Telling captionOptions) const
{
    News told = m_shownHeadline.step
                    ? newsOf(withSecondTry(*m_shownHeadline.step, timeline.story()), timeline,
                             captionOptions)
                    : m_shownHeadline.notice;
    told.steps = m_shownHeadline.steps;
    return told;
}

} // namespace flotilla
