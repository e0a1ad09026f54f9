#pragma once

#include "model/distribution.h"
#include "model/durations.h"
#include "model/run_place.h"
#include "model/story/reign.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <vector>

namespace flotilla {

class Engine;
struct EngineCheckpoint;
struct EngineState;

/// The number of reruns behind one histogram.
inline constexpr std::size_t kRerunCount = 1000;
/// Returns how many reruns to play in the next batch, when `done` of kRerunCount are finished. The
/// first batches are small, so that the histogram shows results quickly.
[[nodiscard]] std::size_t nextRerunBatchSize(std::size_t done);

/// Returns how much virtual time a simulation waits for an outcome, such as an elected leader,
/// before it gives up.
[[nodiscard]] Duration waitingLimitFor(const RaftOptions &options);

/// Reseeds `engine` for rerun `runNumber`, counted from 0. `engine` must be in the state `start`.
/// If an act::Timers action has set election timers that are still running in `start`, that action
/// is applied to those timers again.
void reseedForRerun(Engine &engine, const EngineState &start, std::size_t runNumber);

/// Advances `engine` by one step while replaying the recorded actions of another run at their
/// original times. Handles the next event or, if an action is due first, removes that action from
/// `pending` and passes it to `act`. Returns false if the engine fails, or if nothing is left to do
/// up to `end`.
bool replayNextStep(Engine &engine, std::span<const RecordedAction> &pending, Instant end,
                    const std::function<void(const RecordedAction &)> &act);

/// The server options and network settings for the reruns of a Wait.
struct RerunSettings {
    std::vector<RaftOptions> servers;
    LinkTraits links; ///< The delay, loss and so on of links without their own settings.

    /// Returns the `set` and `net` actions that change these settings to `other`. The `set` actions
    /// cover which of Raft's rules are disabled, and the main options that affect the length of a
    /// wait.
    [[nodiscard]] std::vector<Action> actionsToChangeTo(const RerunSettings &other) const;
    bool operator==(const RerunSettings &) const = default;
};

/// Reruns one Wait (for a leader, or for the answer to a client) with other random seeds, to show
/// how much its length depends on chance.
struct Reruns {
    Wait wait;
    std::shared_ptr<const EngineCheckpoint> startCheckpoint;
    RerunSettings settings; ///< The settings at the start of the wait.
    /// True if the checkpoint precedes the action that starts the wait, which is `actions.front()`.
    bool startsBeforeTriggeringAction = false;
    /// False if a `set` action occurred during the original wait.
    bool areSettingsUnchanged = true;
    /// The actions that a rerun repeats at their original times, until the rerun ends. They were
    /// recorded from the checkpoint to the end of the original wait, or to the end of the timeline
    /// if that wait is not over. `set` and `reseed` are left out.
    std::vector<RecordedAction> actions;
    /// The number of `actions` that follow the end of the original wait, at the same time. They are
    /// repeated if the former leader has returned then, because they decide whether it stays.
    std::size_t actionCountAfterWait = 0;
    /// The reign that ended when a wait for a leader began; without a leader if there was none.
    Reign reignBefore = {};

    [[nodiscard]] std::span<const RecordedAction> actionsDuringWait() const
    {
        return std::span(actions).first(actions.size() - actionCountAfterWait);
    }
    /// Returns how long a rerun may wait before it counts as never ending.
    [[nodiscard]] Duration timeLimit(const RerunSettings &newSettings) const;
    /// True if reruns with unchanged `settings` can be compared with the original wait. That is not
    /// so if a `set` action occurred during the wait, or if a `timers` action before the wait has
    /// spread election timers that are still running.
    [[nodiscard]] bool areComparableToOriginal() const;

    /// Polled during the reruns, possibly from several threads at once. If it returns true, the
    /// reruns are cancelled and their results are meaningless.
    using StopPredicate = std::function<bool()>;
    /// Repeats `actions` on `engine`, which must be at `startCheckpoint`, and returns the length of
    /// the wait. Returns nothing if the wait exceeds `limit`, the client gives up, the engine
    /// fails, or `isStopped` cancels the rerun.
    std::optional<Duration> measure(Engine &engine, Duration limit,
                                    const StopPredicate &isStopped = {}) const;
    /// Gives `engine` the `newSettings` and the seed of rerun `runNumber` (counted from 0). Then
    /// calls measure() with timeLimit().
    std::optional<Duration> play(Engine &engine, const RerunSettings &newSettings,
                                 std::size_t runNumber, const StopPredicate &isStopped = {}) const;
    /// Plays `count` reruns, numbered from `first`, in parallel on all cores.
    [[nodiscard]] Samples play(const RerunSettings &newSettings, std::size_t first,
                               std::size_t count, const StopPredicate &isStopped = {}) const;
};

} // namespace flotilla
