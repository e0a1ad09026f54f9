#pragma once

#include "core/result.h"
#include "sim/endpoint.h"
#include "sim/engine_state.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

class Engine;

/// The endpoints of a run by their ids. They are on the heap, since they would take a quarter of a
/// thread's stack on macOS.
class Endpoints {
public:
    /// Empty if the endpoint is down or does not exist.
    [[nodiscard]] std::optional<Endpoint> &operator[](std::size_t id) { return m_all[id]; }
    /// Returns an estimate of the memory that a copy takes once the run has continued. That includes
    /// the servers' key-value stores and snapshots, but not the entries of their logs.
    [[nodiscard]] std::size_t bytes() const;

private:
    std::vector<std::optional<Endpoint>> m_all = std::vector<std::optional<Endpoint>>(kEndpoints);
};

/// A whole run between two of its steps: what another engine can go on from. Logs and messages are
/// shared with the run that it was taken of.
struct EngineCheckpoint {
    EngineState state;
    Endpoints endpoints;

    [[nodiscard]] std::size_t bytes() const { return state.bytes() + endpoints.bytes(); }
};
using CheckpointPtr = std::shared_ptr<const EngineCheckpoint>;

/// Checkpoints of one run, so that any of its instants can be reached by replaying a little.
///
/// They are taken at even distances; when there are too many, every second one goes and the distance
/// doubles, so that however long the run, the way to an instant stays a small part of it.
class Checkpoints {
public:
    static constexpr std::size_t kMost = 64;
    static constexpr std::size_t kMostBytes = 128 * 1024 * 1024;
    /// Turns between two at the beginning of a run.
    static constexpr std::uint64_t kFirstSpacing = 4096;

    [[nodiscard]] bool isDue(std::uint64_t turns) const
    {
        return m_all.empty() || turns >= m_all.back().checkpoint->state.turns + m_spacing;
    }
    /// Of a place after all that were added.
    void add(CheckpointPtr checkpoint);
    /// The last one up to a place; null: there is none.
    [[nodiscard]] CheckpointPtr nearest(const RunPlace &place) const;
    /// Returns the state at `place`, which it reaches by replaying the run's `recording`.
    [[nodiscard]] Result<EngineCheckpoint> stateAt(const RunPlace &place,
                                                   const Recording &recording) const;
    /// Those up to a place.
    [[nodiscard]] Checkpoints upTo(const RunPlace &place) const;
    [[nodiscard]] std::size_t size() const { return m_all.size(); }
    [[nodiscard]] std::size_t bytes() const;

private:
    struct Kept {
        CheckpointPtr checkpoint;
        /// The checkpoint's size in memory. It is cached, because measuring visits every value.
        std::size_t bytes = 0;
    };

    /// The checkpoints in the order of the run. Thinning them out never drops the first one.
    std::vector<Kept> m_all;
    std::uint64_t m_spacing = kFirstSpacing;
};

/// Lets a run that is an earlier stretch of a recorded one go on to a place in that: does what was
/// done, each action at its place among the events.
Result<Done> replayTo(Engine &engine, const Recording &recording, const RunPlace &place);
/// The same in so many parts. between: called after each with the share that is done; false breaks it
/// off, and is what comes back.
Result<bool> replayInParts(Engine &engine, const Recording &recording, const RunPlace &place,
                           std::int64_t parts, const std::function<bool(double)> &between);

} // namespace flotilla
