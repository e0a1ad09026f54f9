#pragma once

#include "explain/telling/step_ends.h"
#include "session/backend/engine_backend.h"
#include "session/player/driver.h"
#include "sim/pure_engine.h"

#include <cstdint>
#include <optional>
#include <span>

namespace flotilla {

/// A copy of the reference simulation that runs ahead, with the script and the autopilot. It sets
/// the pace, and says which servers will join a step. Nothing of it is drawn or written.
class Forecast {
public:
    Forecast(const BackendCheckpoint &from, Driver driver);

    /// Returns the next end after a place of the run, as nextStepEnd().
    [[nodiscard]] StepEnd stepEndAfter(StoryPlace from, Gait gait, IdleHeartbeatPacing rounds,
                                       bool showsStep);
    /// Returns those of the lesson, as far as it has looked.
    [[nodiscard]] std::span<const FastForward> fastForwards();
    /// Returns the first bookmark of the script after a point at which Step stops, as far as it has looked.
    [[nodiscard]] std::optional<BranchPoint> bookmarkStopAfter(const BranchPoint &from);
    /// Returns the run as far as it has looked.
    [[nodiscard]] const Timeline &timeline() const { return m_timeline; }
    /// True if it can tell more about a run that has come so far.
    [[nodiscard]] bool isAheadOf(const Timeline &run) const;

private:
    void simulateFurther();

    PureEngine m_engine;
    EngineBackend m_backend;
    Driver m_driver;
    Timeline m_timeline;
    bool m_hasSimulationEnded = false;
    bool m_isAtLessonPage = false;
};

} // namespace flotilla
