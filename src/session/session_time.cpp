#include "session/session.h"

#include "session/session_run.h"

#include <algorithm>

namespace flotilla {

namespace {

/// How often a non-interactive run retries after a disk error.
constexpr qint64 kDiskRetryMillis = 1000;
/// The most events that playToFirstPage() handles at once for an interactive run in virtual time.
/// The limit is meant to suffice for each page of the built-in lessons. Further events are played
/// in frames.
constexpr std::uint64_t kMostEventsBeforeOpening = 1000;

} // namespace

bool Session::checkCanPlay(const SessionRun &run)
{
    const bool isFinished = run.can().clock == Capabilities::Clock::Finished;
    if (isFinished)
        Q_EMIT refused(tr("The trace ends here. Use the timeline to go back."));
    return !isFinished;
}

void Session::setPlaying(bool playing)
{
    if (!playing)
        m_activeStopCondition.reset();
    else if (m_run)
        m_run->aheadFrom.reset();
    m_isPlayingOneStoryStep = false;
    if (std::exchange(m_isPlaying, playing) == playing)
        return;
    const double seconds = m_pacer.restart();
    if (!m_run)
        return;
    m_run->stepClock.read(seconds * m_pacer.stepSpeedFactor());
    if (!playing && m_run->stepClock.isUnderWay()) {
        const Timeline past = m_run->backend->timeline();
        m_run->stepClock.showBegunStep(past, {past.end() - 1, m_run->now()});
    }
}

void Session::play()
{
    postForCurrentRun([this](SessionRun &run) {
        m_activeStopCondition.reset();
        if (const Runner *script = run.driver.script(); script && script->needsAction(*run.backend))
            Q_EMIT taskNeedsAction();
        else
            setPlaying(checkCanPlay(run));
    });
}

void Session::pause()
{
    postForCurrentRun([this](const SessionRun &) { setPlaying(false); });
}

void Session::setUserChoosing(bool isChoosing)
{
    post([this, isChoosing] {
        m_isUserChoosing = isChoosing;
        update();
    });
}

void Session::cancel()
{
    postForCurrentRun(
        [this](const SessionRun &) { setPlaying(m_isPlaying && !m_activeStopCondition); });
}

void Session::step()
{
    postForCurrentRun([this](SessionRun &run) {
        if (!checkCanPlay(run) || run.can().clock == Capabilities::Clock::Wall
            || run.waitsForLockedFile())
            return;
        setPlaying(false);
        run.aheadFrom.reset();
        std::uint64_t events = 1;
        if (!run.can().isRealTime())
            handleAdvanceResult(run, run.driver.advance(*run.backend, Instant::never(), events));
        else if (run.backend->phase() == Backend::Phase::Ready)
            if (const auto stepped = run.backend->step(Instant::never()); !stepped)
                handleAdvanceResult(run, stepped.error());
        if (const Timeline past = run.backend->timeline(); run.can().repeats)
            run.setNotice(newsOfRoutine(past, past.end() - 1));
    });
}

void Session::solveTask(bool isStep)
{
    postForCurrentRun([this, isStep](SessionRun &run) {
        const Lesson *lesson = run.driver.lesson();
        if (lesson != nullptr && lesson->state()->waits == LessonState::Waits::Task)
            run.driver.script()->help();
        run.dropForecast();
        if (isStep && run.can().repeats)
            beginStoryStep(run);
        else
            setPlaying(checkCanPlay(run));
    });
}

void Session::setSpeed(double speed)
{
    post([this, speed] {
        if (m_run)
            changeSpeed(*m_run, speed, false);
        else
            m_pacer.setSpeed(speed);
        update();
    });
}

void Session::suggestSpeed(double speed)
{
    postForCurrentRun([this, speed](SessionRun &run) { changeSpeed(run, speed, true); });
}

void Session::changeSpeed(SessionRun &run, double speed, bool isSuggested)
{
    if (run.can().clock == Capabilities::Clock::Slowed)
        run.realTimeSpeed = std::min(speed, 1.0);
    else if (!run.can().isRealTime())
        m_pacer.setSpeed(speed, isSuggested);
}

double Session::currentSpeed(SessionRun &run) const
{
    if (m_isPlayingOneStoryStep && run.can().isRealTime())
        return 1;
    if (!m_isPlaying || (m_activeStopCondition && m_activeStopCondition->isMet))
        return 0;
    if (!run.can().isRealTime())
        return m_pacer.speed();
    const Lesson *lesson = run.driver.lesson();
    const bool skipsPages =
        lesson && run.driver.script() && !lesson->isRead() && lesson->state()->pageCount > 0;
    return m_activeStopCondition || skipsPages ? 1 : run.realTimeSpeed;
}

void Session::setFollowing(bool follows)
{
    post([this, follows] {
        m_pacer.setFollowing(follows);
        update();
    });
}

void Session::setAutopilot(const Autopilot &autopilot)
{
    postForCurrentRun([autopilot](SessionRun &run) {
        if (run.can().repeats)
            run.driver.setAutopilot(autopilot, run.now());
        run.dropForecast();
    });
}

void Session::runTo(const StopCondition &stop)
{
    postForCurrentRun([this, stop](SessionRun &run) {
        // A stop condition without `isMet` counts events. A back end that follows the wall clock
        // only polls its cluster, and has no such events.
        if (!checkCanPlay(run) || (!stop.isMet && run.can().clock == Capabilities::Clock::Wall))
            return;
        m_activeStopCondition = {stop, run.now(), run.eventCounter.countOf(stop)};
        if (stop.at)
            m_activeStopCondition->condition.within = *stop.at - run.now();
        if (isStopConditionMet(run, *m_activeStopCondition))
            pauseAtStopCondition(run, m_activeStopCondition->since, stop.kind);
        else
            setPlaying(true);
    });
}

void Session::skipToNextPage()
{
    postForCurrentRun([this](const SessionRun &run) {
        if (m_isPlaying)
            runFastToNextPage(run);
    });
}

/// Makes a run that is playing go as fast as possible up to the lesson's next page. It sets a stop
/// condition that is never met, and relies on the page to pause the run.
void Session::runFastToNextPage(const SessionRun &run)
{
    const StopCondition stop{.kind = StopCondition::Kind::Condition,
                             .within = Instant::never() - run.now(),
                             .text = tr("the next page"),
                             .isMet = [](const ClusterState &) { return false; }};
    m_activeStopCondition = {stop, run.now(), 0};
}

/// Plays a lesson up to its first page, if possible before the window shows the run. A real-time
/// run, or an interactive run that needs many events, plays the rest in frames. The user can then
/// cancel it or close the window.
void Session::playToFirstPage(SessionRun &run)
{
    const bool isRealTime = run.can().isRealTime();
    std::uint64_t events = run.isInteractive && !isRealTime ? kMostEventsBeforeOpening : kAllEvents;
    // A real-time run must play, because the pages before the first one to be shown may take time.
    setPlaying(m_isPlaying || isRealTime);
    handleAdvanceResult(run, run.driver.advance(*run.backend, Instant::never(), events));
    setPlaying((m_isPlaying || events == 0) && run.driver.script());
    if (m_isPlaying && events == 0)
        runFastToNextPage(run);
}

bool Session::isStopConditionMet(const SessionRun &run, const ActiveStopCondition &stop)
{
    const StopCondition &condition = stop.condition;
    return stop.isMet
           || (condition.isMet ? condition.isMet(run.backend->state())
                               : run.eventCounter.countOf(condition) > stop.eventCountBefore);
}

void Session::pauseAtStopCondition(SessionRun &run, Instant since, StopCondition::Kind kind)
{
    setPlaying(false);
    if (kind == StopCondition::Kind::Condition)
        Q_EMIT reached(run.now(), run.now() - since);
}

void Session::runFrame(SessionRun &run)
{
    applyQueuedActions(run);
    if (m_isPlayingOneStoryStep && !run.can().repeats)
        runAhead(run);
    if (run.can().isRealTime())
        return advanceInRealTime(run);
    if (!m_isPlaying || run.waitsForLockedFile()
        || (run.sinceDiskError.isValid() && !run.sinceDiskError.hasExpired(kDiskRetryMillis)))
        return;
    if (!run.sinceDiskError.isValid())
        run.backend->maintain();
    if (m_isUserChoosing)
        m_pacer.restart();
    else if (!isPlayingInStorySteps(run) && run.hasUncaptionedViolation())
        pauseForViolation(run);
    else if (m_activeStopCondition)
        advanceToStopCondition(run);
    else if (isPlayingInStorySteps(run))
        advanceInStorySteps(run, m_pacer.beginFrame());
    else
        advanceAtConstantSpeed(run);
}

void Session::advanceAtConstantSpeed(SessionRun &run)
{
    m_pacer.beginFrame();
    QElapsedTimer work;
    work.start();
    while (m_isPlaying && work.nsecsElapsed() < kFrameWorkBudgetNanos) {
        const Duration slice = m_pacer.takeVirtualTimeSlice();
        if (slice.micros == 0)
            return;
        const auto done = run.driver.advance(*run.backend, run.now() + slice);
        if (stallOnDiskError(run, done))
            return;
        handleAdvanceResult(run, done);
    }
}

/// Handles events one at a time, so that the run pauses right after the awaited event.
void Session::advanceToStopCondition(SessionRun &run)
{
    // Copy the stop condition, because a safety violation pauses the run and clears
    // m_activeStopCondition. The condition must still be reported as met if it was waiting for that
    // violation.
    const ActiveStopCondition stop = *m_activeStopCondition;
    const Instant deadline = stop.since + stop.condition.within;
    QElapsedTimer work;
    work.start();
    while (m_activeStopCondition && work.nsecsElapsed() < kFrameWorkBudgetNanos) {
        const bool hadScript = run.driver.script() != nullptr;
        std::uint64_t events = 1;
        const auto done = run.driver.advance(*run.backend, deadline, events);
        bool isThere = done && isStopConditionMet(run, stop);
        handleAdvanceResult(run, done);
        // No event is due, so move the clock towards the awaited time.
        if (!isThere && m_activeStopCondition && stop.condition.at && events > 0) {
            const Instant next = std::min(deadline, run.now() + Duration::millis(50));
            handleAdvanceResult(run, run.driver.advance(*run.backend, next));
            isThere = isStopConditionMet(run, stop);
            events = 0;
        }
        if (isThere)
            return pauseAtStopCondition(run, stop.since, stop.condition.kind);
        const bool mayContinue = hadScript && (!run.driver.script() || run.now() < deadline);
        if (!m_activeStopCondition || events == 0 || mayContinue)
            continue;
        setPlaying(false);
        const Engine *engine = run.backend->engine();
        Q_EMIT refused(engine && !engine->upcoming()
                           ? tr("The condition cannot be met: no event is scheduled.")
                           : stop.condition.whyNotMet(run.backend->state()));
    }
}

/// Advances the script and checks the stop condition of a real-time run, whose events happen
/// between frames. The script also advances in a pause, to keep up with the user's single steps,
/// unless a lesson's page waits for the reader.
void Session::advanceInRealTime(SessionRun &run)
{
    const std::optional<ActiveStopCondition> stop = m_activeStopCondition;
    const bool isThere = stop && isStopConditionMet(run, *stop);
    const Lesson *lesson = run.driver.lesson();
    const bool isReading = lesson && lesson->state()->waits == LessonState::Waits::Reader;
    handleAdvanceResult(run, m_isPlaying || !isReading
                                 ? run.driver.advance(*run.backend, Instant::never())
                                 : Done{});
    if (isThere) {
        pauseAtStopCondition(run, stop->since, stop->condition.kind);
    } else if (m_activeStopCondition
               && run.now() - m_activeStopCondition->since
                      > m_activeStopCondition->condition.within) {
        const std::string within = durationText(m_activeStopCondition->condition.within);
        setPlaying(false);
        Q_EMIT refused(tr("It did not happen within %1.").arg(QString::fromStdString(within)));
    }
}

/// Checks the script's condition and the stop condition after each real-time event, because a
/// condition may be true only briefly between two frames.
void Session::observeRealTimeEvent(SessionRun &run)
{
    if (Runner *script = run.driver.script())
        script->observe(run.backend->state());
    if (m_activeStopCondition && run.can().isRealTime()
        && isStopConditionMet(run, *m_activeStopCondition)) {
        m_activeStopCondition->isMet = true;
        run.backend->setSpeed(0);
    }
    if (run.isInteractive && !m_frameTimer->isActive())
        m_frameTimer->start();
}

/// Plays the script up to `until`, and stops early if the script makes no progress. It turns the
/// pages of a lesson, but leaves the reader's tasks to the reader. Does nothing in real time.
///
/// A failing line is not reported. An error of the environment, such as a disk error, emits
/// failed().
void Session::playScriptTo(SessionRun &run, Instant until)
{
    const auto place = [&run] {
        const Lesson *lesson = run.driver.lesson();
        return std::pair(run.now(), lesson ? lesson->state()->pages.size() : 0);
    };
    while (run.now() < until && !run.can().isRealTime()) {
        const auto before = place();
        const auto done = run.driver.advance(*run.backend, until);
        const bool isFatal = !done && done.error().fault == Fault::Environment;
        handleAdvanceResult(run, isFatal ? done : Done{});
        if (isFatal || place() == before)
            return;
    }
}

void Session::handleAdvanceResult(SessionRun &run, const Result<Done> &result)
{
    handleMemberChangeOutcomes(run);
    const std::size_t violations = run.backend->state().violations.size();
    const bool isViolated =
        std::exchange(run.seenViolationCount, violations) < violations && run.isInteractive;
    const bool isBroken = !result && result.error().fault == Fault::Environment;
    const bool pausesNow =
        isViolated && (isBroken || !isPlayingInStorySteps(run) || !run.hasUncaptionedViolation());
    if (isViolated ? pausesNow : !result)
        setPlaying(false);
    if (isBroken)
        Q_EMIT failed(QString::fromStdString(result.error().message));
    else if (!result)
        reportRefusal(result.error());
    else if (pausesNow)
        pauseForViolation(run);
    run.driver.watchPage(*run.backend);
    const TimeWish wish = run.driver.lesson() ? run.driver.lesson()->takeWish() : TimeWish{};
    if (wish.speed)
        changeSpeed(run, *wish.speed, true);
    if (!wish.stops)
        return;
    setPlaying(false);
    run.showLatestStep();
    run.stepClock.showNotice({}); // The page describes the state, so hide the step's caption.
}

/// Pauses at a safety violation. A lesson in virtual time may have been waiting for the violation,
/// so it gets the chance to show its next page. No time passes, and a page that the user is still
/// reading is not turned.
void Session::pauseForViolation(SessionRun &run)
{
    run.showLatestStep();
    setPlaying(false);
    if (run.hasLessonPages() && !run.can().isRealTime()
        && run.driver.lesson()->state()->waits != LessonState::Waits::Reader)
        handleAdvanceResult(run, run.driver.advance(*run.backend, run.now()));
}

/// Stops the time of a non-interactive run until an error of the environment, such as a disk error,
/// has cleared. `result` is the outcome of the latest attempt to advance. Returns true while time
/// is stopped. A broken back end is not waited for.
bool Session::stallOnDiskError(SessionRun &run, const Result<Done> &result)
{
    const bool isHeld = !run.isInteractive && !result && result.error().fault == Fault::Environment
                        && run.backend->phase() != Backend::Phase::Broken;
    if (isHeld && !run.sinceDiskError.isValid())
        Q_EMIT logged(QString::fromStdString("time is stopped until this is solved: "
                                             + result.error().message),
                      false);
    else if (!isHeld && run.sinceDiskError.isValid())
        Q_EMIT logged(QStringLiteral("all data is written, and time continues"), false);
    if (isHeld)
        run.sinceDiskError.start();
    else
        run.sinceDiskError.invalidate();
    return isHeld;
}

} // namespace flotilla
