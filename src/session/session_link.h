#pragma once

#include <utility>

#include "model/branch_point.h"
#include "session/backend/backend_request.h"
#include "session/backend/run_source.h"
#include "session/player/member_change.h"
#include "session/scripted_branch.h"
#include "session/snapshot.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <chrono>
#include <deque>
#include <functional>
#include <vector>

namespace flotilla {

/// The window's interface to a Session. Widgets emit its request signals and connect to its result
/// signals. The requests reach the session once SessionThread::serve() has connected them.
///
/// It also holds the snapshots that the window works with. Widgets connect to signals such as
/// frameChanged(), and call shown() to read the state at other times.
class SessionLink : public QObject {
    Q_OBJECT

public:
    explicit SessionLink(QObject *parent = nullptr);

    /// Requests a user's action at the time that the window shows. In the history, this asks for a
    /// new branch, which Session::branchAt() may refuse. The exception is the part of the history
    /// that Step has run ahead, from Snapshot::aheadFrom on. An action there goes to the live run.
    void act(const Action &action);
    /// Requests that the server `name` becomes a voter as soon as a leader can add it.
    /// `preparation` creates or restarts the server in the same click, and may start a branch as in
    /// act(). Without `preparation`, the request goes to the live run.
    void addVoter(const QString &name, const std::optional<Action> &preparation);
    /// Requests several actions as one click, so that one Undo takes them all back.
    void actAll(const std::vector<Action> &actions);
    void undo();
    void redo();
    /// Requests Session::repeatLaterActions() with the point that the window shows. Does nothing
    /// unless Snapshot::hasLaterActions is true.
    void repeatLaterActions();
    /// Sets whether another run is being opened. Actions are dropped meanwhile, because they were
    /// meant for the old run.
    void setOpening(bool isOpening);

    /// Enables awaitAnswer(), and connects it to requests such as actions, Play, Step, Undo and
    /// branch switches. Call this once the requests are connected to a session.
    void enableSyncRequests();
    /// True while the link waits for the session's answer (see awaitAnswer()), at most until the
    /// sync timeout expires. User input should wait meanwhile.
    [[nodiscard]] bool isBehind() const { return m_syncTimeout.isActive(); }
    /// Asks the session to answer once it has handled all requests sent so far. This does not
    /// block; isBehind() is true while the link waits. The answer does not mean that every action
    /// has been applied, because a busy back end leaves actions queued.
    ///
    /// Does nothing before enableSyncRequests(), or while a run is being opened. If the link has
    /// given up on an earlier answer, for example after a timeout, the new wait begins only when
    /// that late answer arrives.
    void awaitAnswer();
    void handleSyncAnswer();
    /// Sets how long isBehind() stays true without an answer.
    void setSyncTimeout(std::chrono::milliseconds timeout) { m_syncTimeout.setInterval(timeout); }

    /// Returns the last snapshot that the window has passed to setLive(), without its feed.
    [[nodiscard]] const Snapshot &live() const { return m_liveSnapshot; }
    /// Returns the state that the window shows, without its feed: the live run, or a time in its
    /// history. The view is null if there is no run, and from beginSwitch() to the next show().
    [[nodiscard]] const Snapshot &shown() const { return m_shownSnapshot; }
    /// Returns live() with the branches of shown(), which lack those that the user has deleted.
    [[nodiscard]] Snapshot undeleted() const;
    /// Sets live(), and emits liveChanged().
    void setLive(const Snapshot &snapshot);
    /// Sets shown() and emits frameChanged(). Also emits textsChanged() if the texts are due for an
    /// update.
    void show(Snapshot snapshot);
    /// Empties shown(), and emits aboutToSwitch().
    void beginSwitch(const Snapshot &next, bool isOtherRun);

Q_SIGNALS:
    // Requests. SessionThread connects each to the matching function of Session.
    void openRequested(const flotilla::RunSource &source);
    void playRequested();
    void pauseRequested();
    void choosingChanged(bool isChoosing);
    void stepRequested();
    void storyStepRequested();
    void stepEndRequested();
    void syncRequested();
    void storeNowRequested();
    void speedRequested(double speed);
    void speedSuggested(double speed);
    void followRequested(bool follows);
    void runToRequested(const flotilla::StopCondition &stop);
    void skipToNextPageRequested();
    void cancelRequested();
    void autopilotRequested(const flotilla::Autopilot &autopilot);
    void helpRequested(bool isStep);
    void actionRequested(const flotilla::Action &action);
    void voterRequested(const QString &name);
    void joinNextActionRequested();
    void backendRequested(const flotilla::BackendRequest &request);
    void snapshotShown();
    void undoRequested();
    void redoRequested();
    void branchRequested(const flotilla::BranchPoint &point, const flotilla::Action &action,
                         bool plays);
    void checkpointRequested();
    void rerunsRequested(const flotilla::Wait &wait);
    void comparisonRequested(int branch);
    void playBranchRequested(const flotilla::ScriptedBranch &branch);
    void goToBranchRequested(int id);
    void parentRequested();
    void repeatLaterActionsRequested(const flotilla::BranchPoint &shown);
    void removeBranchRequested(int id);
    void setBranchDeletedRequested(int id, bool isDeleted);
    void nameBranchRequested(int id, const QString &name);
    void keepMarkRequested();
    void goBackToMarkRequested(int mark);

