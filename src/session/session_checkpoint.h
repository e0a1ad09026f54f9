#pragma once

#include <utility>

#include "session/backend/backend.h"
#include "session/player/driver.h"
#include "session/scripted_branch.h"

#include <cstddef>
#include <memory>
#include <vector>

namespace flotilla {

/// An entry for Undo: the first recorded action of a click or of a Repeat, or one action of an
/// opened run.
struct UserAction {
    std::size_t recordingIndex = 0; ///< The index of the action in the engine's recording.
    /// The driver that Undo restores; null if none was saved.
    std::shared_ptr<const Driver> driverBefore;
    /// If this entry stands for Session::repeatLaterActions(), the state of the branch before that
    /// call. Otherwise null.
    SessionCheckpointPtr checkpointBeforeRepeat = {};
};

/// A saved state of a run, from which a session can continue. Without Capabilities::repeats, the
/// end state of a branch holds just a timeline for viewing.
struct SessionCheckpoint {
    BackendCheckpointPtr backend;
    Driver driver = {};
    std::vector<UserAction> userActions = {};
};

} // namespace flotilla
