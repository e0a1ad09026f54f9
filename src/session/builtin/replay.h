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
    /// The first recorded action or event that could not be repeated.
    std::optional<ReplayDeviation> omission;
    /// The first point at which a correction to Raft may change the run (see CorrectionWatch).
    std::optional<ReplayDeviation> correction;
};

/// A callback that gets the completed fraction of a replay, from 0 to 1. If it returns false, the
/// replay ends with an error.
using ReplayProgressCallback = std::function<bool(double share)>;

/// Replays `actions` up to `place` in the reference simulation, as fast as possible. Refused
/// actions are skipped, so that a record from an earlier version can still be opened. `revision` is
/// the revision of Raft that recorded the run.
[[nodiscard]] Result<Replay> replay(const RunSetup &initialSetup, const Recording &actions,
                                    const RunPlace &place, int revision = 1,
                                    const ReplayProgressCallback &onProgress = {});

/// The result of playWhole().
struct WholeScriptResult {
    BuiltInCheckpoint state;
    ScriptPlayOutcome lines;
};

/// Plays a whole scenario in the reference simulation. Unlike `flotilla-cli run`, it continues
/// after a violation and after a line that fails.
[[nodiscard]] Result<WholeScriptResult> playWhole(const Script &script,
                                                  const ReplayProgressCallback &onProgress);

/// Continues a run from `from` in the reference simulation until `playNext` returns false. Returns
/// the resulting state.
[[nodiscard]] Result<BuiltInCheckpoint>
continueSimulation(const BuiltInCheckpoint &from, const std::function<bool(Engine &)> &playNext);

} // namespace flotilla
