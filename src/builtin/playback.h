#pragma once

#include <utility>

#include "builtin/run_branches.h"
#include "cluster/client_ports.h"
#include "session/pacer.h"
#include "session/run_request.h"
#include "session/stage.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// The built-in servers at the user's pace, or a trace.
///
/// Pace is only about when turns are granted. A snapshot that the window has not yet shown holds
/// back the next one, never an event.
class Playback : public Stage {
    Q_OBJECT

public:
    explicit Playback(QObject *parent = nullptr);
    ~Playback() override;

    /// How the run at hand began; on the conductor's thread.
    [[nodiscard]] const RunSetup &begun() const { return m_begun; }

    using Look = std::function<void(const Engine &)>;
    /// Has a look at the run between two rounds; what it finds has to be handed on as a value. On
    /// the conductor's thread, like the slots.
    void inspect(const Look &look);

    /// Ends the current run, and begins another, paused.
    void open(const RunRequest &request) override;
    /// Ends the current run for one on another stage, and calls `then`.
    void giveWay(const std::function<void()> &then);
    void close();
    void play() override;
    void pause() override;
    void step() override;
    void setSpeed(double speed) override;
    /// Stretches in which nothing is to be watched pass quickly; all else at the speed that is set.
    void setFollowing(bool follows);
    void runTo(const RunGoal &goal) override;
    /// Faults that come by themselves; they are actions like the user's.
    void setAutopilot(const Autopilot &autopilot);
    /// Whether clients that are other programs may come in; as a run begins, they may not.
    void takeClients(bool takes);
    void cancel() override;
    void help() override;
    void act(const Action &action) override;
    /// Another branch: as if the user's last act had not been. No more where there is none.
    void undo();
    /// A script's lines that were to come after that point are not played in the new branch.
    void branchAt(const BranchPoint &point, const Action &action) override;
    /// Asks how the run stands; stateTold() answers.
    void tellState();
    /// A branch of the run at hand, which has stood so.
    void beginPlayed(const PlayedBranch &branch);
    void goToBranch(int id) override;
    void removeBranch(int id) override;
    void nameBranch(int id, const QString &name) override;
    void shown() override;

Q_SIGNALS:
    /// The run at hand is about to end, or can't go on. Not emitted where nothing has happened in it.
    void left(const flotilla::LeftRunPtr &run);
    void stateTold(const flotilla::RunStatePtr &state);
    /// A server that was to come up can't; in words for the user. Maybe it can be rebuilt.
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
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
    [[nodiscard]] QString handleDeviation(const RunRequest &request);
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
    void offerSnapshot() override;
    [[nodiscard]] Snapshot snapshot() override;

    bool m_escapes = false;               ///< its files are about to be in memory
    std::unique_ptr<ClientPorts> m_ports; ///< listens to the run, and outlives it; null: none yet
    bool m_takesClients = false;          ///< and they are open
    RunBranches m_branches;               ///< of the run, which needs their folders to its end
    std::unique_ptr<LiveRun> m_run;       ///< null: there is none
    RunSetup m_begun;                     ///< how all of them began
    std::shared_ptr<const ImportedTrace> m_trace; ///< in place of a run
    QString m_traceFile;
    TellingPtr m_traceLesson;
    bool m_isTraceTold = false; ///< its feed has been handed on
    std::deque<std::function<void()>> m_waiting;
    bool m_busy = false;
    QTimer *m_timer; ///< a child; runs only while the time does
    Pacer m_pacer;
    bool m_playing = false;
    std::optional<GoalRun> m_goal; ///< what it runs to; only while it is playing
    std::size_t m_violationsTold = 0;
};

} // namespace flotilla
