#pragma once

#include <utility>

#include "session/backend/backend.h"
#include "session/player/driver.h"
#include "session/scripted_branch.h"

#include <cstddef>
#include <memory>
#include <vector>

namespace flotilla {

/// An entry of the Undo stack. A click or a Repeat gets one entry, which refers to its first
/// recorded action. If a run already has recorded actions when it is opened, each gets one entry.
struct UserAction {
    std::size_t recordingIndex = 0; ///< The index of the action in the engine's recording.
    /// The driver that Undo restores; null if none was saved.
    std::shared_ptr<const Driver> driverBefore;
    /// If this entry stands for Session::repeatLaterActions(), the state of the branch before that
    /// call. Otherwise null.
    SessionCheckpointPtr checkpointBeforeRepeat = {};
    /// Orders the user's clicks and deletions of branches in time; 0 for a loaded action.
    std::size_t serial = 0;
};

/// A saved state of a run, from which a session can continue. A back end without
/// Capabilities::repeats cannot continue a branch that it has left, so the checkpoint of such a
/// branch holds only its timeline.
struct SessionCheckpoint {
    BackendCheckpointPtr backend;
    Driver driver = {};
    std::vector<UserAction> userActions = {};
};

} // namespace flotilla
