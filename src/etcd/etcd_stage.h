#pragma once

#include <utility>

#include "etcd/etcd_history.h"
#include "etcd/etcd_player.h"
#include "etcd/etcd_terminal.h"
#include "player/lesson.h"
#include "session/stage.h"

namespace flotilla {

/// Real etcd members under the window.
class EtcdStage final : public Stage, public TraceSink {
    Q_OBJECT

public:
    /// lesson: is played on the members; without one, the cluster has one client.
    EtcdStage(EtcdOptions options, std::optional<Script> lesson);

    void open(const RunRequest &request) override;
    void play() override;
    void pause() override;
    void act(const Action &action) override;
    void branchAt(const BranchPoint &point, const Action &action) override;
    void step() override;
    void setSpeed(double speed) override;
    void runTo(const RunGoal &goal) override;
    void cancel() override { pause(); }
    void help() override;
    void goToBranch(int id) override;
    void removeBranch(int id) override;
    void nameBranch(int id, const QString &name) override;
    void keepMark() override;
    void goBackToMark(int place) override;
    void holdMessage(std::uint32_t id) override;
    void holdLink(NodeId from, NodeId to, bool held) override;
    void type(const QString &line) override;
    void saveTrace(const QString &file) override;

private:
    struct Goal {
        RunGoal what;
        Instant since;
        std::uint64_t countBefore = 0;
    };
    struct KeptMark {
        Instant at;
        int branch = 0;
    };

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override { m_history->take(event, names); }
    [[nodiscard]] Snapshot snapshot() override;
    void offerSnapshot() override;
    void listen();
    void hasBegun();
    void beginLesson();
    /// Does the work of one frame: waiting actions, the lesson, the goal, a snapshot.
    void frame();
    void playLesson();
    void lookAtGoal();
    /// Gives the members the speed that follows from the state, and lets a frame follow.
    void pace();

    EtcdOptions m_options;
    std::optional<Script> m_script;
    std::unique_ptr<EtcdCluster> m_cluster;
    std::optional<EtcdHistory> m_history; ///< empty while the members start
    std::optional<Lesson> m_lesson;
    std::optional<EtcdPlayer> m_player;
    EtcdTerminal m_terminal;
    std::deque<Action> m_actions; ///< wait until members have started or ended
    BranchesPtr m_branches;
    int m_lastBranch = 1;
    std::vector<KeptMark> m_marks;
    std::optional<Goal> m_goal;
    QTimer m_frames;
    double m_speed = 1;
    bool m_isPlaying = false;
    bool m_isOpening = false; ///< the window waits for opened()
    bool m_hasRun = false;
    std::size_t m_violationsTold = 0;
};

} // namespace flotilla
