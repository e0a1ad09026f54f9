#pragma once

#include <utility>

#include "servers/cluster/live_cluster.h"
#include "sim/pure_engine.h"

#include <memory>

namespace flotilla {

/// The reference simulation as a live cluster: all servers handle their events in the conductor's thread, without
/// sockets and files. Its data folder holds only what belongs to the run as a whole, such as its journal.
class SimulatedCluster final : public LiveCluster, public PureEngine {
public:
    static Result<std::unique_ptr<SimulatedCluster>> make(RunSetup setup,
                                                          const ClusterOptions &options);
    /// Continues another run from a checkpoint, without a data folder.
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