    // Requests to show a point of the history. The window handles these itself.
    void instantRequested(flotilla::Instant at);
    void pointRequested(const flotilla::BranchPoint &point);
    /// Asks for a short animation that ends at `moment`, or at the time `at` if that is later. If
    /// `at` is Instant::never(), it ends at the live state.
    void glideToMomentRequested(quint64 moment, flotilla::Instant at);
    /// Asks to show the moment that the trace event `seq` belongs to.
    void lookRequested(flotilla::Instant at, quint64 seq);
    /// Asks the "Why?" panel to replay `wait`, a wait for a leader or a reply, with other random
    /// values. This shows whether the wait was unusually long or short.
    void luckRequested(const flotilla::Wait &wait);

    /// Emitted by a widget that refuses the user's input. The message is shown at most until the
    /// next action, or until `isResolved` returns true. `isResolved` may be empty.
    void inputRefused(const QString &message, const std::function<bool()> &isResolved = {});

    // Results. These forward the Session signals of the same names.
    void opened(const flotilla::Snapshot &snapshot);
    void branched(const flotilla::Snapshot &snapshot);
    void snapshotTaken(const flotilla::Snapshot &snapshot);
    void reached(flotilla::Instant at, flotilla::Duration after);
    void checkpointTaken(const flotilla::SessionCheckpointPtr &checkpoint);
    void rerunsPrepared(const flotilla::SessionReruns &reruns);
    void comparisonPrepared(const flotilla::BranchComparisonPtr &comparison);
    void refused(const QString &message);
    void taskNeedsAction();
    void nothingRepeated(const flotilla::RepeatReport &report);
    void memberChangeFailed(const flotilla::MemberChangeOutcome &outcome,
                            const flotilla::Names &names);
    void failed(const QString &message);
    void unstoredChanged(const QString &why, bool isOfCurrentRun);
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
    void printed(const QString &text);
    void saved(const QString &file);
    void recorded(const flotilla::RunRecord &run);
    void openingProgressed(int percent);
    /// Emitted when input no longer has to wait for the session: the session has answered, the
    /// timeout has expired, or another run is being opened. isBehind() is then false.
    void caughtUp();

    // Signals about the shown run. Slots are called in the order in which they were connected.
    /// Emitted before the first frame of another run or branch, or of the state after an Undo, Redo
    /// or Repeat. The history shown so far is no longer valid. The view of `next` is null if the
    /// run could not start.
    void aboutToSwitch(const flotilla::Snapshot &next, bool isOtherRun);
    /// Emitted after the first frame that follows aboutToSwitch().
    void switched(const flotilla::Snapshot &live, bool isOtherRun);
    void liveChanged(const flotilla::Snapshot &live, const flotilla::Snapshot &before);
    /// Emitted for every frame. `shown` has the feed lines that are new since the previous frame.
    void frameChanged(const flotilla::Snapshot &shown);
    /// Emitted after frameChanged(). While the run plays, it is throttled so that texts stay
    /// readable.
    void textsChanged(const flotilla::Snapshot &shown);

private:
    /// Runs `request`, but first waits for a pending Undo or similar switch, which replaces the
    /// history that `request` refers to. Drops `request` while another run is being opened. The
    /// window already delays keyboard and mouse input, but screen readers and native menus bypass
    /// that delay.
    void callAfterHistorySwitch(std::function<void()> request);
    void requestClick(const std::vector<Action> &actions);
    void finishSync();

    Snapshot m_liveSnapshot;
    Snapshot m_shownSnapshot;
    QElapsedTimer m_sinceTextsChanged;
    bool m_isOpeningRun = false;
    bool m_isSyncEnabled = false;
    bool m_isSyncPending = false; ///< True while syncRequested() is unanswered.
    /// True if awaitAnswer() has asked for another sync while one is pending.
    bool m_needsAnotherSync = false;
    /// True while isBehind() waits for a request that replaces the history, such as Undo.
    bool m_isHistorySwitchPending = false;
    QTimer m_syncTimeout;
    std::deque<std::function<void()>> m_deferredRequests;
};

} // namespace flotilla
