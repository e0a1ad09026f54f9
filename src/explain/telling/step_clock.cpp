#include "explain/telling/step_clock.h"

#include "model/command_label.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kLongestViolation = 140;

/// A fast-forward moves for this share of its caption's time, so that its result is seen under it too.
constexpr double kFastForwardMotion = 0.7;
constexpr double kShortestFastForward = 1;

BranchPoint endOf(const Timeline &timeline, const FastForward &fastForward)
{
    const std::uint64_t last = timeline.end() - 1;
    return fastForward.to.value_or(BranchPoint{last, timeline.moment(last).at});
}

double secondsOf(Duration length)
{
    return static_cast<double>(length.micros) / 1e6;
}

/// A message of 10 ms gets 1.2 s, a round of heartbeats 2.7 s, and a long wait 5 s.
double motionSeconds(Duration way)
{
    constexpr double kLongestFlight = 3.2;
    constexpr double kLongestWait = 5;
    const double flight = std::min(12 * std::sqrt(secondsOf(way)), kLongestFlight);
    return std::clamp(secondsOf(way) / kNormalSpeed / 2, flight, kLongestWait);
}

/// Messages of a program that runs in real time take 0.1 ms, and its heartbeats are 100 ms apart.
double momentSeconds(Duration way)
{
    return way == Duration{} ? 0 : std::clamp(secondsOf(way) / kNormalSpeed, 0.25, 0.8);
}

} // namespace

StepClock::Text StepClock::textOf(const Timeline &timeline, StoryStep step) const
{
    if (m_page)
        step = stepUpTo(timeline, std::move(step), m_page->moment);
    const News news = newsOf(step, timeline);
    const std::size_t steps = step.number + 1;
    // The headline of a violation may add its summary.
    const std::string detail =
        step.first().as<fact::Violated>() ? std::string(kLongestViolation, ' ') : news.detail;
    const double seconds = readingSeconds(news.title, detail, messagesOf(step));
    return {steps, std::move(step), {}, seconds};
}

void StepClock::show(Text text)
{
    m_text = std::move(text);
    m_readingLeft = m_text.seconds;
}

void StepClock::jumpTo(const Timeline &timeline, StoryPlace place, std::optional<BranchPoint> page)
{
    forgetAim();
    m_page = page;
    auto step = stepShownAt(timeline, place);
    show(step ? textOf(timeline, *std::move(step)) : Text{place.steps});
}

void StepClock::showNotice(News notice)
{
    const double seconds = notice.title.empty() ? 0 : readingSeconds(notice.title, notice.detail);
    show({m_text.steps, {}, std::move(notice), seconds});
}

void StepClock::showFastForward(const FastForward &fastForward)
{
    showNotice(newsOfFastForward(fastForward.caption));
    m_text.fastForward = fastForward.from;
}

void StepClock::jumpTo(const Timeline &timeline, const FastForward &fastForward)
{
    forgetAim();
    showFastForward(fastForward);
    m_text.steps = timeline.story().stepsUpTo(endOf(timeline, fastForward).moment);
}

void StepClock::forgetAim()
{
    m_end.reset();
    m_coming.reset();
    m_isPlanned = false;
}

/// A caption that was made without the look-ahead may lack servers that will join its step.
void StepClock::correct(const Timeline &ahead)
{
    if (std::exchange(m_isPlanned, true) || !m_text.step
        || m_text.steps > ahead.story().stepCount())
        return;
    StoryStep whole = ahead.story().step(m_text.steps - 1);
    whole.rounds = m_text.step->rounds;
    if (Text text = textOf(ahead, std::move(whole));
        newsOf(*text.step, ahead) != newsOf(*m_text.step, ahead))
        show(std::move(text));
}

std::optional<StepClock::Text> StepClock::textAt(const Timeline &ahead, const StepEnd &end) const
{
    if (end.text == StepEnd::Text::TellsStep)
        return textOf(ahead, ahead.story().step(end.place.steps - 1));
    const bool tellsState =
        end.text == StepEnd::Text::TellsState || end.text == StepEnd::Text::TellsPage;
    if (!tellsState || (!m_text.step && m_text.notice.title.empty()))
        return std::nullopt;
    const std::uint64_t moment = end.place.moment;
    const ClusterView view = ahead.at(moment);
    const Headline state = headlineOf(view, ahead.options(moment), {}, &ahead);
    std::vector<std::string> known; // the headline may name an open entry
    if (const ServerView *leader = view.leader())
        for (const Index at : {leader->status.commitIndex.next(), leader->log.lastIndex()})
            if (leader->log.has(at))
                known.push_back(shownCommand(leader->log.at(at).value()));
    return Text{end.place.steps, {}, {}, readingSeconds(state.title, state.detail, known)};
}

