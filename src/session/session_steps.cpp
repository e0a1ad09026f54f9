// The part of Session that plays a run step by step, with a caption for each step of its story.

#include "model/story/run_story.h"
#include "model/working_leader.h"
#include "session/session.h"
#include "session/session_run.h"

#include <limits>

namespace flotilla {

namespace {

/// True while further servers may still join `step`, for example by granting their votes too.
bool canServersStillJoin(const Timeline &timeline, const StoryStep &step)
{
    const StoryFact &titleFact = step.titleFact();
    const bool isOfSeveral = titleFact.as<fact::Voted>() || titleFact.as<fact::Stored>()
                             || titleFact.as<fact::LearnedCommit>()
                             || titleFact.as<fact::StartedElection>();
    return isOfSeveral && timeline.frontier() - step.last().at < kStepStaysOpenFor;
}

/// Returns the caption for a single command that waits in its client's queue, or an empty caption.
/// While steps are playing, the command gets a caption only if the queue is stuck. Without a
/// working leader it gets none, so the headline keeps showing that cause.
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

/// True if Play goes step by step and not at a constant speed. A lesson's fast-forward counts as a
/// step, even if the user has chosen a constant speed.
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
    // No step plays faster than real time, because real time is what the next higher setting of the
    // speed slider gives.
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

/// Plays story steps for `seconds` of wall-clock time.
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
/// by one, because each may be a step of its own. `end` is a copy, because the step clock may
/// discard its own meanwhile.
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
    if (steps < run.stepClock.steps()) // The run has not reached the forecast step.
        run.showLatestStep();
    if (m_isPlaying && hadPendingViolation && !run.hasUncaptionedViolation())
        pauseForViolation(run);
    if (m_isPlayingOneStoryStep)
        setPlaying(false);
}

/// Shows the caption for an action of the user. During Play, the steps that the action has caused
/// are shown from the first one on. An action that the story omits gets a caption of its own.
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
    else if (!std::holds_alternative<act::Drop>(action) // A drop may be part of a crash.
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
    // Without a forecast, a caption appears only when its step is complete.
    StoryPlace place = placeAfter(past, now.moment(), run.now());
    auto step = stepShownAt(past, place);
    if (step && m_isPlaying && canServersStillJoin(past, *step))
        step = --place.steps > 0 ? std::optional(past.story().step(place.steps - 1)) : std::nullopt;
    return step ? newsOf(*step, past, how) : News{.steps = place.steps};
}

} // namespace flotilla
