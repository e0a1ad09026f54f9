#pragma once

#include <utility>

#include "cluster/live_cluster.h"
#include "player/driver.h"
#include "storage/branches.h"

#include <QString>

#include <memory>

namespace flotilla {

class Stage;
struct ImportedTrace;
struct LeftRun;
struct RunState;

using LeftRunPtr = std::shared_ptr<const LeftRun>;

/// Makes the stage of a run on other servers than the built-in ones. The stage is kept as long as this is.
using StageMaker = std::shared_ptr<const std::function<std::unique_ptr<Stage>()>>;

/// A request to the stage, which is carried out on its thread.
using StageCall = std::function<void(Stage &)>;

/// What a run is opened with.
struct RunRequest {
    RunSetup setup;
    ClusterOptions options;
    DriverFactory driver; ///< null: nobody but the user acts
    /// It was lived before, up to that place, and goes on from there; as far as it begins: it begins.
    Recording lived = {};
    RunPlace goesOnFrom = {};
    PastBranches branches = {}; ///< without any left: it had gone one way
    LeftRunPtr left = {};       ///< it goes on as it was left; null: it begins, or was lived before
    QString journalFolder = {}; ///< "": where the run keeps its files
    /// The folder of the servers' files, if the run was recorded before the latest corrections of Raft; else "".
    QString filesOfEarlierRaft = {};
    /// To be looked at in place of a run; null: there is to be a run.
    std::shared_ptr<const ImportedTrace> trace = {};
    QString traceFile = {};
    /// How far it is played before anything of it is shown.
    Instant playedTo = {};
    TellingPtr traceLesson = {}; ///< pages about the trace; null: none
    StageMaker stage = {};       ///< null: the built-in servers
};

/// All of a run at one place, so that another one can be gone on with from there.
using RunStatePtr = std::shared_ptr<const RunState>;

/// A branch that is played before it is shown.
struct PlayedBranch {
    RunStatePtr from; ///< with what drives it
    QString name;
    Instant playedTo;
};

} // namespace flotilla
