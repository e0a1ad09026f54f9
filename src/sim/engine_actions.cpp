#include "core/invariant.h"
#include "model/story/chronicler.h"
#include "model/text/phrases.h"
#include "model/timeline_recorder.h"
#include "sim/engine.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Most actions return nothing.
Result<ActionResult> asActionResult(const Result<Done> &done)
{
    return done ? Result<ActionResult>(ActionResult{}) : done.error();
}

Result<ActionResult> asActionResult(Result<ActionResult> result)
{
    return result;
}

/// What was meant for another run than this one.
Error notHere(NodeId id)
{
    if (id.isClient())
        return Error{phrase("Engine", "this run has no client number %1; add one first")
                         .arg(std::to_string(id.clientPlace() + 1))};
    return Error{phrase("Engine", "this run has no server number %1; choose an existing server")
                     .arg(std::to_string(id.value + 1))};
}

} // namespace

Result<ActionResult> Engine::act(const Action &action, Author author)
{
    if (auto ready = getReady(); !ready)
        return ready.error();
    if (auto error = whyNot(action))
        return *error;
    if (m_chronicler)
        m_chronicler->setAuthor(author);
    m_action = action;
    m_isTold = false;
    m_saveHasFailed = false;
    auto result =
        std::visit([this](const auto &verb) { return asActionResult(apply(verb)); }, action);
    if (!m_isTold) {
        // A broken world kept all of it from happening: it leaves no trace, like one that is
        // refused.
        std::optional<Error> kept = m_saveHasFailed ? whyNot(action) : std::nullopt;
        if (!result && result.error().fault == Fault::Environment)
            kept = result.error();
        if (kept) {
            m_isTold = true;
            return *kept;
        }
        tellAction();
    }
    m_run.turnsHere = 0;
    keepAction();
    acted(m_action);
    if (auto written = flushLedger(); !written)
        return written.error();
    return result;
}

void Engine::tellAction()
{
    if (std::exchange(m_isTold, true))
        return;
    tell({}, nullptr, eventOf(m_action, m_run.names));
    m_run.recording.push({m_run.now, m_run.turnsHere, m_action});
}

std::optional<Error> Engine::mustBeUp(NodeId server, const char *verb) const
{
    if (m_run.servers[server.value].up)
        return std::nullopt;
    return Error{phrase("Engine", "%1 %2: %2 is down; restart it first")
                     .arg(std::string(verb), m_run.names.of(server))};
}

std::optional<Error> Engine::mustBeAwake(NodeId server, const char *verb) const
{
    if (auto error = mustBeRunning(server, verb))
        return error;
    if (!m_run.servers[server.value].isBlocked())
        return std::nullopt;
    return Error{phrase("Engine", "%1 %2: %2 is blocked by its disk; let time run until its save "
                                  "has ended")
                     .arg(std::string(verb), m_run.names.of(server))};
}

std::optional<Error> Engine::mustBeRunning(NodeId server, const char *verb) const
{
    if (auto error = mustBeUp(server, verb))
        return error;
    if (!m_run.servers[server.value].paused)
        return std::nullopt;
    return Error{phrase("Engine", "%1 %2: %2 is paused; resume it first")
                     .arg(std::string(verb), m_run.names.of(server))};
}

std::optional<Error> Engine::whyNotProposed(NodeId id) const
{
    if (auto error = mustBeAwake(id, "propose"))
        return error;
    const ServerView &server = m_run.servers[id.value];
    if (server.status.role != Role::Leader)
        return Error{phrase("Engine", "propose %1: it is not the leader (%2 in term %3); "
                                      "propose to the leader, or use submit")
                         .arg(server.name, std::string(roleName(server.status.role)),
                              std::to_string(server.status.currentTerm.value))};
    if (m_run.now + server.clockOffset < m_run.plans[id.value].handsOverUntil)
        return Error{phrase("Engine", "propose %1: it is handing its leadership over and takes no "
                                      "new commands; wait for the next leader")
                         .arg(server.name)};
    return std::nullopt;
}

