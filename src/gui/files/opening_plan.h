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
        /// The lines of a script are played as time passes. The run may still start at a later
        /// time; see NewRun::playTo.
        Live,
        PrePlayedShowEnd,   ///< All lines are played in advance. By default, the end is shown.
        PrePlayedShowStart, ///< All lines are played in advance. By default, the start is shown.
    };

    Mode mode = Mode::Live;
    /// The time that the first frame should show. If it is empty, `mode` or the run's source
    /// decides.
    std::optional<Instant> look = {};
    /// The point that the first frame shows in Mode::PrePlayedShowStart, unless `look` is set.
    std::optional<BranchPoint> start = {};
    /// The time at which the scenario ends, if the opening notice should offer to go there;
    /// otherwise empty. It is meant for a scenario in Mode::Live that could also be played in
    /// advance.
    std::optional<Instant> offeredEndTime = {};
    /// Selects among several moments that have the time `look`, counting backwards: 0 shows the
    /// last of them, 1 the one before it, and so on.
    int laterMoments = 0;

    [[nodiscard]] bool isWhole() const { return mode != Mode::Live; }

    /// Returns the plan for a scenario of the built-in servers. `look` is the time to show, such as
    /// the time in a link. The plan keeps `look` only if the whole scenario is played in advance.
    /// `arePresetsReachable` is false if the scenario is known to start in a state that Raft cannot
    /// reach.
    [[nodiscard]] static OpeningPlan of(const Script &script, std::optional<Instant> look,
                                        bool arePresetsReachable);
};

} // namespace flotilla
