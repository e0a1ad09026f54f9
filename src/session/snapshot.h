#pragma once

#include <utility>

#include "explain/telling/news.h"
#include "explain/telling/step_ends.h"
#include "formats/scenario/run_bookmark.h"
#include "model/branch_point.h"
#include "servers/data_folder/branches.h"
#include "session/backend/backend_report.h"
#include "session/player/autopilot.h"
#include "session/player/lesson_state.h"
#include "session/player/stop_condition.h"
#include "session/what_if.h"

#include <QList>
#include <QString>

#include <memory>
#include <optional>
#include <variant>
#include <vector>

namespace flotilla {

/// A bookmark in the current branch.
struct ShownBookmark {
    RunBookmark mark;
    /// Where it has its caption and its stop; empty if it is only a flag on the timeline.
    std::optional<StoryPlace> place = {};

    /// True if a point is that place, as exactly as a run can stop.
    [[nodiscard]] bool isAt(const BranchPoint &point) const
    {
        return place && !isClearlyBefore(point, place->point())
               && !isClearlyBefore(place->point(), point);
    }
    bool operator==(const ShownBookmark &) const = default;
};
/// In the order of the run.
using ShownBookmarks = QList<ShownBookmark>;

/// How the run has come to its branch, if that is not to be shown at its end.
struct BranchArrival {
    BranchPoint look;
    /// From a child, of which this stays behind; or by repeating the actions of the parent.
    std::variant<LeftBehind, RepeatReport> how;
};

/// What the headline adds to the state while a presenter stays at a page of a talk.
struct PresentedPage {
    QString bookmark = {}; ///< The caption of the page's bookmark, or "".
    Index entry = {};      ///< As RunBookmark::entry.
    QString ending = {};   ///< The title of the branch that parts at this page, or "".
    /// True if the page tells a step that is no violation. A recent violation then leaves the
    /// headline to that step.
    bool hidesViolation = false;
};

/// Everything that the window shows of a run, at most once a frame.
struct Snapshot : BackendReport {
    std::optional<Moment>
        past; ///< the step of the history that the view shows; empty if it is live
    /// The step that an animation of the history leads to; empty if none is playing.
    std::optional<std::uint64_t> glidesTo;
    /// The page of the lesson, from 0, that the steps of the history are leading to.
    std::optional<std::size_t> headsFor;
    bool playing = false;
    bool isStepping = false; ///< it plays only to the end of one step
    bool isChoosing = false; ///< virtual time and the history wait for a choice of the user
    bool hurries = false;    ///< as of StepClock
    /// Where Step has let a run without a forecast go ahead. The window steps through the history
    /// from there. Empty after an action, and when time passes in another way.
    std::optional<BranchPoint> aheadFrom;
    LessonStatePtr lesson;  ///< null if no script has a reader
    double speed = 0.02;    ///< the run's time per wall-clock time; infinity: as fast as possible
    bool following = false; ///< below real time, the speed is the pace of the steps
    News news;              ///< what the headline tells
    std::optional<StopCondition> stop; ///< empty unless the run plays up to one
    Instant stopSince;                 ///< when it was set
    Autopilot autopilot;
    QString lastAct;   ///< what undo takes back, in the scenario language; "" if nothing
    QString undoneAct; ///< what redo brings back, likewise
    /// In the first snapshot after an Undo that has removed a branch: where its action was.
    std::optional<BranchPoint> undoneAt;
    BranchesPtr branches;
    std::vector<Instant> marks;           ///< with Capabilities::marks: times to go back to
    std::optional<BranchArrival> arrival; ///< only in the first snapshot after that
    LeftBehind behind;                    ///< in the parent of the branch
    bool hasLaterActions = false;         ///< in the parent, which can be repeated here
    std::optional<RunPlace> parting;      ///< from the parent
    bool hasUnplayedScript = false;
    Instant scriptActsAt = Instant::never();  ///< as of Runner::earliestAction()
    std::shared_ptr<const Recording> actions; ///< null without Capabilities::repeats
    RunPlace livePlace;                       ///< likewise

    // The window adds these:
    ShownBookmarks bookmarks;
    bool warnsOfBranch = false;        ///< the user is to be told that acting here starts a branch
    std::optional<PresentedPage> page; ///< Empty unless the view is a page of a talk.

    /// Returns the number of the moment that the view shows.
    [[nodiscard]] std::uint64_t moment() const { return past ? past->number : timeline.end() - 1; }
    /// True if Play goes through the steps of the story, each at its own speed.
    [[nodiscard]] bool playsSteps() const { return following && speed < 1; }
    /// True while leader_logs.db may lack rows of the run.
    [[nodiscard]] bool isLedgerBehind() const
    {
        return real.files != RealParts::Files::None && !real.hasAllRows();
    }
    [[nodiscard]] Telling telling() const
    {
        return {.isLedgerBehind = isLedgerBehind(), .isLesson = lesson && lesson->pageCount > 0};
    }
    /// True while time stands still: in a pause, and while the user chooses.
    [[nodiscard]] bool isStill() const
    {
        return !playing || (isChoosing && (past || !can.isRealTime()));
    }
    /// Returns the news without the deeds that the view is still before.
    [[nodiscard]] News stillNews() const { return newsSoFar(news, timeline, moment(), telling()); }
    /// Returns the bookmarks of the run's file whose lines the run has reached, in their order.
    [[nodiscard]] QList<RunBookmark> bookmarksOfFile() const
    {
        if (playedLines)
            return playedLines->bookmarks;
        return lesson ? lesson->bookmarks : QList<RunBookmark>();
    }
    /// True if a lesson has begun to show its pages.
    [[nodiscard]] bool isLesson() const { return lesson && !lesson->pages.empty(); }
};

} // namespace flotilla