std::optional<Error> Engine::whyNot(const Action &action) const
{
    using Why = std::optional<Error>;
    const auto tooLong = [](const std::string &text) -> Why {
        if (text.size() <= kMaxCommandBytes)
            return std::nullopt;
        return Error{phrase("Engine", "the command has %1 bytes; at most %2 are allowed")
                         .arg(std::to_string(text.size()), std::to_string(kMaxCommandBytes))};
    };
    const auto taken = [this](const std::string &name, std::size_t count, std::size_t most) -> Why {
        if (m_run.names.find(name))
            return Error{phrase("Engine", "%1 already exists; choose another name").arg(name)};
        if (count >= most)
            return Error{phrase("Engine", "%1 cannot be added; a run has at most %2")
                             .arg(name, std::to_string(most))};
        return std::nullopt;
    };
    for (const NodeId id : namedIn(action))
        if (m_run.names.of(id).empty())
            return notHere(id);
    return std::visit(
        Overload{
            [&](const act::Set &a) -> Why {
                if (a.change.clientTimeout && !a.servers.empty())
                    return Error{phrase("Engine", "clientTimeout applies to all clients; remove "
                                                  "the servers before it")};
                for (const NodeId id : a.servers.empty() ? m_run.names.serverIds() : a.servers) {
                    RaftOptions options = m_run.options[id.value];
                    a.change.applyTo(options);
                    if (!options.leaseIsSafe())
                        return Error{phrase("Engine",
                                            "read=lease needs checkQuorum=on: set both, or "
                                            "write read=index")};
                }
                return std::nullopt;
            },
            [&](const act::CreateServer &a) {
                return taken(a.name, servers().size(), kMaxServers);
            },
            [&](const act::AddClient &a) { return taken(a.name, clients().size(), kMaxClients); },
            [&](const act::Timeout &a) -> Why { return mustBeAwake(a.server, "timeout"); },
            [&](const act::Heartbeat &a) -> Why { return mustBeAwake(a.server, "heartbeat"); },
            [&](const act::Inject &a) -> Why { return whyNotInjected(a.message); },
            [&](const act::Crash &a) -> Why { return mustBeUp(a.server, "crash"); },
            [&](const act::Restart &a) -> Why {
                for (const NodeId id : a.servers)
                    if (auto error = whyNotRestarted(id))
                        return error;
                return std::nullopt;
            },
            [&](const act::Rebuild &a) -> Why { return whyNotRebuilt(a.server); },
            [](const act::Wipe &) -> Why {
                return Error{phrase("Engine", "wipe applies to etcd members only; add the line "
                                              "\"engine etcd\", or write \"damage SERVER wipe\"")
                                 .arg()};
            },
            [&](const act::Damage &a) -> Why { return whyNotDamaged(a); },
            [&](const act::Pause &a) -> Why { return mustBeUp(a.server, "pause"); },
            [&](const act::Resume &a) -> Why { return mustBeUp(a.server, "resume"); },
            [&](const act::Persist &a) -> Why { return mustBeRunning(a.server, "persist"); },
            [&](const act::Propose &a) -> Why {
                const Why error = whyNotProposed(a.server);
                return error ? error : tooLong(a.text);
            },
            [&](const act::Transfer &a) -> Why {
                if (auto error = mustBeAwake(a.from, "transfer"))
                    return error;
                if (m_run.servers[a.from.value].status.role != Role::Leader)
                    return Error{phrase("Engine", "transfer %1 %2: %1 is not a leader; name the "
                                                  "leader first")
                                     .arg(m_run.names.of(a.from), m_run.names.of(a.to))};
                if (a.from == a.to || !m_run.servers[a.to.value].voter)
                    return Error{phrase("Engine",
                                        "transfer %1 %2: %2 cannot take over; name another "
                                        "server that votes")
                                     .arg(m_run.names.of(a.from), m_run.names.of(a.to))};
                return std::nullopt;
            },
            [&](const act::Compact &a) -> Why { return mustBeAwake(a.server, "compact"); },
            [&](const act::Reconfig &a) -> Why { return whyNotChanged(a); },
            [&](const act::Learner &a) -> Why { return whyNotChanged(a); },
            [&](const act::Submit &a) -> Why {
                if (isOutside(a.client))
                    return Error{phrase("Engine", "%1 is an external client, which sends its own "
                                                  "commands; choose or add another client")
                                     .arg(m_run.names.of(a.client))};
                return tooLong(a.text);
            },
            [](const auto &) -> Why { return std::nullopt; },
        },
        action);
}

