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

/// The window's end of a session. Widgets emit its requests, and connect to its results. Without a
/// SessionThread, nothing answers.
///
/// It has the window's only copy of the run's state. A part of the window subscribes to the signals below "The
/// shown run", and asks shown() in between.
class SessionLink : public QObject {
    Q_OBJECT

public:
    explicit SessionLink(QObject *parent = nullptr);

    /// Requests a user's action at the time that the window shows. In the history, it starts a branch.
    /// From Snapshot::aheadFrom on, it goes to the live run.
    void act(const Action &action);
    /// Requests that a server becomes a voter as soon as a leader can do that. `preparation`
    /// creates or restarts the server in the same click. Without it, the live run gets the request.
    void addVoter(const QString &name, const std::optional<Action> &preparation);
    /// Requests the actions of one click.
    void actAll(const std::vector<Action> &actions);
    void undo();
    void redo();
    /// As in Session, for the point that the window shows.
    void repeatLaterActions();
    /// While another run is being opened, actions are dropped: they were meant for the old one.
    void setOpening(bool isOpening);

    /// To be called when the requests have been connected to a session.
    void enableSyncRequests();
    /// True from a request that changes the run until shown() has its effect. Input should wait then.
    [[nodiscard]] bool isBehind() const { return m_syncTimeout.isActive(); }
    /// Makes isBehind() true until the session has carried out all requests so far.
    void awaitAnswer();
    void handleSyncAnswer();
    /// Sets how long isBehind() stays true without an answer.
    void setSyncTimeout(std::chrono::milliseconds timeout) { m_syncTimeout.setInterval(timeout); }

    /// Returns the last snapshot of the session, without its feed.
    [[nodiscard]] const Snapshot &live() const { return m_liveSnapshot; }
    /// Returns what the window shows, without its feed: the live run, or a time of its history. Its view is null
    /// if there is no run.
    [[nodiscard]] const Snapshot &shown() const { return m_shownSnapshot; }
    /// Sets live(), and emits liveChanged().
    void setLive(const Snapshot &snapshot);
    /// Sets shown(), and emits frameChanged() and, if it is due, textsChanged().
    void show(Snapshot snapshot);
    /// Empties shown(), and emits aboutToSwitch().
    void beginSwitch(const Snapshot &next, bool isOtherRun);

Q_SIGNALS:
    // Requests, as in Session:
    void openRequested(const flotilla::RunSource &source);
    void playRequested();
    void pauseRequested();
    void choosingChanged(bool isChoosing);
    void stepRequested();
    void storyStepRequested();
    void stepEndRequested();
    void syncRequested();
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
    void playBranchRequested(const flotilla::ScriptedBranch &branch);
    void goToBranchRequested(int id);
    void parentRequested();
    void repeatLaterActionsRequested(const flotilla::BranchPoint &shown);
    void removeBranchRequested(int id);
    void nameBranchRequested(int id, const QString &name);
    void keepMarkRequested();
    void goBackToMarkRequested(int mark);

    // Requests to show the history, which the window answers:
    void instantRequested(flotilla::Instant at);
    void pointRequested(const flotilla::BranchPoint &point);
    /// Asks for a short animation that ends at a moment, or later than that at a time.
    void glideToMomentRequested(quint64 moment, flotilla::Instant at);
    /// Asks for the step that an event of the trace belongs to.
    void lookRequested(flotilla::Instant at, quint64 seq);
    /// Asks the panel "Why?" whether the length of a wait was luck.
    void luckRequested(const flotilla::Wait &wait);

    /// Emitted by a widget that refuses the user's input. The message ends with the next action, or
    /// as soon as isObeyed, which may be empty, returns true.
    void inputRefused(const QString &message, const std::function<bool()> &isResolved = {});

    // Results, as in Session.
    void opened(const flotilla::Snapshot &snapshot);
    void branched(const flotilla::Snapshot &snapshot);
    void snapshotTaken(const flotilla::Snapshot &snapshot);
    void reached(flotilla::Instant at, flotilla::Duration after);
    void checkpointTaken(const flotilla::SessionCheckpointPtr &checkpoint);
    void rerunsPrepared(const flotilla::SessionReruns &reruns);
    void refused(const QString &message);
    void taskNeedsAction();
    void nothingRepeated(const flotilla::RepeatReport &report);
    void memberChangeFailed(const flotilla::MemberChangeOutcome &outcome,
                            const flotilla::Names &names);
    void failed(const QString &message);
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
    void printed(const QString &text);
    void saved(const QString &file);
    void recorded(const flotilla::RunRecord &run);
    void openingProgressed(int percent);
    /// Emitted when isBehind() has become false.
    void caughtUp();

    // The shown run. Slots are called in the order in which the parts were made.
    /// Emitted before the first frame of another run or branch, and after an Undo: the history so far is void.
    /// The view of `next` is null if the run could not start.
    void aboutToSwitch(const flotilla::Snapshot &next, bool isOtherRun);
    /// Emitted after that first frame.
    void switched(const flotilla::Snapshot &live, bool isOtherRun);
    void liveChanged(const flotilla::Snapshot &live, const flotilla::Snapshot &before);
    /// Emitted for every frame, with the feed since the last one.
    void frameChanged(const flotilla::Snapshot &shown);
    /// Emitted after frameChanged(); while time runs, no more often than a text can be read.
    void textsChanged(const flotilla::Snapshot &shown);

private:
    /// A switch replaces the history that an action refers to. Screen readers and native menus act
    /// without the input that the window holds back, so their requests wait here.
    void callAfterHistorySwitch(std::function<void()> request);
    void requestClick(const std::vector<Action> &actions);
    void finishSync();

    Snapshot m_liveSnapshot;
    Snapshot m_shownSnapshot;
    QElapsedTimer m_sinceTextsChanged;
    bool m_isOpeningRun = false;
    bool m_isSyncEnabled = false;
    bool m_isSyncPending = false;          ///< syncRequested() has no answer yet
    bool m_needsAnotherSync = false;       ///< a request has followed it
    bool m_isHistorySwitchPending = false; ///< one of these requests replaces the history
    QTimer m_syncTimeout;
    std::deque<std::function<void()>> m_deferredRequests;
};

} // namespace flotilla
