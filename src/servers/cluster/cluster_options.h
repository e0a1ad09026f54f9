#pragma once

#include "servers/link/guard.h"
#include "servers/sqlite/durability.h"
#include "sim/grant.h"

#include <QString>

#include <chrono>
#include <cstdint>
#include <memory>

namespace flotilla {

class DataFolder;

#ifdef Q_OS_WASM // A browser has no sockets for the servers.
inline constexpr bool kHasRealServers = false;
#else
inline constexpr bool kHasRealServers = true;
#endif

/// Options for running the built-in servers: whether they are real or simulated, and where they
/// keep their files.
struct ClusterOptions {
    /// The folder for the run's files. It must be new or empty, unless a stored run is continued
    /// (see `resume`) or replaced. If it is "", real servers keep any files in a temporary folder
    /// that is deleted with the cluster, and simulated servers get no folder.
    QString dataFolder;
    /// If true, the run continues from an earlier run's files in `dataFolder`.
    bool resume = false;
    /// True if the setup's servers were guessed from file names. This matters only with `resume`,
    /// and only if the folder has no list of its servers.
    bool guessesServers = false;
    /// If true, the run uses a SimulatedCluster. Most of the options below apply to real servers
    /// only.
    bool simulated = !kHasRealServers;
    Durability durability = Durability::Full;
    bool stores = true;   ///< If false, the cluster starts without files, as in benchmarks.
    bool oracle = true;   ///< If true, the run is compared with the reference simulation.
    bool timeline = true; ///< If true, the run's history is kept, and its story is told.
    /// If true, a run with a `timeline` takes checkpoints, so that it can branch from an earlier
    /// time. Real servers also need `oracle` for that.
    bool checkpoints = true;
    /// If true, an endpoint that is asked to handle a message first waits until that message has
    /// arrived on its socket. This keeps the run deterministic. Only a test of determinism turns it
    /// off.
    bool waitsForBytes = true;
    /// Whether frames carry checksums. Only the benchmark that measures their cost omits them.
    Checksums checksums = Checksums::Made;
    /// A number that the endpoints send in their frames. It is raised when the servers are started
    /// from a checkpoint, as for a branch switch.
    std::uint32_t epoch = 1;
    /// How long to wait while none of the threads answers. After that they count as stuck, and the
    /// run ends with an error.
    std::chrono::milliseconds patience = std::chrono::minutes(1);
    Grant grant = Grant::Window;
    /// True for an interactive run, as in Flotilla's main window. Real servers then continue in
    /// memory if writing a file fails after the start, and an Observation is recorded for each
    /// event.
    bool isWatched = false;
    /// The DataFolder for `dataFolder`, if the caller has already opened it; otherwise null.
    std::shared_ptr<DataFolder> openFolder = {};
    /// An optional callback that is polled during the run. A nonzero result ends the run.
    int (*interruption)() = nullptr;
};

/// The result of comparing a run with the reference simulation, up to the first difference.
struct DeterminismReport {
    std::uint64_t turnsCompared = 0;
    bool equal = true;
    QString firstDifference;
};

} // namespace flotilla
