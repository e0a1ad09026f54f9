#pragma once

#include <utility>

#include "builtin/autopilot.h"
#include "builtin/feed.h"
#include "builtin/interest.h"
#include "builtin/milestones.h"
#include "cluster/live_cluster.h"
#include "core/result.h"
#include "player/driver.h"

#include <cstddef>
#include <map>
#include <memory>
#include <vector>

namespace flotilla {

/// Something that the user did.
struct UserAct {
    std::size_t place = 0; ///< in the engine's recording
    /// As it stood before it; of use only to be copied.
    std::shared_ptr<const Driver> driver;
};

/// All that a run can be gone on with from one of its places, by other servers than before.
struct RunState {
    CheckpointPtr checkpoint;
    LiveCluster::Past past;
    std::vector<FeedLine> feed;
    std::shared_ptr<const Driver>
        driver; ///< of use only to be copied; null: nobody but the user acts
    std::vector<UserAct> userActs;
};

/// A cluster with what drives it and what listens to it.
struct LiveRun {
    /// Makes a run and starts it.
    static Result<std::unique_ptr<LiveRun>> make(RunSetup setup, const ClusterOptions &options,
                                                 const DriverFactory &driver);
    /// The same where another run stood.
    static Result<std::unique_ptr<LiveRun>> goOn(const RunState &from,
                                                 const ClusterOptions &options);
    [[nodiscard]] Engine &engine() const { return cluster->engine(); }
    /// Does something in the user's name.
    Result<ActionResult> act(const Action &action);

    /// How it stood at one of its places, as far as it is up to nobody but the user how it goes on.
    [[nodiscard]] Result<RunState> stateAt(const RunPlace &place) const;
    /// As it stands, a script with lines to come included.
    [[nodiscard]] Result<RunState> stateNow() const;
    /// How it stood before the user's last act, of which there is one.
    [[nodiscard]] Result<RunState> stateBeforeLastAct() const;

    Feed feed;
    Milestones milestones;
    Interest interest;
    ClusterOptions options;
    std::unique_ptr<LiveCluster> cluster;
    std::unique_ptr<AutopilotDriver> driver;
    std::vector<UserAct> userActs;

private:
    static std::unique_ptr<LiveRun> of(std::unique_ptr<LiveCluster> cluster,
                                       const ClusterOptions &options);
    static Result<std::unique_ptr<LiveRun>> started(std::unique_ptr<LiveRun> run);
};

} // namespace flotilla
