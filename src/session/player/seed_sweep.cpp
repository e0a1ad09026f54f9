#include "session/player/seed_sweep.h"

#include "session/backend/engine_backend.h"
#include "sim/exhaustive/crew.h"
#include "sim/pure_engine.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

struct SeedResult {
    SeedSweep::Outcome outcome = SeedSweep::Outcome::Held;
    Samples measured;
    std::string error;
    std::vector<Unchecked> unchecked;
    bool isSkipped = false;
};

SeedResult playSeed(Script script, std::uint64_t seed)
{
    using enum SeedSweep::Outcome;
    script.setup.seed = seed;
    PureEngine engine(script.setup);
    engine.setGrant(Grant::Step);
    EngineBackend backend(engine);
    Runner runner(std::move(script), backend);
    std::uint64_t events = kAllEvents;
    Result<Done> done = engine.start();
    if (done)
        done = runner.advance(backend, Instant::never(), events);
    const Samples &measured = runner.measured();
    return {done                                    ? Held
            : runner.ending() == Ending::Violated   ? Violated
            : !measured.empty() && !measured.back() ? MeasureNotReached
                                                    : Failed,
            measured, done ? std::string() : done.error().message, engine.unchecked()};
}

} // namespace

SeedSweep::SeedSweep(const Script &script, std::uint64_t first, std::size_t count, unsigned threads,
                     const std::function<void(std::size_t)> &progress,
                     const std::function<bool()> &isStopped)
    : firstSeed(first)
{
    constexpr std::size_t kLargestBatch = 1024;
    for (const Statement &statement : script.statements)
        if (const auto *until = std::get_if<line::RunUntil>(&statement.what);
            until != nullptr && !until->measure.isEmpty())
            measureNames << until->measure;
    measures.assign(static_cast<std::size_t>(measureNames.size()), Samples(count));
    search::Crew crew(threads);
    while (outcomes.size() < count) {
        const std::size_t done = outcomes.size();
        std::vector<SeedResult> batch(std::min({count - done, kLargestBatch, 64 + done / 4}));
        crew.run(batch.size(), [&](std::size_t i) {
            if (isStopped && isStopped())
                batch[i].isSkipped = true;
            else
                batch[i] = playSeed(script, first + done + i);
        });
        for (SeedResult &result : batch) {
            if (result.isSkipped) {
                for (Samples &samples : measures)
                    samples.resize(outcomes.size());
                return;
            }
            for (std::size_t i = 0; i < result.measured.size(); ++i)
                measures[i][outcomes.size()] = result.measured[i];
            outcomes.push_back(result.outcome);
            if (result.outcome != Outcome::Held)
                errors.try_emplace(result.outcome, std::move(result.error));
            if (unchecked.empty())
                unchecked = std::move(result.unchecked);
        }
        if (progress)
            progress(outcomes.size());
    }
}

} // namespace flotilla
