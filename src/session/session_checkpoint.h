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
    std::size_t recordingIndex = 0;             ///< in the engine's recording
    std::shared_ptr<const Driver> driverBefore; ///< as it was before; null if there was none
    /// Set if it has repeated the actions of the parent: the branch as it was before.
    SessionCheckpointPtr checkpointBeforeRepeat = {};
};

/// A state that a session can continue from.
struct SessionCheckpoint {
    BackendCheckpointPtr backend;
    Driver driver = {};
    std::vector<UserAction> userActions = {};
};

} // namespace flotilla
