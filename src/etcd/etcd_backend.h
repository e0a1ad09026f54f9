#pragma once

#include <utility>

#include "etcd/etcd_history.h"
#include "etcd/etcd_terminal.h"
#include "session/backend/backend.h"

namespace flotilla {

/// Real etcd members on this computer.
///
/// RunSource::settings: "program" (QString). Without a script also "heartbeat", "electionTimeout", "delay" (all in
/// microseconds) and "preVote" (bool). ClusterOptions::dataFolder keeps the members' files.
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
    bool m_printsStory = false; ///< so it keeps the history also without a window
    std::vector<Action>
        m_addClientActions; ///< add the clients, at the start and after each restore()
    std::vector<Action> m_cutLinkActions; ///< cut links, at the start
    std::unique_ptr<EtcdCluster> m_cluster;
    std::optional<EtcdHistory> m_history; ///< empty unless the run is interactive and has started
    EtcdTerminal m_terminal;
    int m_branchCount = 0;
    int m_markCount = 0;
    double m_speed = 1;
    bool m_hasStarted = false;
    bool m_hasRun = false;
    bool m_isClockStoppedByStep = false;  ///< which has stopped the clock
    bool m_hasLoggedMissingEvent = false; ///< an event is missing in the trace, and that was logged
};

} // namespace flotilla
