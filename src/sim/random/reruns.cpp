#include "sim/random/reruns.h"

#include "sim/exhaustive/crew.h"
#include "sim/pure_engine.h"
#include "sim/random/wait_meter.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Assigns `to` to `place` if `to` differs from `from`.
template <typename Place, typename Value>
void setIfChanged(Place &place, const Value &from, const Value &to)
{
    if (from != to)
        place = to;
}

/// Returns a change that sets some options from their values in `from` to those in `to`. It covers
/// which of Raft's rules are disabled, and the main options that affect how long an election or a
/// command takes.
OptionsChange timingOptionsDiff(const RaftOptions &from, const RaftOptions &to)
{
    OptionsChange change;
    setIfChanged(change.electionTimeout,
                 std::pair(from.electionTimeoutMin, from.electionTimeoutMax),
                 std::pair(to.electionTimeoutMin, to.electionTimeoutMax));
    setIfChanged(change.heartbeat, from.heartbeat, to.heartbeat);
    setIfChanged(change.noop, from.noop, to.noop);
    setIfChanged(change.replicate, from.replicate, to.replicate);
    setIfChanged(change.maxEntries, from.maxEntries, to.maxEntries);
    setIfChanged(change.preVote, from.preVote, to.preVote);
    setIfChanged(change.checkQuorum, from.checkQuorum, to.checkQuorum);
    setIfChanged(change.pipeline, from.pipeline, to.pipeline);
    setIfChanged(change.inflight, from.inflight, to.inflight);
    setIfChanged(change.read, from.read, to.read);
    to.broken.forEach([&](Rule rule) { change.rulesOff.insert(rule); });
    from.broken.forEach([&](Rule rule) {
        to.broken.contains(rule) ? change.rulesOff.erase(rule) : change.rulesOn.insert(rule);
    });
    return change;
}

/// Returns the recorded `timers` actions whose effect lasts: an election timer that the action has
/// set is still running. Each returned action lists only the servers with such a timer.
std::vector<RecordedAction> activeTimerActions(const EngineState &state)
{
    std::vector<const ServerView *> waiting;
    for (const ServerView &server : state.servers)
        if (server.up && !server.leads() && !server.timer.due.isNever())
            waiting.push_back(&server);
    std::vector<RecordedAction> found;
    for (std::size_t i = state.recording.size(); i-- > 0 && !waiting.empty();) {
        const RecordedAction &done = state.recording[i];
        std::erase_if(waiting,
                      [&](const ServerView *server) { return server->timer.set > done.at; });
        const auto *timers = std::get_if<act::Timers>(&done.action);
        if (timers == nullptr)
            continue;
        act::Timers kept = *timers;
        if (kept.servers.empty())
            kept.servers = state.names.serverIds();
        std::erase_if(kept.servers, [&](NodeId id) {
            const ServerView &server = state.servers[id.value];
            return server.timer.set != done.at || !std::ranges::contains(waiting, &server);
        });
        if (!kept.servers.empty())
            found.insert(found.begin(), {done.at, 0, kept});
    }
    return found;
}

/// Handles the events that preceded `done` at its own time, as far as `engine` has such events.
void handleEventsBefore(const RecordedAction &done, Engine &engine)
{
    while (engine.now() == done.at && engine.turnsAtThisInstant() < done.turnsFirst)
        if (const auto stepped = engine.step(done.at + Duration{1}); !stepped || !*stepped)
            return;
}

} // namespace

std::size_t nextRerunBatchSize(std::size_t done)
{
    constexpr std::size_t kFirstBatch = 2;
    constexpr std::size_t kLargestBatch = 125;
    return std::min(std::clamp(done, kFirstBatch, kLargestBatch), kRerunCount - done);
}

Duration waitingLimitFor(const RaftOptions &options)
{
    return std::max(Duration::seconds(10), options.electionTimeoutMax * 10);
}

void reseedForRerun(Engine &engine, const EngineState &start, std::size_t runNumber)
{
    // A rerun's seed is its number plus 1. If that is the original run's seed, the rerun would only
    // repeat that run, so an offset is added.
    constexpr std::uint64_t kSpareSeedOffset = 1'000'000;
    const std::uint64_t seed = runNumber + 1;
    (void)engine.act(act::Reseed{seed == engine.currentSeed() ? kSpareSeedOffset + seed : seed});
    for (const RecordedAction &timers : activeTimerActions(start))
        (void)engine.act(timers.action);
}

