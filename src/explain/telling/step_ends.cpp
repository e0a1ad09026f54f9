#include "explain/telling/step_ends.h"

#include "model/working_leader.h"

#include <algorithm>
#include <vector>

namespace flotilla {

namespace {

/// In Play, a caption normally stays until the next step if that step begins within this time.
/// After a longer gap, the headline may describe the cluster state in between.
constexpr Duration kLongestCaptionGap = Duration::seconds(1);

/// True if a leader sends heartbeats at `moment`, and the cluster is idle. No client may be
/// waiting. If there is a working leader, it must be the sender, and have no uncommitted entry of
/// its term. Otherwise the heartbeats must reach all running peers, so that they prevent an
/// election.
bool beginsIdleRound(const Timeline &timeline, const Moment &moment)
{
    const ClusterView view = timeline.at(moment.number);
    const ServerView &sender = view.servers[moment.who.value];
    const bool hasSent = sender.timer.set == view.now
                         || (!view.inFlight.empty() && view.inFlight.back().sent == view.now
                             && isOfLeader(*view.inFlight.back().message));
    if (!sender.leads() || !hasSent
        || std::ranges::any_of(view.clients, &ClientStatus::open, &ClientView::status))
        return false;
    const Status &status = sender.status;
    if (const ServerView *working =
            workingLeaderAmong(view.servers, view.links, timeline.options(moment.number)))
        return working == &sender
               && (status.commitIndex == status.lastLogIndex
                   || status.lastLogTerm < status.currentTerm);
    return (runningAmong(view.servers) & status.peers)
        .where([&](NodeId peer) { return !carriesMessages(view.links, sender.id, peer); })
        .empty();
}

/// Returns the first heartbeat round of an idle leader in the moments [`from`, `to`), or the last
/// such round if `wantsLast` is set. Rounds before the time `earliest` are ignored.
std::optional<Moment> idleRoundIn(const Timeline &timeline, std::uint64_t from, std::uint64_t to,
                                  Instant earliest, bool wantsLast)
{
    std::vector<Moment> timers;
    timeline.forEach(from, to, [&](const Moment &moment) {
        // Skip the election timeouts of candidates here, because beginsIdleRound() has to rebuild
        // the cluster state at each moment, which is slow.
        const bool isCandidate =
            moment.marks.contains(Mark::Election) && !moment.marks.contains(Mark::Leader);
        if (moment.marks.contains(Mark::Timer) && moment.who.isServer() && moment.at >= earliest
            && !isCandidate)
            timers.push_back(moment);
    });
    if (wantsLast)
        std::ranges::reverse(timers);
    const auto found = std::ranges::find_if(
        timers, [&](const Moment &one) { return beginsIdleRound(timeline, one); });
    return found == timers.end() ? std::nullopt : std::optional(*found);
}

/// True if `step` summarises failed retries. Its caption normally stays until the next step begins.
bool isSummaryStep(const std::optional<StoryStep> &step)
{
    return step && step->first().as<fact::FailedRetries>();
}

std::optional<StoryStep> stepNumbered(const Timeline &timeline, std::size_t number)
{
    const RunStory &story = timeline.story();
    return number < story.stepCount() ? std::optional(story.step(number)) : std::nullopt;
}

std::optional<StoryStep> lastStepOf(const Timeline &timeline, StoryPlace place)
{
    return place.steps > 0 ? stepNumbered(timeline, place.steps - 1) : std::nullopt;
}

/// Returns the end of the playback movement that shows `step`; it is never before `from`. Normally
/// the movement ends at the step's last fact, and the caption appears only then, so that it is
/// never ahead of the drawing.
///
/// A step that summarises failed retries shows its caption at its first fact. With Gait::Play, its
/// movement ends at the last fact that has the same time as the first.
StepEnd endForStep(const Timeline &timeline, const StoryStep &step, StoryPlace from, Gait gait)
{
    const bool isSummary = step.first().as<fact::FailedRetries>() != nullptr;
    const StoryFact *last = &step.first();
    for (const StoryFact &one : step.facts)
        last = !isSummary || gait == Gait::Step || one.at == step.first().at ? &one : last;
    const std::uint64_t moment = std::max(from.moment, last->moment);
    const Instant at = std::max(from.at, timeline.moment(moment).at);
    const Instant begin = timeline.moment(std::max(from.moment, step.first().moment)).at;
    return {{moment, at, step.number + 1},
            StepEnd::Text::TellsStep,
            isSummary ? std::min(at, begin) : at,
            step.number + 1 < timeline.story().stepCount()
                || timeline.frontier() - step.last().at >= kStepStaysOpenFor};
}

} // namespace

bool hasCaptionedFactAt(const Timeline &timeline, std::uint64_t moment)
{
    bool isCaptioned = false;
    timeline.story().forEachFrom(moment, [&](const StoryFact &one) {
        isCaptioned = one.moment == moment && one.isCaptioned();
        return one.moment == moment && !isCaptioned;
    });
    return isCaptioned;
}

StoryPlace placeAfter(const Timeline &timeline, std::uint64_t moment, Instant at)
{
    return {moment, at, timeline.story().stepsUpTo(moment)};
}

StoryPlace placeInPlay(const Timeline &timeline, std::uint64_t moment, Instant at)
{
    StoryPlace place = placeAfter(timeline, moment, at);
    if (const auto step = lastStepOf(timeline, place);
        step && !isSummaryStep(step) && step->last().moment > moment)
        --place.steps;
    return place;
}

StoryPlace endOfStep(const Timeline &timeline, std::size_t number)
{
    const std::uint64_t moment = timeline.story().step(number).last().moment;
    if (moment < timeline.first())
        return placeAfter(timeline, timeline.first(), timeline.moment(timeline.first()).at);
    return {moment, timeline.moment(moment).at, number + 1};
}

StoryStep stepAsKnownAt(const Timeline &timeline, StoryStep step, std::uint64_t moment)
{
    while (step.facts.size() > 1 && step.last().moment > moment)
        step.facts.pop_back();
    if (step.failedTries > 0 && timeline.story().stepsUpTo(moment) <= step.number + 1)
        step.failedTries = 0; // The count appears only once the next step has begun.
    if (step.secondTryMoment > moment)
        step.secondTryMoment = 0;
    return step;
}

std::optional<StoryStep> stepShownAt(const Timeline &timeline, StoryPlace place)
{
    auto step = lastStepOf(timeline, place);
    if (!step || isSummaryStep(step))
        return step;
    // Keep the caption while `place` is still at the moment of the step's last fact. The time alone
    // does not show that: an action can advance the time, so that its moment is later than its
    // facts.
    const bool isRightAfter =
        step->last().moment == place.moment && timeline.moment(place.moment).at >= place.at;
    if (place.at - step->last().at >= kStepStaysOpenFor && !isRightAfter)
        return std::nullopt;
    return stepAsKnownAt(timeline, *std::move(step), place.moment);
}

std::optional<StepEnd> nextStepEnd(const Timeline &timeline, StoryPlace from, Gait gait,
                                   IdleHeartbeatPacing rounds, bool showsStep)
{
    const auto shown = lastStepOf(timeline, from);
    if ((gait == Gait::Step || !isSummaryStep(shown)) && showsStep && shown
        && shown->last().moment > from.moment) {
        StepEnd rest = endForStep(timeline, *shown, from, gait);
        if (isSummaryStep(shown))
            rest.text = StepEnd::Text::Stays;
        return rest;
    }
    const auto next = stepNumbered(timeline, from.steps);
    const Instant since = shown ? shown->last().at : Instant{};
    const bool isSoon = gait == Gait::Play ? next && next->first().at - since < kLongestCaptionGap
                                           : rounds == IdleHeartbeatPacing::PassAsOne;
    if (next && (isSoon || isSummaryStep(shown)))
        return endForStep(timeline, *next, from, gait);
    const bool showsState = isSummaryStep(shown) || from.at - since >= kStepStaysOpenFor;
    const bool wantsLast = rounds == IdleHeartbeatPacing::PassAsOne && showsState;
    const std::uint64_t idleEnd = std::min(next ? next->first().moment : timeline.end(),
                                           from.moment + kMostIdleMomentsSearched);
    if (const auto round = next && wantsLast ? std::nullopt
                                             : idleRoundIn(timeline, from.moment + 1, idleEnd,
                                                           since + kStepStaysOpenFor, wantsLast)) {
        const bool isQuiet =
            gait == Gait::Step || timeline.frontier() - since >= kLongestCaptionGap;
        const bool mayEndLater =
            wantsLast || (rounds == IdleHeartbeatPacing::PassAsOne && gait == Gait::Step);
        return StepEnd{{round->number, round->at, from.steps},
                       isSummaryStep(shown) ? StepEnd::Text::Stays : StepEnd::Text::TellsState,
                       round->at,
                       next || (isQuiet && !mayEndLater)};
    }
    return next ? std::optional(endForStep(timeline, *next, from, gait)) : std::nullopt;
}

StepEnd endWithoutStep(const Timeline &timeline, StoryPlace from, Instant at)
{
    return {{std::max(from.moment, timeline.lastUpTo(at)), at, from.steps},
            isSummaryStep(lastStepOf(timeline, from)) ? StepEnd::Text::Stays
                                                      : StepEnd::Text::TellsState,
            at};
}

StepEnd stepEndAtLessonPage(const Timeline &timeline, const BranchPoint &page)
{
    return {placeAfter(timeline, page.moment, page.at), StepEnd::Text::TellsPage, page.at};
}

std::size_t stepsBeforePage(const Timeline &timeline, const BranchPoint &page)
{
    const StoryPlace place = placeAfter(timeline, page.moment, page.at);
    const auto last = lastStepOf(timeline, place);
    const bool isViolation =
        last && last->first().as<fact::Violated>() != nullptr && last->first().at == page.at;
    return place.steps - (isViolation ? 1 : 0);
}

std::optional<StepEnd> endBefore(const Timeline &timeline, StoryPlace from, StepEnd end,
                                 const BranchPoint &limit)
{
    const bool isBefore = end.text == StepEnd::Text::TellsStep && end.place.steps > from.steps
                              ? end.place.steps <= timeline.story().stepsUpTo(limit.moment)
                              : end.place.at < limit.at;
    if (!isBefore)
        return std::nullopt;
    end.place.moment = std::max(from.moment, std::min(end.place.moment, limit.moment));
    end.place.at = std::max(from.at, std::min(end.place.at, limit.at));
    return end;
}

StepEnd endByStop(const Timeline &timeline, StoryPlace from, const StepEnd &end,
                  const BranchPoint &stop)
{
    if (end.fastForward || !isClearlyBefore(stop, end.place.point()))
        return end;
    if (auto cut = endBefore(timeline, from, end, stop))
        return *std::move(cut);
    StepEnd quiet = endWithoutStep(timeline, from, stop.at);
    quiet.place.moment = stop.moment;
    if (stepShownAt(timeline, quiet.place))
        quiet.text = StepEnd::Text::Stays;
    return quiet;
}

std::optional<StoryPlace> violationAfter(const Timeline &timeline, std::size_t steps)
{
    const auto next = stepNumbered(timeline, steps);
    if (!next)
        return std::nullopt;
    const std::uint64_t from = std::max(next->first().moment, timeline.first() + 1);
    const auto moment = timeline.next(from - 1, Mark::Violation);
    if (!moment)
        return std::nullopt;
    return placeAfter(timeline, *moment, timeline.moment(*moment).at);
}

StoryPlace previousStepEnd(const Timeline &timeline, StoryPlace from)
{
    const std::size_t steps = std::min(from.steps, timeline.story().stepCount());
    if (steps > 0)
        if (const StoryPlace end = endOfStep(timeline, steps - 1);
            end.moment < from.moment
            || (end.moment == from.moment && end.at + Duration{1} < from.at))
            return end;
    if (steps > 1)
        return endOfStep(timeline, steps - 2);
    return placeAfter(timeline, timeline.first(), timeline.moment(timeline.first()).at);
}

} // namespace flotilla
