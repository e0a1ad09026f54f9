#pragma once

#include "explain/telling/step_ends.h"
#include "session/backend/engine_backend.h"
#include "session/player/driver.h"
#include "sim/pure_engine.h"

#include <cstdint>
#include <optional>
#include <span>

namespace flotilla {

/// Runs a copy of the reference simulation ahead of the real run, with copies of the script and the
/// autopilot. It finds out when the next story step ends, which sets the playing speed. It also
/// lets a caption name servers that will act later in the same step. The simulated state is never
/// drawn or written to files.
class Forecast {
public:
    Forecast(const BackendCheckpoint &from, Driver driver);

    /// Returns the end of the next step after `from`, simulating ahead up to a limit. See
    /// nextStepEnd() for the parameters.
    [[nodiscard]] StepEnd stepEndAfter(StoryPlace from, Gait gait, IdleHeartbeatPacing rounds,
                                       bool showsStep);
    /// Returns the lesson's fast-forwards that the simulation has reached so far.
    [[nodiscard]] std::span<const FastForward> fastForwards();
    /// Returns the point of the lesson's next bookmark after `from`, if there is a lesson and the
    /// simulation has reached such a bookmark. A bookmark within a microsecond of `from` may count
    /// as passed. Bookmarks that are only flags on the timeline are ignored, because Step does not
    /// stop there.
    [[nodiscard]] std::optional<BranchPoint> bookmarkStopAfter(const BranchPoint &from);
    /// Returns the timeline as far as it has been simulated.
    [[nodiscard]] const Timeline &timeline() const { return m_timeline; }
    /// True if the forecast agrees with the last moment of `run` and extends beyond it.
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