bool replayNextStep(Engine &engine, std::span<const RecordedAction> &pending, Instant end,
                    const std::function<void(const RecordedAction &)> &act)
{
    const bool hasAction = !pending.empty() && pending.front().at <= end;
    if (const Instant until = hasAction ? pending.front().at : end; engine.now() < until) {
        if (const auto stepped = engine.step(until); stepped && *stepped)
            return true;
        if (!engine.run(until))
            return false;
    }
    if (hasAction)
        act(std::exchange(pending, pending.subspan(1)).front());
    return hasAction;
}

std::vector<Action> RerunSettings::actionsToChangeTo(const RerunSettings &other) const
{
    const auto isUniform = [](const std::vector<RaftOptions> &all) {
        return std::ranges::count(all, all.front()) == std::ssize(all);
    };
    const bool isSameForAll = isUniform(servers) && isUniform(other.servers);
    std::vector<Action> changes;
    for (std::size_t i = 0; i < (isSameForAll ? 1 : std::min(servers.size(), other.servers.size()));
         ++i) {
        act::Set set{std::vector(isSameForAll ? 0 : 1, Names::serverId(i)),
                     timingOptionsDiff(servers[i], other.servers[i])};
        RaftOptions changed = servers[i];
        set.change.applyTo(changed);
        if (changed != servers[i])
            changes.emplace_back(std::move(set));
    }
    act::Set clients;
    setIfChanged(clients.change.clientTimeout, servers.front().clientTimeout,
                 other.servers.front().clientTimeout);
    if (clients.change.clientTimeout)
        changes.emplace_back(clients);
    act::Net net;
    setIfChanged(net.change.delay, std::pair(links.delayMin, links.delayMax),
                 std::pair(other.links.delayMin, other.links.delayMax));
    setIfChanged(net.change.loss, links.loss, other.links.loss);
    setIfChanged(net.change.dup, links.dup, other.links.dup);
    setIfChanged(net.change.reorder, links.reorder, other.links.reorder);
    setIfChanged(net.change.longReorder, links.longReorder, other.links.longReorder);
    if (net.change != TraitsChange{})
        changes.emplace_back(net);
    return changes;
}

Duration Reruns::timeLimit(const RerunSettings &newSettings) const
{
    return std::max(waitingLimitFor(newSettings.servers.front()),
                    wait.end ? wait.length * 2 : Duration{});
}

bool Reruns::areComparableToOriginal() const
{
    // A rerun repeats earlier `timers` actions at the start of the wait. An action that spreads the
    // election timers counts from the current time. So if it originally ran before the wait, the
    // timers expire later in the rerun than they did in the original run.
    return areSettingsUnchanged
           && std::ranges::all_of(
               activeTimerActions(startCheckpoint->state), [this](const RecordedAction &done) {
                   return std::get<act::Timers>(done.action).align || done.at == wait.from;
               });
}

std::optional<Duration> Reruns::measure(Engine &engine, Duration limit,
                                        const StopPredicate &isStopped) const
{
    // The results of act() are ignored. A rerun can differ from the original run, so the engine may
    // refuse a recorded action; the rerun then goes on without it.
    if (startsBeforeTriggeringAction)
        (void)engine.act(actions.front().action);
    auto pending = std::span(actions).subspan(startsBeforeTriggeringAction ? 1 : 0);
    const std::function act = [&](const RecordedAction &done) {
        handleEventsBefore(done, engine);
        (void)engine.act(done.action);
    };
    const WaitMeter meter(engine, wait, reignBefore);
    // The instant in which the wait seems to end is played completely; see WaitMeter::end().
    const auto until = [&] { return meter.end() ? *meter.end() + Duration{1} : wait.from + limit; };
    while (replayNextStep(engine, pending, until(), act))
        if (isStopped && isStopped())
            return std::nullopt;
    const std::optional<Instant> end = meter.end();
    return end && !meter.hasClientGivenUp() ? std::optional(*end - wait.from) : std::nullopt;
}

std::optional<Duration> Reruns::play(Engine &engine, const RerunSettings &newSettings,
                                     std::size_t runNumber, const StopPredicate &isStopped) const
{
    for (const Action &change : settings.actionsToChangeTo(newSettings))
        (void)engine.act(change);
    reseedForRerun(engine, startCheckpoint->state, runNumber);
    return measure(engine, timeLimit(newSettings), isStopped);
}

Samples Reruns::play(const RerunSettings &newSettings, std::size_t first, std::size_t count,
                     const StopPredicate &isStopped) const
{
    Samples samples(count);
    search::Crew(0).run(count, [&](std::size_t i) {
        if (isStopped && isStopped())
            return;
        PureEngine engine(*startCheckpoint);
        if (engine.start())
            samples[i] = play(engine, newSettings, first + i, isStopped);
    });
    return samples;
}

} // namespace flotilla