Result<Done> Engine::input(NodeId endpoint, EndpointInput what)
{
    return carryOutAlone(endpoint, TakeInput{std::move(what)});
}

Result<Done> Engine::carryOutAlone(NodeId endpoint, Work work, std::optional<Schedule::Due> frame)
{
    m_orders.clear();
    m_frames.clear();
    order(endpoint, std::move(work));
    if (frame)
        m_frames.push_back(*frame);
    return carryOut(false);
}

/// Timers that have come due fire one by one, within an action.
Result<Done> Engine::fireTimers(NodeId endpoint)
{
    while (m_run.schedule.timer(endpoint) <= m_run.now && !m_run.schedule.isPaused(endpoint)
           && (endpoint.isClient() || m_run.servers[endpoint.value].up)) {
        const EventKey key{
            m_run.schedule.timer(endpoint), endpoint, EventKind::Timer, NodeId{}, 0, 0};
        if (auto done = carryOutAlone(endpoint, TakeTimer{key}); !done)
            return done;
    }
    return Done{};
}

// Set-up

Result<Done> Engine::apply(const act::Set &set)
{
    if (const auto checks = set.change.invariants;
        checks && std::exchange(m_run.setup.invariants, *checks) != *checks) {
        if (*checks)
            resumeChecks();
        else
            m_run.gaps.add({Unchecked::Cause::ChecksOff});
    }
    if (set.servers.empty())
        set.change.applyTo(m_run.setup.options);
    for (const NodeId id : set.servers.empty() ? m_run.names.serverIds() : set.servers) {
        RaftOptions &options = m_run.options[id.value];
        const bool differed = options.diskMayDiffer();
        set.change.applyTo(options);
        ServerView &server = m_run.servers[id.value];
        if (!differed && options.diskMayDiffer() && server.up && !server.disk)
            m_run.onDisk[id.value] = {server.status.currentTerm, server.status.votedFor,
                                      server.log};
        if (auto done = server.up ? input(id, Configure{options}) : Done{}; !done)
            return done;
    }
    if (const auto timeout = set.change.clientTimeout)
        for (const ClientView &client : m_run.clients)
            if (!clientOptionsOf(client.id).keepsTimeout)
                if (auto done = input(client.id, SetClientTimeout{*timeout}); !done)
                    return done;
    return Done{};
}

Result<Done> Engine::apply(const act::CreateServer &create)
{
    const NodeId id = Names::serverId(m_run.servers.size());
    m_run.names.servers.push_back(create.name);
    ServerView view;
    view.id = id;
    view.name = create.name;
    view.voter = false;
    view.members = {m_run.setup.voters};
    m_run.servers.push_back(std::move(view));
    m_run.options.push_back(m_run.setup.options);
    m_run.onDisk.emplace_back();
    m_run.setup.servers.push_back({create.name, m_run.setup.options, {}, {}});
    if (auto up = raise(serverStart(id, {}, true)); !up) {
        m_run.names.servers.pop_back();
        m_run.servers.pop_back();
        m_run.options.pop_back();
        m_run.onDisk.pop_back();
        m_run.setup.servers.pop_back();
        return up;
    }
    if (create.connect) {
        for (const NodeId other : m_run.names.serverIds()) {
            const bool up = std::ranges::count(*create.connect, other) > 0;
            changeLinks().setUp(id, other, up);
            changeLinks().setUp(other, id, up);
        }
    }
    tell(id, &m_run.servers[id.value].status, what::Create{});
    watchSafety(id, m_run.servers[id.value].log.firstIndex());
    if (m_run.diskOptions != DiskOptions{})
        if (auto done = setDiskOptions(id, DiskOptionsChange::to(m_run.diskOptions)); !done)
            return done;
    for (const ClientView &client : m_run.clients)
        if (auto done = input(client.id, LearnServer{id}); !done)
            return done;
    return Done{};
}

