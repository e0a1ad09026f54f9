#pragma once

#include "session/builtin/replay.h"

namespace flotilla {

/// A scenario file whose branches have all been played.
struct PlayedFile {
    BuiltInCheckpoint current; ///< The end of the current branch.
    LoadedHistory history;
    ScriptPlayOutcome lines;
};

/// Plays each branch of `script` as playWhole() does. A branch parts from its parent where their
/// actions first differ. A branch that cannot be played is left out, and its children get its
/// parent. Fails only if the current branch cannot be played, or if `onProgress` returns false.
[[nodiscard]] Result<PlayedFile> playAllBranches(const Script &script,
                                                 const ReplayProgressCallback &onProgress);

} // namespace flotilla
