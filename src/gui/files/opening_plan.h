#pragma once

#include "core/types.h"
#include "model/branch_point.h"

#include <optional>

namespace flotilla {

struct Script;

/// Describes how the window opens a run: how much of the run is played beforehand, and which time
/// is shown first.
struct OpeningPlan {
    enum class Mode {
        Live,               ///< The lines of a script are played as time passes.
        PrePlayedShowEnd,   ///< All lines are played before the first frame, which shows the end.
        PrePlayedShowStart, ///< All lines are played before the first frame, which shows the start.
    };

    Mode mode = Mode::Live;
    /// The time that the first frame shows; empty for the default time of `mode`.
    std::optional<Instant> look = {};
    /// The point that the first frame shows in Mode::PrePlayedShowStart, unless `look` is set.
    std::optional<BranchPoint> start = {};
    /// The end time of a scenario that is opened live but could also be played at once. If it is
    /// set, the opening notice offers to go to the end.
    std::optional<Instant> offeredEndTime = {};

    [[nodiscard]] bool isWhole() const { return mode != Mode::Live; }

    /// Returns the plan for a scenario of the built-in servers. `look` is the time to show, such as
    /// the time in a link. `arePresetsReachable` is false if the scenario starts in a state that
    /// Raft cannot reach.
    [[nodiscard]] static OpeningPlan of(const Script &script, std::optional<Instant> look,
                                        bool arePresetsReachable);
};

} // namespace flotilla
