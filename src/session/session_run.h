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
    /// The run's back end. In an interactive run, `eventCounter` is one of its sinks.
    std::unique_ptr<Backend> backend;
    std::weak_ptr<const void> token;
    bool isInteractive = true;
    /// The requested NewRun with its script, until beginRun() takes it. Empty for other kinds of
    /// run.
    std::optional<NewRun> pendingNewRun;

    StepClock stepClock;
    /// The forecast from which story steps are planned. It is made when a step needs it. Null if
    /// none has been made, or if it has been discarded.
    std::unique_ptr<Forecast> forecast;
    /// The place of the run that `stepClock` has last been synchronized with.
    RunPlace stepClockPlace;
    std::optional<BranchPoint> aheadFrom; ///< See Snapshot::aheadFrom.

    Driver driver;
    Player player; ///< Plays the lines given to Session::execute().
    ClickQueue clicks;
    RunHistory history;
    /// A cached copy of the engine's recorded actions, which snapshots share.
    /// Session::makeSnapshot() renews it if it is null or the number of actions has changed.
    std::shared_ptr<const Recording> recordedActions;
    /// The script's bookmark at which Step is planned to stop; a lesson's fast-forward can override
    /// it. Empty if the last planned step reaches no bookmark, or belongs to Play.
    std::optional<BranchPoint> bookmarkEndingStep;
    double realTimeSpeed = 1;
    std::size_t seenViolationCount = 0;
    /// Measures the time since the last disk error. It is valid only while such an error stalls a
    /// non-interactive run.
    QElapsedTimer sinceDiskError;

    [[nodiscard]] const Capabilities &can() const { return backend->can(); }
    [[nodiscard]] Instant now() const { return backend->state().now; }
    /// True while virtual time must not pass, because another program has locked a file.
    [[nodiscard]] bool waitsForLockedFile() const
    {
        return !can().isRealTime() && backend->phase() == Backend::Phase::Busy;
    }
    /// True if the driver has a lesson that has reached at least one page.
    [[nodiscard]] bool hasLessonPages()
    {
        return driver.lesson() != nullptr && !driver.lesson()->state()->pages.empty();
    }
    /// Discards the forecast and the planned step. Call this when the run may no longer follow the
    /// forecast.
    void dropForecast()
    {
        stepClock.forgetAim();
        forecast.reset();
    }
    /// Returns the current place of the run, with the number of steps that have been shown or
    /// skipped.
    [[nodiscard]] StoryPlace currentStoryPlace(const Timeline &past) const
    {
        return {past.end() - 1, now(), stepClock.steps()};
    }
    /// True if a safety violation has happened, but its caption has not appeared yet because the
    /// steps before it are still being shown. False unless the run is interactive and has
    /// Capabilities::repeats.
    [[nodiscard]] bool hasUncaptionedViolation() const
    {
        return isInteractive && can().repeats && seenViolationCount > 0
               && violationAfter(backend->timeline(), stepClock.steps());
    }
    /// Discards the forecast, and moves `stepClock` to the present. The headline then shows the
    /// latest step's caption, unless that caption has expired.
    void showLatestStep()
    {
        const Timeline past = backend->timeline();
        dropForecast();
        if (!past.isEmpty())
            stepClock.jumpTo(past, placeAfter(past, past.end() - 1, now()));
        updateStepClockPlace();
    }
    /// Records that `stepClock` is up to date with the run.
    void updateStepClockPlace()
    {
        if (backend->engine())
            stepClockPlace = backend->engine()->place();
    }
    /// Calls showLatestStep() if the engine is no longer at `stepClockPlace`, for example after
    /// playing at a constant speed.
    void resyncStepClock()
    {
        if (backend->engine() && backend->engine()->place() != stepClockPlace)
            showLatestStep();
    }
    /// Moves to the present as showLatestStep() does. If `news` has a title, the headline shows
    /// `news` instead of the step's caption.
    void setNotice(News news)
    {
        showLatestStep();
        if (!news.title.empty())
            stepClock.showNotice(std::move(news));
    }
};

} // namespace flotilla
