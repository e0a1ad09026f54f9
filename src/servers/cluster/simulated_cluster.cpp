#include "servers/cluster/simulated_cluster.h"

#include "servers/data_folder/data_folder.h"

namespace flotilla {

Result<std::unique_ptr<SimulatedCluster>> SimulatedCluster::make(RunSetup setup,
                                                                 const ClusterOptions &options)
{
    auto folder =
        options.dataFolder.isEmpty() ? std::shared_ptr<DataFolder>() : openFolder(options, setup);
    if (!folder)
        return folder.error();
    return std::unique_ptr<SimulatedCluster>(
        new SimulatedCluster(std::move(setup), options, *std::move(folder)));
}

SimulatedCluster::SimulatedCluster(RunSetup setup, const ClusterOptions &options,
                                   std::shared_ptr<DataFolder> folder)
    : LiveCluster(std::move(folder)), PureEngine(std::move(setup)),
      m_keepsCheckpoints(options.timeline && options.checkpoints)
{
    if (options.timeline)
        keepTimeline();
}

Result<std::unique_ptr<SimulatedCluster>> SimulatedCluster::branch(const EngineCheckpoint &from,
                                                                   const ClusterOptions &options,
                                                                   const Past &past)
{
    return std::unique_ptr<SimulatedCluster>(new SimulatedCluster(from, options, past));
}

SimulatedCluster::SimulatedCluster(const EngineCheckpoint &from, const ClusterOptions &options,
                                   const Past &past)
    : LiveCluster(nullptr, past.checkpoints.upTo(from.state.place())), PureEngine(from),
      m_keepsCheckpoints(options.timeline && options.checkpoints)
{
    if (options.timeline)
        keepTimeline(past.timeline);
}

Result<Done> SimulatedCluster::started()
{
    timeMoved(now());
    noteStart();
    return Done{};
}

void SimulatedCluster::timeMoved(Instant)
{
    if (m_keepsCheckpoints && checkpoints().isDue(turns()))
        addCheckpoint(checkpoint());
}

} // namespace flotilla
