#pragma once

#include "core/types.h"
#include "model/branch_point.h"

#include <optional>

namespace flotilla {

struct Script;

/// Says how the window opens a run: how much of it is played beforehand, and which time is shown.
struct OpeningPlan {
    enum class Mode {
        Live,               ///< The lines of a script are played as time passes.
        PrePlayedShowEnd,   ///< All lines are played before the first frame, which shows the end.
        PrePlayedShowStart, ///< All lines are played before the first frame, which shows the start.
    };

    Mode mode = Mode::Live;
    /// The time that the first frame shows in place of the mode's usual time.
    std::optional<Instant> look = {};
    /// The point that the first frame shows in Mode::WholeAtStart, unless `look` is set.
    std::optional<BranchPoint> start = {};
    /// The end of a live scenario that can also be played whole; the notice offers that.
    std::optional<Instant> offeredEndTime = {};

    [[nodiscard]] bool isWhole() const { return mode != Mode::Live; }

    /// Returns the plan for a scenario of the built-in servers. `look` is the time that a link
    /// names, and `isReachable` is false if Raft cannot reach the scenario's presets.
    [[nodiscard]] static OpeningPlan of(const Script &script, std::optional<Instant> look,
                                        bool arePresetsReachable);
};

} // namespace flotilla
