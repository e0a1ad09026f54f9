#pragma once

#include <utility>

#include "etcd/etcd_history.h"
#include "etcd/etcd_terminal.h"
#include "session/backend/backend.h"

namespace flotilla {

/// The back end that runs real etcd members on this computer.
///
/// It reads "program" (QString) and "story" (bool) from RunSource::settings. Without a script, it
/// also reads "heartbeat", "electionTimeout" and "delay" (all in microseconds), and "preVote"
/// (bool). The members' files are kept in ClusterOptions::dataFolder, if that is set. The setting
/// "inDialog" (bool) words the error about a missing program for the dialog "New etcd cluster".
class EtcdBackend final : public Backend, private TraceSink {
    Q_OBJECT

public:
    [[nodiscard]] static Result<std::unique_ptr<Backend>> make(const RunSource &source);
    EtcdBackend(EtcdOptions options, const RunSetup &setup, bool isInteractive);

    Result<Done> start() override;
    Result<ActionResult> apply(const Action &action) override;
    Result<Done> run(Instant until) override;
    Result<bool> step(Instant before) override;
    [[nodiscard]] ClusterState state() const override;
    [[nodiscard]] Timeline timeline() override;
    void report(BackendReport &report) override;
    [[nodiscard]] Phase phase() const override;
    [[nodiscard]] bool hasActionInProgress() const override
    {
        return m_cluster->isChangingMembers();
    }
    void setSpeed(double speed) override;
    void suspend() override { setSpeed(0); }
    Result<Done> handle(const BackendRequest &request) override;
    [[nodiscard]] Result<BackendCheckpointPtr> checkpoint(std::optional<RunPlace> earlier) override;
    Result<Done> restore(const BackendCheckpoint &checkpoint) override;

private:
    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override { m_history->take(event, names); }
    void connectClusterSignals();
    void finishStart();

    EtcdOptions m_options;
    bool m_isInteractive;
    /// True if the run's story is to be printed. m_history is then recorded even though the run may
    /// not be interactive.
    bool m_printsStory = false;
    /// The actions that add the clients. They are applied at the start and after each restore().
    std::vector<Action> m_addClientActions;
    std::vector<Action> m_cutLinkActions; ///< The actions that cut links at the first start.
    std::unique_ptr<EtcdCluster> m_cluster;
    /// The history of the current branch. It is recorded only if the run is interactive or prints
    /// its story. Empty until the members have started.
    std::optional<EtcdHistory> m_history;
    EtcdTerminal m_terminal;
    int m_branchCount = 0;
    int m_markCount = 0;
    double m_speed = 1;
    bool m_hasStarted = false;
    bool m_hasRun = false;
    /// True if step() has stopped the clock, so that run() must restore the speed.
    bool m_isClockStoppedByStep = false;
    bool m_hasLoggedMissingEvent = false;
};

} // namespace flotilla
