// Plays a run in the steps of its story.

#include "model/story/run_story.h"
#include "model/working_leader.h"
#include "session/session.h"
#include "session/session_run.h"

#include <limits>

namespace flotilla {

namespace {

/// True while further servers may join the last step.
bool isOpen(const Timeline &timeline, const StoryStep &step)
{
    const StoryFact &titleFact = step.titleFact();
    const bool isOfSeveral = titleFact.as<fact::Voted>() || titleFact.as<fact::Stored>()
                             || titleFact.as<fact::LearnedCommit>()
                             || titleFact.as<fact::StartedElection>();
    return isOfSeveral && timeline.frontier() - step.last().at < kStepStaysOpenFor;
}

/// Returns the caption of a single command that has only joined its client's queue. While captions
/// play, it gets one only if that queue is stuck. Without a working leader, the headline keeps
/// that cause.
News newsOfWaiting(SessionRun &run, const act::Submit &submit, bool isTelling)
{
    const bool beginsClick =
        run.history.beginsLastClick(run.backend->engine()->recording().size() - 1);
    if (!beginsClick || run.hasPages())
        return {};
    const Timeline past = run.backend->timeline();
    const ClusterView view = past.at(past.end() - 1);
    const ClientView *client = view.client(submit.client);
    if (client == nullptr || client->status.waiting == 0 || (isTelling && !client->status.unknown)
        || !workingLeaderAmong(view.servers, view.links, past.options(past.end() - 1)))
        return {};
    return newsOfQueuedCommand(submit.text, client->name);
}

} // namespace

void Session::playStep()
{
    withRun([this](SessionRun &run) {
        if (!canPlay(run) || run.can().clock == Capabilities::Clock::Wall || run.waitsForFiles())
            return;
        if (!run.can().repeats)
            return beginRunAhead(run);
        if (m_isStepping)
            return advanceInSteps(run, std::numeric_limits<double>::infinity());
        if (const Runner *script = run.driver.script();
            script != nullptr && script->hasAnswers() && script->needsAction(*run.backend))
            return Q_EMIT waitsForTask();
        beginStep(run);
    });
}

void Session::finishStep()
{
    withRun([this](SessionRun &run) {
        if (m_isStepping && run.can().repeats && !run.waitsForFiles())
            advanceInSteps(run, std::numeric_limits<double>::infinity());
    });
}

void Session::beginStep(SessionRun &run)
{
    m_stop.reset();
    run.clock.forgetAim();
    setPlaying(true);
    m_isStepping = true;
}

/// A fast-forward of a lesson has its own speed, also if the user has chosen a constant one.
bool Session::playsSteps(SessionRun &run) const
{
    const Lesson *lesson = run.driver.lesson();
    return run.can().repeats
           && (m_pacer.playsSteps() || (lesson != nullptr && lesson->isInFastForward()));
}

/// True while Play or Step goes through the steps of a run whose future is known.
bool Session::isTelling(SessionRun &run) const
{
    return m_isPlaying && !m_stop && run.can().repeats && (m_isStepping || playsSteps(run));
}

void Session::planStep(SessionRun &run)
{
    constexpr Duration kBlindStep = Duration::millis(10);
    const Timeline past = run.backend->timeline();
    run.scriptStop.reset();
    if (!run.forecast || !run.forecast->continues(past)) {
        const auto checkpoint = run.backend->checkpoint({});
        run.forecast = checkpoint ? std::make_unique<Forecast>(**checkpoint, run.driver) : nullptr;
    }
    const Gait gait = m_isStepping ? Gait::Step : Gait::Play;
    const bool isDriven = run.driver.script() != nullptr || run.driver.autopilot().on;
    const IdleHeartbeatPacing rounds = isDriven && (!m_isStepping || run.hasPages())
                                           ? IdleHeartbeatPacing::PassAsOne
                                           : IdleHeartbeatPacing::StopAtEach;
    const StoryPlace from = run.told(past);
    // No step is faster than real time, which is the next speed of the slider.
    const double fastest = 1 / m_pacer.pace();
    if (!run.forecast)
        return run.clock.aim(past, from.at,
                             nextStepEnd(past, from, gait, rounds)
                                 .value_or(endWithoutStep(past, from, from.at + kBlindStep)),
                             gait, fastest);
    StepEnd end =
        run.forecast->endAfter(from, gait, rounds, run.clock.showsStepCaption() || !run.hasPages());
    const Timeline &ahead = run.forecast->timeline();
    if (const auto stop = m_isStepping ? run.forecast->stopAfter(from.point()) : std::nullopt) {
        end = endByStop(ahead, from, end, *stop);
        if (!isClearlyBefore(end.place.point(), *stop))
            run.scriptStop = stop;
    }
    run.clock.aim(
        ahead, from.at,
        run.clock.endAdjustedForFastForwards(ahead, from, end, gait, run.forecast->fastForwards()),
        gait, fastest);
}

/// seconds: of the wall clock.
void Session::advanceInSteps(SessionRun &run, double seconds)
{
    QElapsedTimer work;
    work.start();
    run.checkPlan();
    do {
        if (!run.clock.isUnderWay())
            planStep(run);
        const bool owedViolation = run.owesViolation();
        seconds = run.clock.pass(seconds * m_pacer.pace()) / m_pacer.pace();
        if (run.clock.hasArrived())
            reachEnd(run, *run.clock.end(), owedViolation);
        else if (run.clock.now() > run.now())
            check(run, run.driver.advance(*run.backend, run.clock.now()));
        run.notePlace();
    } while (m_isPlaying && playsSteps(run) && seconds > 0 && !run.waitsForFiles()
             && work.nsecsElapsed() < kFrameWorkNanos);
}

/// The events and actions at the very time of the end are handled one by one, since each may be a
/// step of its own. The clock may forget its end meanwhile, so this is a copy.
// NOLINTNEXTLINE(performance-unnecessary-value-param)
void Session::reachEnd(SessionRun &run, StepEnd end, bool owedViolation)
{
    const StoryPlace &place = end.place;
    const auto canGoOn = [&] { return m_isPlaying && !run.waitsForFiles(); };
    if (place.at - Duration{1} > run.now())
        check(run, run.driver.advance(*run.backend, place.at - Duration{1}));
    for (std::uint64_t events = 0;
         events == 0 && canGoOn() && run.backend->timeline().end() <= place.moment;) {
        events = 1;
        check(run, run.driver.advance(*run.backend, place.at + Duration{1}, events));
    }
    if (Runner *script = run.driver.script(); script && run.scriptStop && canGoOn())
        check(run, script->reachBookmarks(*run.backend, run.scriptStop->at));
    const bool isQuiet = end.text != StepEnd::Text::TellsStep && place.at > run.now();
    if ((isQuiet || end.text == StepEnd::Text::TellsPage) && canGoOn())
        check(run, run.driver.advance(*run.backend, std::max(place.at, run.now())));
    const std::size_t steps = run.backend->timeline().story().stepCount();
    if (steps < run.clock.steps()) // the run has not got there
        run.tellLatest();
    if (m_isPlaying && owedViolation && !run.owesViolation())
        pauseForViolation(run);
    if (m_isStepping)
        setPlaying(false);
}

/// Play tells the action's steps from the first one on. An action that the story leaves out gets
/// a caption too.
void Session::tellAction(SessionRun &run, const Action &action, std::size_t stepsBefore)
{
    const Timeline past = run.backend->timeline();
    if (!run.isInteractive || past.isEmpty() || run.backend->engine() == nullptr
        || run.backend->engine()->place() == run.plannedFrom)
        return;
    const std::size_t steps = past.story().stepCount();
    News own;
    if (const auto *submit = std::get_if<act::Submit>(&action))
        own = newsOfWaiting(run, *submit, isTelling(run));
    else if (!std::holds_alternative<act::Drop>(action) // with a crash, it is a part of that
             && !hasCaptionedFactAt(past, past.end() - 1))
        own = newsOfAction(actionText(action, past.names()));
    const bool isUntold = !own.title.empty();
    if (!isTelling(run) && (steps > stepsBefore || run.clock.news(past).isStep || isUntold))
        return run.setNotice(own);
    const bool owedViolation = run.owesViolation();
    run.dropPlan();
    run.notePlace();
    if (steps > stepsBefore)
        run.clock.jumpTo(past, {past.end() - 1, run.now(), stepsBefore + 1});
    else if (isUntold)
        run.clock.showNotice(own);
    if (owedViolation && !run.owesViolation())
        pauseForViolation(run);
    if (isTelling(run))
        planStep(run);
}

News Session::newsFor(const Snapshot &now) const
{
    const SessionRun &run = *m_run;
    const Timeline &past = now.timeline;
    if (past.isEmpty())
        return {};
    const Telling how = now.telling();
    const bool isTooFast = m_stop || (now.speed > kFastestTold && !now.playsSteps());
    if (m_isPlaying && !m_isStepping && isTooFast)
        return {.steps = past.story().stepCount()};
    if (run.backend->engine() != nullptr)
        return run.clock.news(past, how);
    // Without a forecast, a caption comes at the end of its step.
    StoryPlace place = placeAfter(past, now.moment(), run.now());
    auto step = stepShownAt(past, place);
    if (step && m_isPlaying && isOpen(past, *step))
        step = --place.steps > 0 ? std::optional(past.story().step(place.steps - 1)) : std::nullopt;
    return step ? newsOf(*step, past, how) : News{.steps = place.steps};
}

} // namespace flotilla
