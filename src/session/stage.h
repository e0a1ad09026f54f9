#pragma once

#include <utility>

#include "schedule/branch_point.h"
#include "session/snapshot.h"

#include <QObject>

namespace flotilla {

struct RunRequest;

/// A cluster that the window observes and influences: the built-in servers, or etcd members.
///
/// It lives on the conductor's thread. The window calls it queued and gets at most one snapshot per frame.
/// Snapshot::parts says which of the optional calls a stage has; the others do nothing.
class Stage : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    /// Begins the run, or returns to it. Emits opened() or failed().
    virtual void open(const RunRequest &request) = 0;
    virtual void play() = 0;
    virtual void pause() = 0;
    /// Does something now; emits refused() if it cannot be done.
    virtual void act(const Action &action) = 0;
    /// Starts another branch at that point, with this action.
    virtual void branchAt(const BranchPoint &point, const Action &action) = 0;
    /// The window has shown the last snapshot.
    virtual void shown();

    /// Lets one event happen.
    virtual void step() {}
    /// Sets the run's time per wall-clock time, 1/1000 and up; infinity: as fast as possible.
    virtual void setSpeed(double) {}
    /// Runs as fast as possible up to the goal, and pauses. Emits reached() for a condition, or refused().
    virtual void runTo(const RunGoal &) {}
    /// Ends a run to a goal.
    virtual void cancel() {}
    /// Does what a lesson asks for, in the reader's place.
    virtual void help() {}

    /// Continues a branch from where it was left.
    virtual void goToBranch(int) {}
    /// Deletes a branch, and all that started from it.
    virtual void removeBranch(int) {}
    virtual void nameBranch(int, const QString &) {}

    // With EngineParts::proxies:
    virtual void keepMark() {}
    /// Starts another branch at one of Snapshot::marks.
    virtual void goBackToMark(int) {}
    /// Holds a message in flight until it is delivered.
    virtual void holdMessage(std::uint32_t) {}
    /// Holds all messages from one server to another, or releases them.
    virtual void holdLink(NodeId, NodeId, bool) {}
    /// Carries out a line of the terminal; emits printed().
    virtual void type(const QString &) {}
    /// Writes the trace of this branch to a file; emits saved() or refused().
    virtual void saveTrace(const QString &) {}

Q_SIGNALS:
    void opened(const flotilla::Snapshot &snapshot);
    /// Emitted when another branch is live, and paused. Its events are listed from the beginning.
    void branched(const flotilla::Snapshot &snapshot);
    void snapshotTaken(const flotilla::Snapshot &snapshot);
    /// Emitted when the condition of a goal is met, so much of the run's time later.
    void reached(const flotilla::RunGoal &goal, flotilla::Instant at, flotilla::Duration after);
    /// Emitted if something could not be done; in words for the user.
    void refused(const QString &message);
    /// Emitted if the run cannot begin or continue; in words for the user.
    void failed(const QString &message);
    void printed(const QString &text);
    void saved(const QString &file);

protected:
    [[nodiscard]] virtual Snapshot snapshot() = 0;
    /// Emits snapshotTaken() as soon as the window has shown the snapshot before.
    virtual void offerSnapshot();
    /// To be called when a snapshot goes out with opened() or branched().
    void awaitShown() { m_isShown = m_isStale = false; }

private:
    bool m_isShown = true;  ///< the window has shown all snapshots
    bool m_isStale = false; ///< the run has changed since the last one
};

} // namespace flotilla
