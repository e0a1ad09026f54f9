#pragma once

#include "model/distribution.h"
#include "model/durations.h"
#include "model/run_place.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <vector>

namespace flotilla {

class Engine;
struct EngineCheckpoint;

/// Plays a run on with the actions of another one, which keep their times. It handles the next
/// event, or else takes the first action off `pending` and passes it to `act`. Returns false at `end`.
bool replayNextStep(Engine &engine, std::span<const RecordedAction> &pending, Instant end,
                    const std::function<void(const RecordedAction &)> &act);

/// The settings with which a wait is played again.
struct RerunSettings {
    std::vector<RaftOptions> servers;
    LinkTraits links; ///< of all links that have none of their own

    /// Returns the actions that turn these settings into others.
    [[nodiscard]] std::vector<Action> actionsToChangeTo(const RerunSettings &other) const;
    bool operator==(const RerunSettings &) const = default;
};

/// A wait of a run, ready to be played again with other random values.
struct Reruns {
    Wait wait;
    std::shared_ptr<const EngineCheckpoint> startCheckpoint;
    RerunSettings settings; ///< at the start
    bool startsBeforeTriggeringAction = false;
    bool areSettingsUnchanged = true;    ///< false if they were changed during the wait
    std::vector<RecordedAction> actions; ///< up to the end of the wait; they keep their times

    /// Returns the time after which a run counts as one that never ends.
    [[nodiscard]] Duration timeLimit(const RerunSettings &newSettings) const;
    /// True if the runs with `settings` differ from the wait itself only in their random values.
    [[nodiscard]] bool areComparableToOriginal() const;

    /// Asked before each event, from any thread. Once it returns true, the results mean nothing.
    using StopPredicate = std::function<bool()>;
    /// Plays run number `run`, from 0, on an engine that stands at `from`. Returns its wait.
    std::optional<Duration> play(Engine &engine, const RerunSettings &newSettings,
                                 std::size_t runNumber, const StopPredicate &isStopped = {}) const;
    /// Plays `count` runs from number `first` on, on all cores.
    [[nodiscard]] Samples play(const RerunSettings &newSettings, std::size_t first,
                               std::size_t count, const StopPredicate &isStopped = {}) const;
};

} // namespace flotilla
