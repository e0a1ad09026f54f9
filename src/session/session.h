#pragma once

#include <utility>

#include "model/branch_point.h"
#include "session/backend/run_source.h"
#include "session/click_queue.h"
#include "session/pacer.h"
#include "session/session_checkpoint.h"
#include "session/snapshot.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

struct RunSwitch;
struct SessionRun;

/// Plays a run on any back end: speed, stop condition, script, lesson, branches, and snapshots for the window.
///
/// A back end may run the event loop while it works. Requests that arrive meanwhile wait, and keep their order. A
/// snapshot that the window has not shown holds back the next one, but never an event.
class Session : public QObject {
    Q_OBJECT

public:
    explicit Session(QObject *parent = nullptr);
    ~Session() override;

    /// Carries out a call as soon as the back end is idle; at once if it is.
    void post(std::function<void()> call);
    /// Adds a receiver of the events of all runs that are opened later. It must outlive the session.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }
    /// Sets the function that is called with each line of a script as it begins.
    void setScriptListener(Runner::Listener listener) { m_scriptListener = std::move(listener); }

    // These return when their work is done. Call them while the back end is idle, or through post().

    /// Replaces the current run by a new one, which is paused. A real-time back end may still be starting.
    Result<Done> start(const RunSource &source);
    /// Plays the run's script to its end, as fast as possible.
    [[nodiscard]] ScriptResult finishScript();
    /// Plays one line of a scenario in virtual time. isInterrupted: is asked now and then, and ends the line
    /// with an error.
    Result<ActionResult> execute(const Statement &statement,
                                 const std::function<bool()> &isInterrupted = {});
    /// Returns nullptr if there is no run, or while it is starting.
    [[nodiscard]] Backend *backend() const;

    // These are requests. Signals bring their results.

    /// As start(). Emits opened() or failed().
    void open(const RunSource &source);
    /// Ends all runs, and emits closed().
    void close();
    void play();
    void pause();
    /// While the user chooses, Play and Step let no virtual time pass.
    void setUserChoosing(bool isChoosing);
    /// Handles one event.
    void step();
    /// Plays one step of the story, and pauses. A call meanwhile finishes it at once.
    /// Without Capabilities::repeats, it runs until the cluster is quiet: see Snapshot::aheadFrom.
    void playStoryStep();
    /// Finishes the step that is playing, if there is one.
    void finishStoryStep();
    /// Sets the run's time per wall-clock time, from 1/1000 to infinity. Real time is at most 1.
    void setSpeed(double speed);
    /// As setSpeed(), for a speed that the user has not chosen. It does not change the pace of steps.
    void suggestSpeed(double speed);
    /// Lets Play go through the steps of the story. A speed below 1 is their pace then (kNormalSpeed).
    void setFollowing(bool follows);
    /// Plays as fast as possible until the condition is met. Emits reached() or refused().
    void runTo(const StopCondition &stop);
    /// Plays a lesson as fast as possible up to its next page. Does nothing if time has stopped there.
    void skipToNextPage();
    /// Pauses a run to a stop condition.
    void cancel();
    void setAutopilot(const Autopilot &autopilot);
    /// Solves the current task of a lesson. isStep: plays only its first step.
    void solveTask(bool isStep = false);
    void act(const Action &action);
    /// Makes the server of this name a voter, as soon as a leader can do that.
    void addVoter(const QString &name);
    /// The next action belongs to the same click as the last one, and is undone with it.
    void joinNextAction();
    void request(const BackendRequest &request);
    /// Confirms that the window has shown the last snapshot.
    void shown();
    /// Emits answered(), after a snapshot with the effects of all earlier requests.
    void answerSyncRequest();

    /// Goes back to the time before the user's last action. A branch that it has started is removed; the
    /// branch before is live again, and Snapshot::undoneAt has that time.
    void undo();
    /// Returns to the state that undo() has left, unless the user has acted or switched branches since.
    void redo();
    /// Starts a branch with an action at a point of the history. The script does not continue there.
    /// plays: time runs on after the action.
    void branchAt(const BranchPoint &point, const Action &action, bool plays = false);
    /// Emits checkpointTaken() with the current state.
    void takeCheckpoint();
    /// Emits rerunsPrepared() for a wait of the current branch.
    void prepareReruns(const Wait &wait);
    void playBranch(const ScriptedBranch &branch);
    void goToBranch(int id);
    /// Goes to the parent of the branch. Snapshot::arrival has the point at which they parted.
    void returnToParent();
    /// Plays the branch again from its last action, with the later actions of its parent. One undo() takes
    /// that back. shown: the point that the window is to stay at.
    void repeatLaterActions(const BranchPoint &shown);
    /// Deletes a branch, and all that started from it.
    void removeBranch(int id);
    void nameBranch(int id, const QString &name);
    void keepMark();
    /// Starts a branch at one of Snapshot::marks.
    void goBackToMark(int mark);

Q_SIGNALS:
    void opened(const flotilla::Snapshot &snapshot);
    /// Emitted when another branch is live, and after undo() and redo(). Its events are listed from the beginning.
    void branched(const flotilla::Snapshot &snapshot);
    void snapshotTaken(const flotilla::Snapshot &snapshot);
    /// Emitted when a StopCondition::Kind::Condition is met, so much of the run's time after it was set.
    void reached(flotilla::Instant at, flotilla::Duration after);
    void checkpointTaken(const flotilla::SessionCheckpointPtr &checkpoint);
    void rerunsPrepared(const flotilla::SessionReruns &reruns);
    /// Emitted if a request cannot be carried out, and for warnings of the back end.
    void refused(const QString &message);
    /// Emitted instead of playing while a lesson needs an action of its reader.
    void taskNeedsAction();
    /// Emitted if repeatLaterActions() has to skip every action, and so changes nothing.
    void nothingRepeated(const flotilla::RepeatReport &report);
    /// Emitted if a change of members is lost, or cannot begin without a further action.
    void memberChangeFailed(const flotilla::MemberChangeOutcome &outcome,
                            const flotilla::Names &names);
    /// Emitted if the run cannot start or continue.
    void failed(const QString &message);
    void syncAnswered();
    void closed();
    // As in Backend:
    void openingProgressed(int percent);
    void logged(const QString &line, bool isError);
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
    void printed(const QString &text);
    void saved(const QString &file);
    void recorded(const flotilla::RunRecord &run);

private:
    /// The signal that brings the next snapshot.
    enum class SnapshotSignal { Update, Branched, Opened };
    struct ActiveStopCondition {
        StopCondition condition;
        Instant since;
        std::uint64_t eventCountBefore = 0;
        bool isMet = false;
    };
    using CallOnRun = std::function<void(SessionRun &)>;
    /// How much of a frame the back end may work; the rest is for requests.
    static constexpr qint64 kFrameWorkBudgetNanos = 12'000'000;

