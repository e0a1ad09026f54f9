#include "sim/checkpoint.h"

#include "sim/pure_engine.h"

#include "core/invariant.h"
#include "model/text/phrases.h"
#include "sim/engine.h"

#include <algorithm>

namespace flotilla {

std::size_t Endpoints::bytes() const
{
    std::size_t bytes = m_all.size() * sizeof(std::optional<Endpoint>);
    for (const std::optional<Endpoint> &endpoint : m_all)
        if (const Raft *raft = endpoint ? endpoint->raft() : nullptr) {
            const SnapshotPtr &snapshot = raft->log().snapshot();
            bytes += raft->stateMachine().values.bytes() + (snapshot ? snapshot->data.bytes() : 0);
        }
    return bytes;
}

void Checkpoints::add(CheckpointPtr checkpoint)
{
    FLOTILLA_INVARIANT(m_all.empty()
                           || m_all.back().checkpoint->state.place() <= checkpoint->state.place(),
                       "checkpoints are taken as the run goes on");
    const std::size_t size = checkpoint->bytes();
    m_all.push_back({std::move(checkpoint), size});
    while (m_all.size() > 2 && (m_all.size() > kMost || bytes() > kMostBytes)) {
        for (std::size_t i = 1; 2 * i < m_all.size(); ++i)
            m_all[i] = std::move(m_all[2 * i]);
        m_all.resize((m_all.size() + 1) / 2);
        m_spacing *= 2;
    }
}

CheckpointPtr Checkpoints::nearest(const RunPlace &place) const
{
    const auto placeOfOne = [](const Kept &one) { return one.checkpoint->state.place(); };
    const auto after = std::ranges::upper_bound(m_all, place, {}, placeOfOne);
    return after == m_all.begin() ? nullptr : (after - 1)->checkpoint;
}

Result<EngineCheckpoint> Checkpoints::stateAt(const RunPlace &place,
                                              const Recording &recording) const
{
    const CheckpointPtr from = nearest(place);
    if (!from)
        return Error{"this run has no reference simulation, so it cannot have branches"};
    PureEngine there(*from);
    auto done = there.start();
    if (done)
        done = replayTo(there, recording, place);
    if (!done)
        return done.error();
    return there.checkpoint();
}

Checkpoints Checkpoints::upTo(const RunPlace &place) const
{
    Checkpoints some = *this;
    std::erase_if(some.m_all,
                  [&](const Kept &one) { return place < one.checkpoint->state.place(); });
    return some;
}

std::size_t Checkpoints::bytes() const
{
    std::size_t bytes = 0;
    for (const Kept &one : m_all)
        bytes += one.bytes;
    return bytes;
}

namespace {

Result<Done> runTo(Engine &engine, Instant at, std::uint64_t turnsFirst)
{
    // The events that a resumed server has missed are due earlier, and count as those of this time.
    if (auto done = engine.now() < at ? engine.run(at) : Done{}; !done)
        return done;
    while (engine.turnsAtThisInstant() < turnsFirst) {
        const auto stepped = engine.step(at + Duration{1});
        if (!stepped)
            return stepped.error();
        if (!*stepped)
            return Error{phrase("Engine", "this run cannot be replayed: it was recorded by another "
                                          "version of Flotilla; open it with that version")};
    }
    return Done{};
}

} // namespace

Result<Done> replayTo(Engine &engine, const Recording &recording, const RunPlace &place)
{
    FLOTILLA_INVARIANT(place.actions <= recording.size(),
                       "a place that the recorded run has reached");
    for (std::size_t i = engine.recording().size(); i < place.actions; ++i) {
        const RecordedAction &next = recording[i];
        if (auto done = runTo(engine, next.at, next.turnsFirst); !done)
            return done;
        // What it answered then it answers now; only a broken world keeps it from being recorded.
        if (auto done = engine.act(next.action); !done && engine.recording().size() <= i)
            return done.error();
    }
    return runTo(engine, place.at, place.turnsFirst);
}

Result<bool> replayInParts(Engine &engine, const Recording &recording, const RunPlace &place,
                           std::int64_t parts, const std::function<bool(double)> &between)
{
    const Duration part{std::max<std::int64_t>(1000, place.at.micros / parts)};
    std::size_t actions = 0;
    for (Instant at = Instant{} + part; at < place.at; at = at + part) {
        while (actions < place.actions && recording[actions].at < at)
            ++actions;
        if (auto played = replayTo(engine, recording, {actions, at, 0}); !played)
            return played.error();
        if (!between(static_cast<double>(at.micros) / static_cast<double>(place.at.micros)))
            return false;
    }
    if (auto played = replayTo(engine, recording, place); !played)
        return played.error();
    return true;
}

} // namespace flotilla
