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

/// Plays a run on any back end. It controls the speed, the stop condition, the script or lesson and
/// the branches, and sends a Snapshot of the state to the window.
///
/// A back end may run the event loop while it works. Requests that arrive meanwhile wait, and keep
/// their order. The next snapshot is normally delayed until the window has shown the previous one,
/// but the run itself does not wait for the window.
class Session : public QObject {
    Q_OBJECT

public:
    explicit Session(QObject *parent = nullptr);
    ~Session() override;

    /// Runs `call` at once, or queues it if an earlier posted call is still running.
    void post(std::function<void()> call);
    /// Adds a sink for events to the back ends that are created later. The sink must outlive the
    /// session.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }
    /// Sets the function that is called with each line of a new run's script as the line begins.
    void setScriptListener(Runner::Listener listener) { m_scriptListener = std::move(listener); }

    // The following functions block until their work is done. Call them while the back end is idle,
    // or through post().

    /// Replaces the current run with the run of `source`. After an error, there is no current run.
    /// A real-time back end may still be starting when this returns.
    ///
    /// The new run is normally paused. It plays if its back end follows the wall clock, or if a
    /// lesson needs more time to reach its first page.
    Result<Done> start(const RunSource &source);
    /// Plays the run's script as fast as the back end allows, until it ends or an error occurs. The
    /// run must have a script.
    [[nodiscard]] ScriptResult finishScript();
    /// Plays one line of a scenario in virtual time. While the line lets time pass, `isInterrupted`
    /// is polled, and a result of true ends the line with an error. A busy back end can end the
    /// line early without an error.
    Result<ActionResult> execute(const Statement &statement,
                                 const std::function<bool()> &isInterrupted = {});
    /// Returns the back end of the current run, or nullptr if there is no run or it is still
    /// starting.
    [[nodiscard]] Backend *backend() const;

    // The following functions are requests. Their results arrive as signals. Most of them do
    // nothing while backend() is null. Playing and stepping are refused for a trace file.

    /// Opens a run as start() does. Emits failed() on an error, or opened() once an interactive run
    /// has started.
    void open(const RunSource &source);
    /// Ends all runs, and emits closed().
    void close();
    void play();
    void pause();
    /// Sets whether the user is choosing something, for example in a menu. Meanwhile, Play does not
    /// advance a run in virtual time.
    void setUserChoosing(bool isChoosing);
    /// Pauses, and handles one event, or one action of the script or the autopilot. A real-time
    /// back end decides for itself how far a step goes. Does nothing if the back end follows the
    /// wall clock, or while a file is locked.
    void step();
    /// Plays one step of the story, and pauses. A second call during the step finishes it at once.
    /// If a lesson waits for the reader to act, taskNeedsAction() may be emitted instead. Does
    /// nothing if the back end follows the wall clock, or while a file is locked.
    ///
    /// A back end without Capabilities::repeats does not stop after one step. It runs until the
    /// cluster is quiet or a time limit is reached; see Snapshot::aheadFrom.
    void playStoryStep();
    /// Finishes at once the step that playStoryStep() is playing, if there is one. Does nothing
    /// without Capabilities::repeats, or while a file is locked.
    void finishStoryStep();
    /// Sets the ratio of run time to wall-clock time, from 1/1000 to infinity. A real-time back end
    /// is limited to 1. Does nothing with a wall clock.
    void setSpeed(double speed);
    /// Suggests a speed that the user has not chosen. Step-by-step play may keep the user's own
    /// pace instead; see Pacer::setSpeed().
    void suggestSpeed(double speed);
    /// Sets whether Play goes through the story step by step. This needs Capabilities::repeats and
    /// a speed below 1. The speed then sets the pace of the steps, and kNormalSpeed is the normal
    /// pace.
    void setFollowing(bool follows);
    /// Plays as fast as possible until `stop` is met, and pauses. Emits refused() if `stop` is not
    /// met within its time limit. Other causes, such as a safety violation, can pause the run
    /// earlier. If the back end follows the wall clock, a request to stop at an event is ignored.
    void runTo(const StopCondition &stop);
    /// Plays a lesson as fast as possible up to its next page. Does nothing while the run is
    /// paused.
    void skipToNextPage();
    /// Cancels the active stop condition, such as that of runTo(), and pauses. Does not pause Play
    /// if no stop condition is active.
    void cancel();
    void setAutopilot(const Autopilot &autopilot);
    /// Solves the current task of a lesson for the reader, and plays on. With `isStep` and
    /// Capabilities::repeats, it pauses after one step of the story.
    void solveTask(bool isStep = false);
    /// Queues an action of the user, to be applied once the back end has started and is not busy.
    /// Switching to another state, such as another branch, empties the queue. If branchAt() has
    /// refused the first action of a click, the click's other actions are dropped.
    void act(const Action &action);
    /// Makes the server `name` a voter, as soon as a leader can add it. Does nothing if the server
    /// does not exist, or if it must be running to be added and is down.
    void addVoter(const QString &name);
    /// Makes the next action a part of the same click as the last one, so that one Undo takes back
    /// both.
    void joinNextAction();
    void request(const BackendRequest &request);
    /// Tries all failed writes again at once, also those of the servers' databases.
    void storeNow();
    /// Confirms that the window has shown the last snapshot.
    void shown();
    /// Emits syncAnswered() after the earlier requests. If a snapshot is waiting for the window, it
    /// is sent first.
    void answerSyncRequest();