Result<Done> Engine::apply(const act::AddClient &add)
{
    const NodeId id = Names::clientId(m_run.clients.size());
    m_run.names.clients.push_back(add.name);
    ClientView view;
    view.id = id;
    view.name = add.name;
    view.status.server = add.at.value_or(Names::serverId(0));
    m_run.clients.push_back(std::move(view));
    m_run.isOutside.set(m_run.clients.size() - 1, add.outside);
    m_run.clientOptions[m_run.clients.size() - 1] = add.options;
    if (auto up = raise(clientStart(id)); !up) {
        m_run.names.clients.pop_back();
        m_run.clients.pop_back();
        return up;
    }
    // Only for these clients, so that the runs of all others stay as they are.
    if (add.options.asksEveryServer())
        for (const ServerView &server : m_run.servers)
            if (auto done = server.up ? input(server.id, KeepRounds{id}) : Done{}; !done)
                return done;
    return Done{};
}

// Time

Result<Done> Engine::apply(const act::Advance &advance)
{
    if (!advance.servers.empty()) {
        for (const NodeId id : advance.servers) {
            ServerView &server = m_run.servers[id.value];
            server.clockOffset = server.clockOffset + advance.by;
            if (!server.up)
                continue;
            if (auto done = input(id, ShiftClock{advance.by}); !done)
                return done;
            if (auto done = fireTimers(id); !done)
                return done;
        }
        return Done{};
    }
    const Instant begin = m_run.now;
    const Instant end = m_run.now + advance.by;
    while (const auto due = m_run.schedule.nextTimer(end)) {
        moveTo(std::max(m_run.now, due->key.instant));
        if (auto done = carryOutAlone(due->key.endpoint, TakeTimer{due->key}); !done)
            return done;
    }
    moveTo(end);
    m_run.schedule.postpone(begin, end, advance.by);
    return Done{};
}

/// Aligned, all fire with the first of them; spread, one after the other by at least a heartbeat.
Result<Done> Engine::apply(const act::Timers &timers)
{
    std::vector<NodeId> meant;
    for (const NodeId id : timers.servers.empty() ? m_run.names.serverIds() : timers.servers)
        if (server(id).up && server(id).voter && !server(id).leads())
            meant.push_back(id);
    if (meant.empty())
        return Done{};
    Instant due = Instant::never();
    for (const NodeId id : meant)
        due = std::min(due, m_run.servers[id.value].timer.due);
    const RaftOptions &options = m_run.options[meant.front().value];
    const Duration range = options.electionTimeoutMax - options.electionTimeoutMin;
    const auto steps = static_cast<std::int64_t>(std::max<std::size_t>(meant.size() - 1, 1));
    const Duration gap = std::max(Duration{range.micros / steps}, options.heartbeat);
    for (std::size_t i = 0; i < meant.size(); ++i) {
        const Instant spread =
            m_run.now + options.electionTimeoutMin + gap * static_cast<std::int64_t>(i);
        if (auto done = input(meant[i], SetElectionTimer{timers.align ? due : spread}); !done)
            return done;
    }
    return Done{};
}

Result<Done> Engine::apply(const act::Reseed &reseed)
{
    m_run.schedule.reseed(reseed.seed);
    for (const ServerView &server : m_run.servers)
        if (auto done = server.up ? input(server.id, UseSeed{reseed.seed}) : Done{}; !done)
            return done;
    return Done{};
}

// Servers

PersistentState Engine::diskOf(NodeId id) const
{
    const ServerView &server = m_run.servers[id.value];
    if (!server.up || server.disk || m_run.options[id.value].diskMayDiffer())
        return m_run.onDisk[id.value];
    return {server.status.currentTerm, server.status.votedFor, server.log};
}

/// A server that is down is shown with what it has saved.
void Engine::showSavedState(NodeId id)
{
    ServerView &server = m_run.servers[id.value];
    const PersistentState &disk = m_run.onDisk[id.value];
    server.log = disk.log;
    server.status = {};
    server.status.currentTerm = disk.currentTerm;
    server.status.votedFor = disk.votedFor;
    server.status.mirror(disk.log);
    noteMembers(server);
}

