#pragma once

#include <utility>

#include "cluster/client_ports.h"
#include "cluster/pacer.h"
#include "cluster/run_branches.h"
#include "cluster/run_request.h"
#include "cluster/snapshot.h"
#include "schedule/branch_point.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// A cluster at the user's pace. It lives on the conductor's thread; the window calls its slots
/// queued and gets at most one snapshot a frame.
///
/// Pace is only about when turns are granted. A snapshot that the window has not yet shown holds
/// back the next one, never an event.
class Playback : public QObject {
    Q_OBJECT

public:
    explicit Playback(QObject *parent = nullptr);
    ~Playback() override;

    /// Has what is lived from now on written down as it happens, where the run keeps its files.
    void keepJournal(std::unique_ptr<RunJournal> journal)
    {
        m_branches.journal.keep(std::move(journal));
    }
    /// How the run at hand began; on the conductor's thread.
    [[nodiscard]] const RunSetup &begun() const { return m_begun; }

    using Look = std::function<void(const Engine &)>;
    /// Has a look at the run between two rounds; what it finds has to be handed on as a value. On
    /// the conductor's thread, like the slots.
    void inspect(const Look &look);

public Q_SLOTS:
    /// Ends the run at hand, and begins another, paused.
    void open(const flotilla::RunRequest &request);
    void close();
    void play();
    void pause();
    /// One event.
    void step();
    /// Virtual time a wall-clock time, 1/1000 and up; infinity: as fast as it can.
    void setSpeed(double speed);
    /// Stretches in which nothing is to be watched pass quickly; all else at the speed that is set.
    void setFollowing(bool follows);
    /// Lets events happen as fast as it can until right after the next of that kind; then it is
    /// paused. What never comes is told by refused(), what has come of a condition by reached().
    void runTo(const flotilla::RunGoal &goal);
    /// Faults that come by themselves; they are actions like the user's.
    void setAutopilot(const flotilla::Autopilot &autopilot);
    /// Whether clients that are other programs may come in; as a run begins, they may not.
    void takeClients(bool takes);
    /// Ends a run to something.
    void cancel();
    /// Does what a lesson asks for, in the reader's place.
    void help();
    /// Does something at the run's frontier; what is refused comes back by refused().
    void act(const flotilla::Action &action);
    /// Another branch: as if the user's last act had not been. No more where there is none.
    void undo();
    /// Another branch: from that point on, with this act. What can't be done there is refused, and
    /// nothing changes. A script's lines that were to come after that are not played in it.
    void branchAt(const flotilla::BranchPoint &point, const flotilla::Action &action);
    /// Asks how the run stands; stateTold() answers.
    void tellState();
    /// A branch of the run at hand, which has stood so.
    void beginPlayed(const flotilla::PlayedBranch &branch);
    /// A branch that was left goes on from where it was left.
    void goToBranch(int id);
    /// It goes for good, with all that parted from it.
    void removeBranch(int id);
    void nameBranch(int id, const QString &name);
    /// The window has shown the last snapshot.
    void shown();

Q_SIGNALS:
    /// The run at hand is about to end, or can't go on. Not emitted where nothing has happened in it.
    void left(const flotilla::LeftRunPtr &run);
    void opened(const flotilla::Snapshot &snapshot);
    /// Another branch is lived now, paused; what happened in it is told from the beginning.
    void branched(const flotilla::Snapshot &snapshot);
    void snapshotTaken(const flotilla::Snapshot &snapshot);
    void stateTold(const flotilla::RunStatePtr &state);
    /// The condition that was run to holds, so much virtual time later.
    void reached(const flotilla::RunGoal &goal, flotilla::Instant at, flotilla::Duration after);
    /// Something could not be done; in words for the user.
    void refused(const QString &message);
    /// A server that was to come up can't; in words for the user. Maybe it can be rebuilt.
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
    /// The run can't go on (disk, sockets); in words for the user.
    void failed(const QString &message);
    void closed();

private:
    /// A call that comes while the cluster is at work waits until that is done.
    void whenIdle(std::function<void()> call);
    /// The same, where the run can go on; then the window gets a snapshot.
    void goOn(std::function<void()> call);
    void begin(const RunRequest &request);
    /// Whether there is a run; of a trace the user is told why it can do nothing.
    [[nodiscard]] bool canAct();
    [[nodiscard]] bool canGoOn();
    [[nodiscard]] Snapshot snapshotOfTrace();
    /// From now on that one is played.
    void adopt(std::unique_ptr<LiveRun> run);
    void listenTo(LiveCluster *cluster);
    void tellLeft();
    void endRun();
    void beginBranch(const RunState &from, BranchFacts facts, const Action *act,
                     Instant playedTo = {});
    /// A script's end there, a violation too, is no news: the user is about to look at it.
    void playTo(Instant until);
    void refuse(const Error &error);
    /// An act could not be done.
    void refuse(const Action &action, const Error &error);
    void tellStranger(NodeId server, const QString &why);
    /// The run's files have failed it: as soon as the cluster rests, others go on from that place in
    /// memory. False: they are there already.
    bool escape(const RunPlace &from, const QString &why);
    void goOnInMemory(const RunPlace &from, const QString &why);
    void tick();
    /// Lets happen what is due at the pace that is set.
    void advance();
    [[nodiscard]] Duration aheadOfInterest() const;
    void advanceToGoal();
    void stopAt(const GoalRun &goal);
    /// Nothing goes on after an error; the user is told.
    void handle(const Result<Done> &result);
    void heed(const TimeWish &wish);
    void setPlaying(bool playing);
    void offerSnapshot();
    [[nodiscard]] Snapshot snapshot();

    bool m_escapes = false;               ///< its files are about to be in memory
    std::unique_ptr<ClientPorts> m_ports; ///< listens to the run, and outlives it; null: none yet
    bool m_takesClients = false;          ///< and they are open
    RunBranches m_branches;               ///< of the run, which needs their folders to its end
    std::unique_ptr<LiveRun> m_run;       ///< null: there is none
    RunSetup m_begun;                     ///< how all of them began
    std::shared_ptr<const ImportedTrace> m_trace; ///< in place of a run
    QString m_traceFile;
    bool m_isTraceTold = false; ///< its feed has been handed on
    std::deque<std::function<void()>> m_waiting;
    bool m_busy = false;
    QTimer *m_timer; ///< a child; runs only while the time does
    Pacer m_pacer;
    bool m_playing = false;
    std::optional<GoalRun> m_goal; ///< what it runs to; only while it is playing
    bool m_isShown = true;         ///< the window has shown all that it was sent
    bool m_isStale = false;        ///< and there is more since
    std::size_t m_violationsTold = 0;
};

} // namespace flotilla