    /// Takes back the user's last click, and returns to the time before it. This needs
    /// Capabilities::repeats. A click that still waits for a locked file is just dropped. If the
    /// user has deleted a branch since the last click, that branch is restored instead.
    ///
    /// If the click started the current branch, the branch is removed too, unless it has a name or
    /// children. After such a removal, the run is at the end of the parent branch.
    void undo();
    /// Reverses the last undo(). Does nothing if the user has since switched branches or acted on
    /// the cluster.
    void redo();
    /// Starts a new branch at `point` of the history, and applies `action` in it. The script does
    /// not continue in the new branch. With `plays`, the run plays on after the action.
    ///
    /// This needs Capabilities::repeats. The request can be refused, for example if the action is
    /// impossible at `point`, or if the run has too many branches.
    void branchAt(const BranchPoint &point, const Action &action, bool plays = false);
    /// Emits checkpointTaken() with the current state. The checkpoint omits the script and the
    /// autopilot. Emits refused() if the back end lacks Capabilities::repeats, or cannot take the
    /// checkpoint.
    void takeCheckpoint();
    /// Prepares to replay `wait`, a wait for a leader or a reply in the current branch, with other
    /// random values. Emits rerunsPrepared() if the wait can be replayed.
    void prepareReruns(const Wait &wait);
    /// Prepares to compare the branch `id` with its parent, and emits comparisonPrepared(). The
    /// current branch stays. Does nothing without a parent, or without Capabilities::repeats.
    void prepareComparison(int id);
    /// Starts a new branch, and plays the script of `branch` in it up to ScriptedBranch::playTo.
    /// This needs Capabilities::repeats.
    void playBranch(const ScriptedBranch &branch);
    void goToBranch(int id);
    /// Switches to the parent of the current branch. Snapshot::arrival then has the point at which
    /// the branch forked. Does nothing without a parent, or without Capabilities::repeats.
    void returnToParent();
    /// Replays the current branch from its last action, and adds the later actions of its parent
    /// branch that can be repeated. One undo() takes all of them back. `shown` is the point of the
    /// history that the window shows, and should still show afterwards.
    void repeatLaterActions(const BranchPoint &shown);
    /// Deletes a branch with all its descendants. Emits refused() instead if the current branch is
    /// among them.
    void removeBranch(int id);
    /// Stores that a branch is deleted, or restored. A deleted branch keeps its journal until
    /// removeBranch() is called, or the run is opened again.
    void setBranchDeleted(int id, bool isDeleted);
    void nameBranch(int id, const QString &name);
    /// Saves the current state as a mark, which is a checkpoint that goBackToMark() can return to.
    void keepMark();
    /// Starts a branch at one of Snapshot::marks.
    void goBackToMark(int mark);

Q_SIGNALS:
    void opened(const flotilla::Snapshot &snapshot);
    /// Emitted when an interactive run has switched to another branch, or when undo(), redo() or
    /// repeatLaterActions() has replaced its state. The snapshot's feed starts afresh.
    void branched(const flotilla::Snapshot &snapshot);
    void snapshotTaken(const flotilla::Snapshot &snapshot);
    /// Emitted when a stop condition of Kind::Condition is met at the time `at`. `after` is the run
    /// time that has passed since the condition was set.
    void reached(flotilla::Instant at, flotilla::Duration after);
    void checkpointTaken(const flotilla::SessionCheckpointPtr &checkpoint);
    void rerunsPrepared(const flotilla::SessionReruns &reruns);
    void comparisonPrepared(const flotilla::BranchComparisonPtr &comparison);
    /// Emitted with a message for the user, such as why a request was refused, or a warning of the
    /// back end.
    void refused(const QString &message);
    /// Emitted when play() or playStoryStep() does not start, because the reader must first act on
    /// a lesson's task.
    void taskNeedsAction();
    /// Emitted if repeatLaterActions() has to skip every action, and so changes nothing.
    void nothingRepeated(const flotilla::RepeatReport &report);
    /// Emitted if a membership change of the user is lost, or is blocked because the leader's log
    /// has no entry of its own term.
    void memberChangeFailed(const flotilla::MemberChangeOutcome &outcome,
                            const flotilla::Names &names);
    /// Emitted if the run cannot start or continue. start() and execute() return their own errors
    /// instead.
    void failed(const QString &message);
    /// Emitted when an interactive run's record cannot be written, and with an empty `why` once all
    /// are stored. `isOfCurrentRun` is false if only a suspended run is affected.
    void unstoredChanged(const QString &why, bool isOfCurrentRun);
    void syncAnswered();
    void closed();
    // These signals forward the Backend signals of the same names. The session also emits logged()
    // and staysDown() for problems that it finds itself.
    void openingProgressed(int percent);
    void logged(const QString &line, bool isError);
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
    void printed(const QString &text);
    void saved(const QString &file);
    void recorded(const flotilla::RunRecord &run);

private:
    /// Selects the signal for the next snapshot: snapshotTaken(), branched() or opened().
    enum class SnapshotSignal { Update, Branched, Opened };
    struct ActiveStopCondition {
        StopCondition condition;
        Instant since;
        std::uint64_t eventCountBefore = 0;
        bool isMet = false;
    };
    using CallOnRun = std::function<void(SessionRun &)>;
    /// The wall-clock time after which a frame stops advancing the run, so that time is left for
    /// requests. A call of the back end that has already begun is not interrupted.
    static constexpr qint64 kFrameWorkBudgetNanos = 12'000'000;

