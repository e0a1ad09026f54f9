#pragma once

#include <utility>

#include "explain/telling/step_clock.h"
#include "model/branch_point.h"
#include "session/backend/run_source.h"
#include "session/click_queue.h"
#include "session/forecast.h"
#include "session/player/stop_condition.h"
#include "session/run_history.h"
#include "session/snapshot.h"

#include <QElapsedTimer>

#include <memory>
#include <optional>

namespace flotilla {

/// The state that a Session has for one run.
struct SessionRun {
    EventCounter eventCounter;
    std::unique_ptr<Backend> backend; ///< sends its events to the counter
    std::weak_ptr<const void> token;
    bool isInteractive = true;
    std::optional<NewRun> pendingNewRun; ///< until the back end has started

    StepClock stepClock;
    std::unique_ptr<Forecast> forecast;   ///< null until a step is planned
    RunPlace stepClockPlace;              ///< where the last planned frame has left the run
    std::optional<BranchPoint> aheadFrom; ///< as of Snapshot

    Driver driver;
    Player player; ///< for Session::execute()
    ClickQueue clicks;
    RunHistory history;
    std::shared_ptr<const Recording> recordedActions; ///< as of the last snapshot
    std::optional<BranchPoint> bookmarkEndingStep; ///< the bookmark at which the planned Step ends
    double realTimeSpeed = 1;
    std::size_t seenViolationCount = 0;
    QElapsedTimer sinceDiskError; ///< valid while a disk error stops a run that is not interactive

    [[nodiscard]] const Capabilities &can() const { return backend->can(); }
    [[nodiscard]] Instant now() const { return backend->state().now; }
    /// True while virtual time must not pass, because another program has locked a file.
    [[nodiscard]] bool waitsForLockedFile() const
    {
        return !can().isRealTime() && backend->phase() == Backend::Phase::Busy;
    }
    /// True once a lesson has shown a page.
    [[nodiscard]] bool hasLessonPages()
    {
        return driver.lesson() != nullptr && !driver.lesson()->state()->pages.empty();
    }
    /// To be called when the future may differ from the forecast.
    void dropForecast()
    {
        stepClock.forgetAim();
        forecast.reset();
    }
    /// Returns how far the run has been told.
    [[nodiscard]] StoryPlace currentStoryPlace(const Timeline &past) const
    {
        return {past.end() - 1, now(), stepClock.steps()};
    }
    /// True while a violation waits for the captions of the steps that have led to it.
    [[nodiscard]] bool hasUncaptionedViolation() const
    {
        return isInteractive && can().repeats && seenViolationCount > 0
               && violationAfter(backend->timeline(), stepClock.steps());
    }
    /// Drops the plan, and tells the last step.
    void showLatestStep()
    {
        const Timeline past = backend->timeline();
        dropForecast();
        if (!past.isEmpty())
            stepClock.jumpTo(past, placeAfter(past, past.end() - 1, now()));
        updateStepClockPlace();
    }
    /// The clock knows of all that has happened so far.
    void updateStepClockPlace()
    {
        if (backend->engine())
            stepClockPlace = backend->engine()->place();
    }
    /// Tells the last step if anything but the plan has moved or changed the run.
    void resyncStepClock()
    {
        if (backend->engine() && backend->engine()->place() != stepClockPlace)
            showLatestStep();
    }
    /// Shows a text in place of the last step, unless it is empty.
    void setNotice(News news)
    {
        showLatestStep();
        if (!news.title.empty())
            stepClock.showNotice(std::move(news));
    }
};

} // namespace flotilla
