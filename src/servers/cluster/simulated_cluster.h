#pragma once

#include <utility>

#include "servers/cluster/live_cluster.h"
#include "sim/pure_engine.h"

#include <memory>

namespace flotilla {

/// A LiveCluster that runs the reference simulation. All servers handle their events in one thread,
/// without sockets or databases. The data folder is used for files about the run as a whole, such
/// as the journal.
class SimulatedCluster final : public LiveCluster, public PureEngine {
public:
    static Result<std::unique_ptr<SimulatedCluster>> make(RunSetup setup,
                                                          const ClusterOptions &options);
    /// Creates a cluster that continues another run from the checkpoint `from`. The new cluster has
    /// no data folder.
    static Result<std::unique_ptr<SimulatedCluster>>
    branch(const EngineCheckpoint &from, const ClusterOptions &options, const Past &past = {});

    [[nodiscard]] Engine &engine() override { return *this; }

protected:
    Result<Done> started() override;
    void acted(const Action &action) override { noteAction(action); }
    void timeMoved(Instant until) override;

private:
    SimulatedCluster(RunSetup setup, const ClusterOptions &options,
                     std::shared_ptr<DataFolder> folder);
    SimulatedCluster(const EngineCheckpoint &from, const ClusterOptions &options, const Past &past);

    bool m_keepsCheckpoints;
};

} // namespace flotilla