    // session.cpp
    /// Posts a call that runs `request` on the current run, and then update(). The request is
    /// dropped if no run has started.
    void postForCurrentRun(CallOnRun request);
    void suspendOrEndRun();
    [[nodiscard]] Result<std::unique_ptr<SessionRun>> makeRun(const RunSource &source);
    void connectBackend(Backend *backend);
    void beginRun(SessionRun &run);
    void reportRefusal(const Error &error);
    /// Starts or stops the frame timer. For an interactive run, also passes the speed to the back
    /// end, and sends a snapshot, which may have to wait until the window is ready. Does nothing
    /// while backend() is null.
    void update();
    void sendSnapshotIfWindowReady();
    [[nodiscard]] Snapshot makeSnapshot();

    // session_storing.cpp
    /// Repairs or retries the current run's files, and continues a run that has waited for them.
    void checkFiles();
    void retryWrites();
    /// Drops the suspended runs that are stored and no longer needed. Emits unstoredChanged(), and
    /// plans the next retryWrites() if a write is still due.
    void watchDueWrites();

    // session_actions.cpp
    void queueClick(const ClickQueue::Item &item);
    /// Applies the user's queued actions until the queue is empty or the back end is busy.
    void applyQueuedActions(SessionRun &run);
    void requestVoter(SessionRun &run, const std::string &name);
    /// Applies an action of the user. `driverForUndo` is the driver to restore if Undo later
    /// returns to just before this action.
    void applyAction(SessionRun &run, const Action &action, const Driver &driverForUndo);
    void refuseAction(SessionRun &run, const Action &action, const Error &error);
    void handleMemberChangeOutcomes(SessionRun &run);

    // session_time.cpp
    /// Returns true unless the run is a finished trace. For such a trace, emits refused().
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
    /// Handles what has happened while the run advanced: an error in `result`, a new safety
    /// violation, and a lesson's request for a pause or a speed.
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
    /// Pauses, and restores the state that RunHistory has planned. On an error, including one in
    /// `plan`, emits refused(), keeps the current state and returns false. If etcd cannot restore
    /// its members, this still returns true, and failed() is emitted.
    bool switchTo(SessionRun &run, const Result<RunSwitch> &plan);
    /// Emits refused(), because the back end cannot continue from a point of the history.
    void refuseBranching(const SessionRun &run);
    void storeBranches(SessionRun &run) const;

    std::vector<TraceSink *> m_sinks;
    Runner::Listener m_scriptListener;
    std::unique_ptr<SessionRun> m_run; ///< The current run; null if there is none.
    /// Suspended runs, which can be reopened while their RunSource::token exists. A run also stays
    /// here while one of its writes is due.
    std::vector<std::unique_ptr<SessionRun>> m_suspendedRuns;
    std::deque<std::function<void()>> m_postedCalls;
    bool m_isInPostedCall = false;
    QTimer *m_frameTimer; ///< Triggers the frames. It is stopped while the session is idle.
    QTimer *m_retryTimer; ///< Triggers retryWrites(). It runs only while a write is due.
    std::pair<QString, bool> m_unstored; ///< The last arguments of unstoredChanged().
    Pacer m_pacer;
    bool m_isPlaying = false;
    bool m_isUserChoosing = false;
    bool m_isPlayingOneStoryStep = false; ///< True while Step plays a story step or runs ahead.
    /// The stop condition that the run is playing to; empty if there is none.
    std::optional<ActiveStopCondition> m_activeStopCondition;
    SnapshotSignal m_nextSnapshotSignal = SnapshotSignal::Update;
    bool m_isSnapshotShown = true; ///< True if the window has shown the last snapshot.
    /// True if a snapshot is due, but waits until the window has shown the last one.
    bool m_isSnapshotStale = false;
};

} // namespace flotilla