    // session.cpp
    /// Posts a request for the current run, and update() after it. Without a run, nothing is called.
    void postForCurrentRun(CallOnRun request);
    void suspendOrEndRun();
    [[nodiscard]] Result<std::unique_ptr<SessionRun>> makeRun(const RunSource &source);
    void connectBackend(Backend *backend);
    void beginRun(SessionRun &run);
    void reportRefusal(const Error &error);
    /// Gives the back end its speed, starts or stops the frames, and sends a snapshot.
    void update();
    void sendSnapshotIfWindowReady();
    [[nodiscard]] Snapshot makeSnapshot();

    // session_actions.cpp
    void queueClick(const ClickQueue::Item &item);
    /// Carries out the waiting clicks, until the back end is busy.
    void applyQueuedActions(SessionRun &run);
    void requestVoter(SessionRun &run, const std::string &name);
    /// `driverForUndo` is the driver as it was before the action's click.
    void applyAction(SessionRun &run, const Action &action, const Driver &driverForUndo);
    void refuseAction(SessionRun &run, const Action &action, const Error &error);
    void handleMemberChangeOutcomes(SessionRun &run);

    // session_time.cpp
    /// Returns false, and says why, if the run's time cannot pass.
    [[nodiscard]] bool checkCanPlay(const SessionRun &run);
    void setPlaying(bool playing);
    void changeSpeed(SessionRun &run, double speed, bool isSuggested);
    [[nodiscard]] double currentSpeed(SessionRun &run) const;
    void runFrame(SessionRun &run);
    void advanceAtConstantSpeed(SessionRun &run);
    void advanceToStopCondition(SessionRun &run);
    void advanceInRealTime(SessionRun &run);
    void playScriptTo(SessionRun &run, Instant until);
    void playToFirstPage(SessionRun &run);
    void runFastToNextPage(const SessionRun &run);
    void observeRealTimeEvent(SessionRun &run);
    [[nodiscard]] static bool isStopConditionMet(const SessionRun &run,
                                                 const ActiveStopCondition &stop);
    void pauseAtStopCondition(SessionRun &run, Instant since, StopCondition::Kind kind);
    /// Reacts to the result of letting time pass: errors, violations, and what a lesson asks for.
    void handleAdvanceResult(SessionRun &run, const Result<Done> &result);
    void pauseForViolation(SessionRun &run);
    [[nodiscard]] bool stallOnDiskError(SessionRun &run, const Result<Done> &result);

    // session_steps.cpp
    void beginStoryStep(SessionRun &run);
    [[nodiscard]] bool isInStoryStepMode(SessionRun &run) const;
    [[nodiscard]] bool isPlayingInStorySteps(SessionRun &run) const;
    void planStoryStep(SessionRun &run);
    void advanceInStorySteps(SessionRun &run, double seconds);
    void advanceToStoryStepEnd(SessionRun &run, StepEnd end, bool hadPendingViolation);
    void showActionCaption(SessionRun &run, const Action &action, std::size_t stepsBefore);
    [[nodiscard]] News newsFor(const Snapshot &now) const;

    // session_ahead.cpp
    void beginRunAhead(SessionRun &run);
    void runAhead(SessionRun &run);

    // session_branches.cpp
    /// Pauses, and continues the run from the state that RunHistory has planned. Returns false, and
    /// says why, if the plan is an error or the back end refuses. The run is unchanged then.
    bool switchTo(SessionRun &run, const Result<RunSwitch> &plan);
    void refuseBranching(const SessionRun &run);
    static void storeBranches(SessionRun &run);

    std::vector<TraceSink *> m_sinks;
    Runner::Listener m_scriptListener;
    std::unique_ptr<SessionRun> m_run; ///< null if there is none
    std::vector<std::unique_ptr<SessionRun>> m_suspendedRuns;
    std::deque<std::function<void()>> m_postedCalls;
    bool m_isInPostedCall = false;
    QTimer *m_frameTimer; ///< runs only while there is something to do
    Pacer m_pacer;
    bool m_isPlaying = false;
    bool m_isUserChoosing = false;
    bool m_isPlayingOneStoryStep = false;                     ///< until the end of one step
    std::optional<ActiveStopCondition> m_activeStopCondition; ///< only while it is playing
    SnapshotSignal m_nextSnapshotSignal = SnapshotSignal::Update;
    bool m_isSnapshotShown = true;  ///< the window has shown all snapshots
    bool m_isSnapshotStale = false; ///< the run has changed since the last one
};

} // namespace flotilla