StepEnd StepClock::withFastForwards(const Timeline &ahead, StoryPlace from, StepEnd end, Gait gait,
                                    std::span<const FastForward> fastForwards) const
{
    const auto next = std::ranges::find_if(
        fastForwards, [&](const FastForward &one) { return from.point() < endOf(ahead, one); });
    if (next == fastForwards.end())
        return end;
    const BranchPoint to = endOf(ahead, *next);
    if (end.text == StepEnd::Text::TellsPage && !(next->from < end.place.point()))
        return end;
    if (m_text.fastForward != next->from) {
        if (auto early = endBefore(ahead, from, end, next->from))
            return *std::move(early);
        // Who has picked one of its steps in Events gets the others too.
        if (gait == Gait::Step && from.steps > ahead.story().stepsUpTo(next->from.moment))
            return end;
        const BranchPoint start = from.point() < next->from ? next->from : from.point();
        if (gait == Gait::Play && (start != from.point() || m_readingLeft > 0))
            return {{start.moment, start.at, from.steps}, StepEnd::Text::StaysUntilRead};
    }
    return {placeAfter(ahead, to.moment, to.at), StepEnd::Text::TellsFastForward, from.at,
            next->to.has_value(), *next};
}

void StepClock::aim(const Timeline &ahead, Instant from, const StepEnd &end, Gait gait,
                    double fastest)
{
    correct(ahead);
    const Duration way = std::max(end.place.at - from, Duration{});
    m_coming = textAt(ahead, end);
    m_end = end;
    m_from = from;
    m_passed = 0;
    if (end.fastForward) {
        if (m_text.fastForward != end.fastForward->from)
            showFastForward(*end.fastForward);
        const double least = end.isCertain ? kShortestFastForward : 0;
        m_length = way == Duration{} ? 0 : std::max(least, kFastForwardMotion * m_readingLeft);
        return;
    }
    m_length = m_showsEachMoment && gait == Gait::Play ? momentSeconds(way) : motionSeconds(way);
    if (fastest > 0)
        m_length = std::max(m_length, secondsOf(way) / fastest);
    if (gait == Gait::Play && (m_coming || end.text == StepEnd::Text::StaysUntilRead))
        m_length = std::max(m_length, m_readingLeft);
}

void StepClock::aimWithin(const Timeline &timeline, std::uint64_t moment, Instant from,
                          Instant until, Gait gait, double fastest, const LessonScene &scene)
{
    const StoryPlace place{moment, from, steps()};
    auto end = nextStepEnd(timeline, place, gait, IdleRounds::Together, showsStep() || !scene.page);
    m_page = scene.page;
    if (scene.page) {
        end = end ? endBefore(timeline, place, *end, *scene.page) : std::nullopt;
        const std::size_t told = stepsBeforePage(timeline, *scene.page);
        if (!end || end->place.steps > told
            || (end->place.steps == told && end->text == StepEnd::Text::TellsState))
            end = pageEnd(timeline, *scene.page);
    } else if (!end || end->newsAt > until || (gait == Gait::Play && end->place.at > until)) {
        end = StepEnd{{std::max(moment, timeline.lastUpTo(until)), until, steps()},
                      StepEnd::Text::StaysUntilRead};
    }
    end = withFastForwards(timeline, place, *end, gait, scene.fastForwards);
    if (m_showsEachMoment && gait == Gait::Play && moment + 1 < end->place.moment)
        if (const Instant next = timeline.moment(moment + 1).at; next < end->place.at)
            return aim(timeline, from, {{moment + 1, next, steps()}}, gait, fastest);
    aim(timeline, from, *end, gait, fastest);
}

double StepClock::pass(double seconds)
{
    const double before = m_passed;
    m_passed = std::min(before + seconds, m_length);
    read(m_passed - before);
    if (m_end && m_coming && (hasArrived() || now() > m_end->newsAt))
        show(*std::exchange(m_coming, std::nullopt));
    if (m_end && m_end->fastForward && hasArrived())
        m_text.steps = m_end->place.steps;
    return hasArrived() ? std::max(0.0, seconds - (m_passed - before)) : 0;
}

void StepClock::read(double seconds)
{
    m_readingLeft = std::max(0.0, m_readingLeft - seconds);
}

bool StepClock::hurries() const
{
    constexpr double kHurried = 4 * kNormalSpeed; // a usual election timeout stays below it
    return m_end && !m_end->fastForward && !m_showsEachMoment
           && secondsOf(m_end->place.at - m_from) > kHurried * m_length;
}

Instant StepClock::now() const
{
    if (!m_end)
        return m_from;
    if (hasArrived())
        return std::max(m_from, m_end->place.at);
    const auto way = static_cast<double>(std::max(m_end->place.at - m_from, Duration{}).micros);
    return m_from + Duration{static_cast<std::int64_t>(way * m_passed / m_length)};
}

std::uint64_t StepClock::momentIn(const Timeline &timeline, std::uint64_t soFar) const
{
    if (m_end && hasArrived())
        return std::max(soFar, m_end->place.moment);
    return std::max(soFar, timeline.lastUpTo(now() - Duration{1}));
}

News StepClock::news(const Timeline &timeline, Telling how) const
{
    News told = m_text.step ? newsOf(*m_text.step, timeline, how) : m_text.notice;
    told.steps = m_text.steps;
    return told;
}

} // namespace flotilla
