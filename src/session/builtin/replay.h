#pragma once

#include "formats/scenario/script.h"
#include "session/builtin/builtin_checkpoint.h"
#include "session/builtin/correction_watch.h"

#include <functional>
#include <optional>

namespace flotilla {

/// The result of replaying a stored run.
struct Replay {
    BuiltInCheckpoint state;
    std::optional<ReplayDeviation> omission;   ///< the first action or step that was not possible
    std::optional<ReplayDeviation> correction; ///< as of CorrectionWatch
};

/// Is called with the share of a replay that is done. Returns false to end it with an error.
using ReplayProgressCallback = std::function<bool(double share)>;

/// Replays a run up to one of its places, in one thread and as fast as it can. Actions that are
/// refused are left out, so that the record of an earlier version always opens. revision: of the Raft that
/// recorded it.
[[nodiscard]] Result<Replay> replay(const RunSetup &initialSetup, const Recording &actions,
                                    const RunPlace &place, int revision = 1,
                                    const ReplayProgressCallback &onProgress = {});

/// The result of playing a scenario whole.
struct WholeScriptResult {
    BuiltInCheckpoint state;
    ScriptPlayOutcome lines;
};

/// Plays a scenario in one thread as `flotilla-cli run` does, but continues after a violation and
/// after a line that fails.
[[nodiscard]] Result<WholeScriptResult> playWhole(const Script &script,
                                                  const ReplayProgressCallback &onProgress);

/// Continues a run in one thread until playNext returns false, and returns its state then.
[[nodiscard]] Result<BuiltInCheckpoint>
continueSimulation(const BuiltInCheckpoint &from, const std::function<bool(Engine &)> &playNext);

} // namespace flotilla
