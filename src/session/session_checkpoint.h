#pragma once

#include <utility>

#include "session/backend/backend.h"
#include "session/player/driver.h"
#include "session/scripted_branch.h"

#include <cstddef>
#include <memory>
#include <vector>

namespace flotilla {

/// An action that the user can undo.
struct UserAction {
    std::size_t recordingIndex = 0; ///< The index of the action in the engine's recording.
    /// The driver that Undo restores; null if none was saved.
    std::shared_ptr<const Driver> driverBefore;
    /// If this entry stands for Session::repeatLaterActions(), the state of the branch before that
    /// call. Otherwise null.
    SessionCheckpointPtr checkpointBeforeRepeat = {};
};

/// A state that a session can continue from.
struct SessionCheckpoint {
    BackendCheckpointPtr backend;
    Driver driver = {};
    std::vector<UserAction> userActions = {};
};

} // namespace flotilla
