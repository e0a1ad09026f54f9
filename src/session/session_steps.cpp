// The part of Session that plays a run step by step, with a caption for each step of its story.

#include "model/story/run_story.h"
#include "model/working_leader.h"
#include "session/session.h"
#include "session/session_run.h"

#include <limits>

namespace flotilla {

namespace {

/// True if other servers can be expected to add to `step`. The step must be recent, and about
/// something that several servers do, such as granting a vote.
bool canServersStillJoin(const Timeline &timeline, const StoryStep &step)
{
    const StoryFact &titleFact = step.titleFact();
    const bool isOfSeveral = titleFact.as<fact::Voted>() || titleFact.as<fact::Stored>()
                             || titleFact.as<fact::LearnedCommit>()
                             || titleFact.as<fact::StartedElection>();
    return isOfSeveral && timeline.frontier() - step.last().at < kStepStaysOpenFor;
}

/// Returns a caption saying that `submit` waits in its client's queue, or an empty caption. Only
/// the first action of a click gets this caption, and not in a lesson. During step-by-step play, it
/// appears only if the client's current command has an unknown outcome. Without a working leader it
/// is omitted, so that the headline keeps reporting the missing leader.
News newsIfCommandIsQueued(SessionRun &run, const act::Submit &submit, bool isPlayingInStorySteps)
{
    const bool beginsClick =
        run.history.isFirstActionOfLastClick(run.backend->engine()->recording().size() - 1);
    if (!beginsClick || run.hasLessonPages())
        return {};
    const Timeline past = run.backend->timeline();
    const ClusterView view = past.at(past.end() - 1);
    const ClientView *client = view.client(submit.client);
    if (client == nullptr || client->status.waiting == 0
        || (isPlayingInStorySteps && !client->status.unknown)
        || !workingLeaderAmong(view.servers, view.links, past.options(past.end() - 1)))
        return {};
    return newsOfQueuedCommand(submit.text, client->name);
}

} // namespace

void Session::playStoryStep()
{
    postForCurrentRun([this](SessionRun &run) {
        if (!checkCanPlay(run) || run.can().clock == Capabilities::Clock::Wall
            || run.waitsForLockedFile())
            return;
        if (!run.can().repeats)
            return beginRunAhead(run);
        if (m_isPlayingOneStoryStep)
            return advanceInStorySteps(run, std::numeric_limits<double>::infinity());
        if (const Runner *script = run.driver.script();
            script != nullptr && script->hasAnswers() && script->needsAction(*run.backend))
            return Q_EMIT taskNeedsAction();
        beginStoryStep(run);
    });
}

void Session::finishStoryStep()
{
    postForCurrentRun([this](SessionRun &run) {
        if (m_isPlayingOneStoryStep && run.can().repeats && !run.waitsForLockedFile())
            advanceInStorySteps(run, std::numeric_limits<double>::infinity());
    });
}

void Session::beginStoryStep(SessionRun &run)
{
    m_activeStopCondition.reset();
    run.stepClock.forgetAim();
    setPlaying(true);
    m_isPlayingOneStoryStep = true;
}

/// True if Play goes step by step and not at a constant speed. This needs Capabilities::repeats. A
/// lesson's fast-forward is played as a step, even if the user has chosen a constant speed.
bool Session::isInStoryStepMode(SessionRun &run) const
{
    const Lesson *lesson = run.driver.lesson();
    return run.can().repeats
           && (m_pacer.playsSteps() || (lesson != nullptr && lesson->isInFastForward()));
}

/// True while Play or Step is going through story steps, on a back end that can be forecast.
bool Session::isPlayingInStorySteps(SessionRun &run) const
{
    return m_isPlaying && !m_activeStopCondition && run.can().repeats
           && (m_isPlayingOneStoryStep || isInStoryStepMode(run));
}

void Session::planStoryStep(SessionRun &run)
{
    constexpr Duration kStepWithoutForecast = Duration::millis(10);
    const Timeline past = run.backend->timeline();
    run.bookmarkEndingStep.reset();
    if (!run.forecast || !run.forecast->isAheadOf(past)) {
        const auto checkpoint = run.backend->checkpoint({});
        run.forecast = checkpoint ? std::make_unique<Forecast>(**checkpoint, run.driver) : nullptr;
    }
    const Gait gait = m_isPlayingOneStoryStep ? Gait::Step : Gait::Play;
    const bool isDriven = run.driver.script() != nullptr || run.driver.autopilot().on;
    const IdleHeartbeatPacing rounds =
        isDriven && (!m_isPlayingOneStoryStep || run.hasLessonPages())
            ? IdleHeartbeatPacing::PassAsOne
            : IdleHeartbeatPacing::StopAtEach;
    const StoryPlace from = run.currentStoryPlace(past);
    // Limit the step to real time, unless it is a fast-forward. Otherwise a speed setting below 1
    // could play faster than the setting 1.
    const double fastest = 1 / m_pacer.stepSpeedFactor();
    if (!run.forecast)
        return run.stepClock.aim(
            past, from.at,
            nextStepEnd(past, from, gait, rounds)
                .value_or(endWithoutStep(past, from, from.at + kStepWithoutForecast)),
            gait, fastest);
    StepEnd end = run.forecast->stepEndAfter(
        from, gait, rounds, run.stepClock.showsStepCaption() || !run.hasLessonPages());
    const Timeline &ahead = run.forecast->timeline();
    if (const auto stop = m_isPlayingOneStoryStep ? run.forecast->bookmarkStopAfter(from.point())
                                                  : std::nullopt) {
        end = endByStop(ahead, from, end, *stop);
        if (!isClearlyBefore(end.place.point(), *stop))
            run.bookmarkEndingStep = stop;
    }
    run.stepClock.aim(ahead, from.at,
                      run.stepClock.endAdjustedForFastForwards(ahead, from, end, gait,
                                                               run.forecast->fastForwards()),
                      gait, fastest);
}

/// Plays story steps for up to `seconds` of wall-clock time. It stops earlier, for example, if the
/// run pauses.
void Session::advanceInStorySteps(SessionRun &run, double seconds)
{
    QElapsedTimer work;
    work.start();
    run.resyncStepClock();
    do {
        if (!run.stepClock.isUnderWay())
            planStoryStep(run);
        const bool hadPendingViolation = run.hasUncaptionedViolation();
        seconds =
            run.stepClock.pass(seconds * m_pacer.stepSpeedFactor()) / m_pacer.stepSpeedFactor();
        if (run.stepClock.hasArrived())
            advanceToStoryStepEnd(run, *run.stepClock.end(), hadPendingViolation);
        else if (run.stepClock.now() > run.now())
            handleAdvanceResult(run, run.driver.advance(*run.backend, run.stepClock.now()));
        run.updateStepClockPlace();
    } while (m_isPlaying && isInStoryStepMode(run) && seconds > 0 && !run.waitsForLockedFile()
             && work.nsecsElapsed() < kFrameWorkBudgetNanos);
}

/// Advances the run to the end of a step. Events and actions at exactly that time are handled one
/// by one, because each may be a step of its own. `end` is passed by value, because the step clock
/// may discard the original during this call.
// NOLINTNEXTLINE(performance-unnecessary-value-param)
void Session::advanceToStoryStepEnd(SessionRun &run, StepEnd end, bool hadPendingViolation)
{
    const StoryPlace &place = end.place;
    const auto canGoOn = [&] { return m_isPlaying && !run.waitsForLockedFile(); };
    if (place.at - Duration{1} > run.now())
        handleAdvanceResult(run, run.driver.advance(*run.backend, place.at - Duration{1}));
    for (std::uint64_t events = 0;
         events == 0 && canGoOn() && run.backend->timeline().end() <= place.moment;) {
        events = 1;
        handleAdvanceResult(run, run.driver.advance(*run.backend, place.at + Duration{1}, events));
    }
    if (Runner *script = run.driver.script(); script && run.bookmarkEndingStep && canGoOn())
        handleAdvanceResult(run, script->reachBookmarks(*run.backend, run.bookmarkEndingStep->at));
    const bool isQuiet = end.text != StepEnd::Text::TellsStep && place.at > run.now();
    if ((isQuiet || end.text == StepEnd::Text::TellsPage) && canGoOn())
        handleAdvanceResult(run, run.driver.advance(*run.backend, std::max(place.at, run.now())));
    const std::size_t steps = run.backend->timeline().story().stepCount();
    // The run has fewer steps than the forecast predicted, so the caption is ahead of the run.
    if (steps < run.stepClock.steps())
        run.showLatestStep();
    if (m_isPlaying && hadPendingViolation && !run.hasUncaptionedViolation())
        pauseForViolation(run);
    if (m_isPlayingOneStoryStep)
        setPlaying(false);
}

/// Shows the caption for an action of the user. If the action has caused several story steps, this
/// is the first step during step-by-step play, and the last step otherwise. An action that the
/// story does not mention may get a caption of its own. Needs an interactive run with
/// Capabilities::repeats.
void Session::showActionCaption(SessionRun &run, const Action &action, std::size_t stepsBefore)
{
    const Timeline past = run.backend->timeline();
    if (!run.isInteractive || past.isEmpty() || run.backend->engine() == nullptr
        || run.backend->engine()->place() == run.stepClockPlace)
        return;
    const std::size_t steps = past.story().stepCount();
    News own;
    if (const auto *submit = std::get_if<act::Submit>(&action))
        own = newsIfCommandIsQueued(run, *submit, isPlayingInStorySteps(run));
    // A Drop gets no caption of its own, because it may be part of a click that crashes a server.
    else if (!std::holds_alternative<act::Drop>(action)
             && !hasCaptionedFactAt(past, past.end() - 1))
        own = newsOfAction(actionText(action, past.names()));
    const bool isUntold = !own.title.empty();
    if (!isPlayingInStorySteps(run)
        && (steps > stepsBefore || run.stepClock.news(past).isStep || isUntold))
        return run.setNotice(own);
    const bool hadPendingViolation = run.hasUncaptionedViolation();
    run.dropForecast();
    run.updateStepClockPlace();
    if (steps > stepsBefore)
        run.stepClock.jumpTo(past, {past.end() - 1, run.now(), stepsBefore + 1});
    else if (isUntold)
        run.stepClock.showNotice(own);
    if (hadPendingViolation && !run.hasUncaptionedViolation())
        pauseForViolation(run);
    if (isPlayingInStorySteps(run))
        planStoryStep(run);
}

News Session::newsFor(const Snapshot &now) const
{
    const SessionRun &run = *m_run;
    const Timeline &past = now.timeline;
    if (past.isEmpty())
        return {};
    const Telling how = now.telling();
    const bool isTooFast = m_activeStopCondition || (now.speed > kFastestTold && !now.playsSteps());
    if (m_isPlaying && !m_isPlayingOneStoryStep && isTooFast)
        return {.steps = past.story().stepCount()};
    if (run.backend->engine() != nullptr)
        return run.stepClock.news(past, how);
    // This back end has no forecast. While it plays, other servers may still add to the latest
    // step, for example with their votes. Show the previous step while that is to be expected.
    StoryPlace place = placeAfter(past, now.moment(), run.now());
    auto step = stepShownAt(past, place);
    if (step && m_isPlaying && canServersStillJoin(past, *step))
        step = --place.steps > 0 ? std::optional(past.story().step(place.steps - 1)) : std::nullopt;
    return step ? newsOf(*step, past, how) : News{.steps = place.steps};
}

} // namespace flotilla
