#include "builtin/live_run.h"

#include "cluster/cluster.h"
#include "cluster/simulated_cluster.h"

#include <algorithm>
#include <iterator>

namespace flotilla {

namespace {

template <typename Made>
Result<std::unique_ptr<LiveCluster>> asLive(Result<std::unique_ptr<Made>> made)
{
    if (!made)
        return made.error();
    return std::unique_ptr<LiveCluster>(*std::move(made));
}

Result<std::unique_ptr<LiveCluster>> makeCluster(RunSetup setup, const ClusterOptions &options)
{
    return options.simulated ? asLive(SimulatedCluster::make(std::move(setup), options))
                             : asLive(Cluster::make(std::move(setup), options));
}

Result<std::unique_ptr<LiveCluster>> branchOf(const RunState &from, const ClusterOptions &options)
{
    return options.simulated
               ? asLive(SimulatedCluster::branch(*from.checkpoint, options, from.past))
               : asLive(Cluster::branch(*from.checkpoint, options, from.past));
}

} // namespace

Result<std::unique_ptr<LiveRun>> LiveRun::make(RunSetup setup, const ClusterOptions &options,
                                               const DriverFactory &driver)
{
    auto cluster = makeCluster(std::move(setup), options);
    if (!cluster)
        return cluster.error();
    auto run = of(*std::move(cluster), options);
    Engine &engine = run->engine();
    run->driver = std::make_unique<AutopilotDriver>(
        driver ? driver(engine) : std::make_unique<EngineDriver>(engine), engine);
    return started(std::move(run));
}

std::unique_ptr<LiveRun> LiveRun::of(std::unique_ptr<LiveCluster> cluster,
                                     const ClusterOptions &options)
{
    auto run = std::make_unique<LiveRun>();
    run->cluster = std::move(cluster);
    run->options = options;
    run->engine().addSink(&run->feed);
    run->engine().addSink(&run->milestones);
    run->engine().addSink(&run->interest);
    return run;
}

Result<std::unique_ptr<LiveRun>> LiveRun::goOn(const RunState &from, const ClusterOptions &options)
{
    auto cluster = branchOf(from, options);
    if (!cluster)
        return cluster.error();
    auto run = of(*std::move(cluster), options);
    Engine &engine = run->engine();
    run->driver = std::make_unique<AutopilotDriver>(
        from.driver ? from.driver->copyFor(engine) : std::make_unique<EngineDriver>(engine),
        engine);
    run->userActs = from.userActs;
    run->feed.tellAgain(from.feed);
    return started(std::move(run));
}

Result<RunState> LiveRun::stateAt(const RunPlace &place) const
{
    auto checkpoint = cluster->checkpointAt(place);
    if (!checkpoint)
        return checkpoint.error();
    RunState state;
    state.past = {engine().timeline(), cluster->checkpoints()};
    state.feed = feed.linesUpTo(checkpoint->state.seq);
    state.checkpoint = std::make_shared<const EngineCheckpoint>(*std::move(checkpoint));
    std::copy_if(userActs.begin(), userActs.end(), std::back_inserter(state.userActs),
                 [&](const UserAct &act) { return act.place < place.actions; });
    return state;
}

Result<RunState> LiveRun::stateNow() const
{
    auto state = stateAt(engine().place());
    if (state)
        state->driver = driver->copyFor(engine());
    return state;
}

Result<RunState> LiveRun::stateBeforeLastAct() const
{
    const UserAct &last = userActs.back();
    const RecordedAction &action = engine().recording()[last.place];
    auto state = stateAt({last.place, action.at, action.turnsFirst});
    if (state)
        state->driver = last.driver;
    return state;
}

Result<std::unique_ptr<LiveRun>> LiveRun::started(std::unique_ptr<LiveRun> run)
{
    if (auto done = run->engine().start(); !done)
        return done.error();
    return run;
}

Result<ActionResult> LiveRun::act(const Action &action)
{
    const std::size_t place = engine().recording().size();
    auto before = driver->copyFor(engine());
    auto done = engine().act(action);
    if (engine().recording().size() > place) // what is refused leaves no trace
        userActs.push_back({place, std::move(before)});
    return done;
}

} // namespace flotilla