/// What a crash means to the run: the server forgets what isn't on its disk, and what is on its way
/// to it is lost.
void Engine::afterCrash(NodeId id)
{
    ServerView &server = m_run.servers[id.value];
    m_run.onDisk[id.value] = diskOf(id);
    server.up = false;
    server.paused = false;
    server.downSince = m_run.now;
    server.leader.reset();
    server.timer = server.lease = {};
    server.changesMembers = false;
    m_run.plans[id.value] = {{}, {}, m_run.plans[id.value].noVoteBefore};
    showSavedState(id);
    m_run.schedule.setPaused(id, false);
    m_run.schedule.setTimer(id, Instant::never());
    tell(id, &server.status, what::Crash{});
    if (server.disk) {
        VirtualDisk disk = virtualDisk(id);
        disk.crash();
        changeDisk(id, disk);
    }
    for (const Schedule::Handle handle : m_run.schedule.inFlight())
        if (const Flight &flight = m_run.schedule.flight(handle);
            flight.message->to == id && !flight.doomed)
            lose(handle, DropReason::Crash);
    m_discards[id.value].clear(); // its inbox is gone
    watchSafety(id, std::nullopt);
}

Result<Done> Engine::apply(const act::Crash &crash)
{
    if (auto down = takeDown(crash.server); !down)
        return down;
    afterCrash(crash.server);
    return Done{};
}

Result<Done> Engine::apply(const act::Restart &restart)
{
    std::vector<NodeId> raised;
    std::optional<Error> failure;
    for (const NodeId id : restart.servers.empty() ? m_run.names.serverIds() : restart.servers) {
        const ServerView &server = m_run.servers[id.value];
        if (whyNotRestarted(id)) {
            if (server.isDamaged())
                tell(id, &server.status, what::RestartRefused{{server.disk}, {}});
            continue;
        }
        auto up = server.isDamaged() || m_run.isLost.test(id.value) ? salvageFile(id) : Done{};
        if (up)
            up = raise(serverStart(id, {}, false));
        if (!up)
            failure = up.error(); // it stays down, the others come up
        else
            raised.push_back(id);
    }
    if (failure && raised.empty())
        return *failure;
    if (failure)
        m_action = act::Restart{raised};
    for (const NodeId id : raised) {
        tell(id, &m_run.servers[id.value].status, what::Restart{});
        watchSafety(id, std::nullopt);
    }
    return failure ? Result<Done>(*failure) : Done{};
}

Result<Done> Engine::setPaused(NodeId id, bool paused)
{
    ServerView &server = m_run.servers[id.value];
    if (std::exchange(server.paused, paused) != paused) {
        m_run.schedule.setPaused(id, paused);
        tell(id, &server.status, paused ? EventBody(what::Pause{}) : what::Resume{});
    }
    return Done{};
}

Result<Done> Engine::apply(const act::Persist &persist)
{
    const bool isExplicit = m_run.options[persist.server.value].persist == Persist::Explicit;
    const DiskRef &disk = m_run.servers[persist.server.value].disk;
    if (!isExplicit && !(disk && disk->save))
        return Done{}; // all is saved already; the trace tells nothing
    return input(persist.server, Saved{isExplicit});
}

// Commands

Result<ActionResult> Engine::apply(const act::Propose &propose)
{
    const Index at = m_run.servers[propose.server.value].log.lastIndex().next();
    const Term term = m_run.servers[propose.server.value].status.currentTerm;
    if (auto done = input(propose.server, Propose{makeCommand(propose.text)}); !done)
        return done.error();
    return ActionResult{at, term};
}

Result<Done> Engine::apply(const act::Transfer &transfer)
{
    return input(transfer.from, TransferTo{transfer.to});
}

Result<Done> Engine::apply(const act::Submit &submit)
{
    auto done = input(submit.client, Submit{submit.text, submit.at});
    if (done && m_recorder)
        m_recorder->submitted(submit.client, submit.text, now());
    return done;
}

} // namespace flotilla
