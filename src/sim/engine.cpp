#include "sim/engine.h"

#include "core/invariant.h"
#include "model/story/chronicler.h"
#include "model/timeline_recorder.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace flotilla {

namespace {

/// A window ends after so long even where nothing that is sent could arrive in it: its turns are
/// all held until they are recorded.
constexpr Duration kLongestWindow = Duration::seconds(1);

/// The moment after which a run stands, by its time and the trace's last event.
std::uint64_t momentAt(const Timeline &timeline, Instant now, std::uint64_t seq)
{
    std::uint64_t moment = timeline.lastUpTo(now);
    while (moment > timeline.first() && timeline.moment(moment).seq > seq)
        --moment;
    return moment;
}

/// An endpoint's turns of one instant stay in their order: a timer that a message has made due has
/// the smaller key, but follows that message.
void sortByKey(Turns &turns)
{
    std::ranges::stable_sort(
        turns, {}, [](const Turn &turn) { return std::pair(turn.key.instant, turn.key.endpoint); });
}

} // namespace

Engine::Engine(RunSetup setup) : m_run(std::move(setup)) {}

Engine::Engine(EngineState state) : m_run(std::move(state)), m_isRestored(true) {}

Engine::~Engine() = default;

void Engine::keepTimeline(Timeline before)
{
    m_before = std::move(before);
    m_recorder = std::make_unique<TimelineRecorder>(m_run.setup.voters);
    m_recorder->keepLedger();
}

Timeline Engine::timeline() const
{
    return m_chronicler ? m_recorder->timeline(m_run.now, m_chronicler->story()) : Timeline();
}

RunFacts Engine::runFacts() const
{
    return {m_run.now,     m_run.seq,   m_run.lastId,  m_run.names, m_run.servers,
            m_run.clients, m_run.links, m_run.options, inFlight()};
}

Result<Done> Engine::start()
{
    if (m_isRestored)
        return startAgain();
    for (const NodeId id : m_run.names.serverIds())
        if (!m_run.isLost.test(id.value))
            if (auto up = raise(serverStart(id, m_run.setup.servers[id.value].preset, true)); !up)
                return up;
    for (const ClientView &client : m_run.clients)
        if (auto up = raise(clientStart(client.id)); !up)
            return up;
    m_run.linearizability.begin(m_run.servers);
    tellHeader();
    for (const NodeId id : m_run.names.serverIds()) {
        if (m_run.isLost.test(id.value))
            tell(id, &m_run.servers[id.value].status, what::Crash{});
        watchSafety(id, m_run.servers[id.value].log.firstIndex());
    }
    if (m_recorder)
        m_recorder->begin(runFacts(), m_run.setup.ledger);
    beginStory({});
    return started();
}

Result<Done> Engine::startAgain()
{
    if (auto up = bringBack(); !up)
        return up;
    tellHeader();
    const Timeline before = std::exchange(m_before, {});
    if (m_recorder && !before.isEmpty()) {
        m_recorder->goOn(before, momentAt(before, m_run.now, m_run.seq), runFacts());
    } else if (m_recorder) {
        for (const ClientView &client : m_run.clients)
            m_recorder->opened(client.id, m_run.openCommands[client.id.clientPlace()]);
        m_recorder->begin(runFacts(), m_run.ledger.rows());
    }
    beginStory(before);
    return started();
}

void Engine::beginStory(const Timeline &before)
{
    if (!m_recorder)
        return;
    const auto lastSaved = [this](NodeId id) { return lastSavedBy(id); };
    const auto messages = [this] { return inFlight(); };
    const Chronicler::Scene scene{m_run.names,   m_run.servers,      m_run.clients, m_run.links,
                                  m_run.options, m_run.setup.voters, lastSaved,     messages};
    if (!before.isEmpty()) {
        m_chronicler = std::make_unique<Chronicler>(scene, before, m_recorder->moment() - 1);
        return;
    }
    Index committed;
    for (const LedgerRow &row : m_run.ledger.rows())
        committed = std::max(committed, row.index);
    m_chronicler = std::make_unique<Chronicler>(scene, m_run.now, committed);
}

Index Engine::lastSavedBy(NodeId id) const
{
    const Log &log = server(id).log;
    return sharedUpTo(diskOf(id).log, log, log.lastIndex());
}

void Engine::tellHeader()
{
    TraceHeader header;
    header.names = m_run.names;
    header.voters = m_run.setup.voters;
    header.options = m_run.setup.options;
    header.seed = m_run.setup.seed;
    for (const ServerView &server : m_run.servers) {
        header.servers.push_back({server.id, server.status, server.log});
        if (const RuleSet own = optionsOf(server.id).broken; own != header.options.broken)
            header.servers.back().rulesOff = own;
    }
    for (TraceSink *sink : m_sinks)
        sink->begin(header);
}

EndpointStart Engine::serverStart(NodeId id, Preset preset, bool first) const
{
    preset.noVoteBefore = m_run.plans[id.value].noVoteBefore;
    for (std::size_t i = 0; i < m_run.clients.size(); ++i)
        preset.keepsRounds[i] = m_run.clientOptions[i].asksEveryServer();
    return {id,
            m_run.now,
            m_run.servers[id.value].clockOffset,
            m_run.counters[id.value],
            first,
            ServerStart{Identity{id, m_run.setup.voters, m_run.schedule.seed()},
                        m_run.options[id.value], m_run.onDisk[id.value], preset,
                        m_run.disks[id.value]}};
}

EndpointStart Engine::clientStart(NodeId id) const
{
    const ClientView &client = m_run.clients[id.clientPlace()];
    ClientOptions options = clientOptionsOf(id);
    if (!options.keepsTimeout)
        options.timeout = m_run.setup.options.clientTimeout.value_or(options.timeout);
    return {id,
            m_run.now,
            Duration{},
            m_run.counters[id.value],
            true,
            ClientStart{client.name, m_run.names.serverIds(), client.status.server,
                        firstOpOf(client.name), options}};
}

/// A client of a name that an earlier run knew goes on in its session: an operation number is never
/// used twice.
std::uint64_t Engine::firstOpOf(const std::string &client) const
{
    std::uint64_t last = 0;
    for (const ServerSetup &server : m_run.setup.servers) {
        if (const SnapshotPtr &snapshot = server.state.log.snapshot()) {
            const StateMachine &state = stateIn(*snapshot);
            if (const auto session = state.sessions.find(client); session != state.sessions.end())
                last = std::max(last, session->second.op);
        }
        for (Index at = server.state.log.firstIndex(); server.state.log.has(at); at = at.next())
            if (const Entry &entry = server.state.log.at(at);
                entry.fromClient() && entry.command->client == client)
                last = std::max(last, entry.command->op);
    }
    return last + 1;
}

std::uint64_t Engine::lastOpOf(NodeId client) const
{
    const ClientView &view = m_run.clients[client.clientPlace()];
    return std::max(view.status.op, firstOpOf(view.name) - 1);
}

Result<Done> Engine::raise(const EndpointStart &start)
{
    if (auto up = bringUp(start); !up)
        return up;
    // The state it comes up in, by the same way as every other: an endpoint of our own says it.
    const Turn turn = Endpoint(start).report(m_run.now);
    m_run.schedule.setTimer(start.id, turn.timer.due);
    std::visit(Overload{
                   [&](const ServerFacts &facts) {
                       ServerView &server = m_run.servers[start.id.value];
                       server.up = true;
                       server.status = facts.status;
                       server.leader = facts.leader;
                       server.timer = turn.timer;
                       server.log = std::get<ServerStart>(start.what).state.log;
                       noteMembers(server);
                       if (const VirtualDiskPtr &disk = m_run.disks[start.id.value])
                           m_run.schedule.setTimer(start.id, disk->nextEvent(turn.timer.due));
                   },
                   [&](const ClientFacts &facts) {
                       m_run.clients[start.id.clientPlace()].status = facts.status;
                   },
               },
               turn.facts);
    return Done{};
}

void Engine::moveTo(Instant at)
{
    if (at <= m_run.now)
        return;
    if (!m_isTold)
        tellAction();
    m_run.now = at;
    m_run.turnsHere = 0;
}

Result<Done> Engine::run(Instant until)
{
    if (auto ready = getReady(); !ready)
        return ready;
    // A server may block in the middle of a window, when its messages are granted already.
    if (m_grant == Grant::Step || (m_run.usesDisks && hasBlockingDisk())) {
        while (true) {
            const auto stepped = step(until);
            if (!stepped)
                return stepped.error();
            if (!*stepped)
                break;
        }
    } else {
        while (m_run.schedule.next(until))
            if (auto done = runWindow(until); !done)
                return done;
    }
    m_frames.clear();
    takeLost(until);
    for (const Schedule::Due &due : m_frames)
        loseOnArrival(due);
    moveTo(until);
    timeMoved(until);
    return Done{};
}

/// What is lost on arrival is no turn: it goes with the turn that follows it.
Result<bool> Engine::step(Instant before)
{
    if (auto ready = getReady(); !ready)
        return ready.error();
    m_frames.clear();
    const auto due = takeLost(before);
    if (!due) {
        for (const Schedule::Due &lost : m_frames)
            m_run.schedule.putBack(lost);
        return false;
    }
    if (m_orders.size() != 1)
        m_orders.resize(1); // the order of the step before is used again
    Order &next = m_orders.front();
    next.endpoint = due->key.endpoint;
    next.now = std::max(m_run.now, due->key.instant);
    next.isBrief = !isWatched();
    next.discards.clear();
    if (!m_discards[next.endpoint.value].empty())
        next.discards.swap(m_discards[next.endpoint.value]);
    if (due->key.kind == EventKind::Timer) {
        next.work = TakeTimer{due->key};
    } else {
        m_run.schedule.takeOff(*due);
        next.work = TakeFrame{frameOrder(*due)};
        m_frames.push_back(*due);
    }
    if (auto done = carryOut(true); !done)
        return done.error();
    return true;
}

/// All endpoints work side by side up to a horizon that nothing sent meanwhile can reach.
Result<Done> Engine::runWindow(Instant until)
{
    const Instant earliest = std::max(m_run.now, m_run.schedule.next(until)->key.instant);
    const Duration reach = m_run.links.isManual() ? kLongestWindow : m_run.links.leastLatency();
    const Instant horizon = std::min(until, earliest + std::min(reach, kLongestWindow));
    std::array<TakeWindow, kEndpoints> windows;
    m_frames.clear();
    m_orders.clear();
    for (auto due = m_run.schedule.next(horizon); due; due = m_run.schedule.next(horizon)) {
        if (due->key.kind == EventKind::Timer) {
            // The endpoint fires its own timers; here it is only named, once.
            m_run.schedule.setTimer(due->key.endpoint, Instant::never());
            windows[due->key.endpoint.value].horizon = horizon;
            continue;
        }
        m_run.schedule.takeOff(*due);
        m_frames.push_back(*due);
        if (lossOnArrival(m_run.schedule.flight(due->handle)))
            continue;
        windows[due->key.endpoint.value].horizon = horizon;
        windows[due->key.endpoint.value].frames.push_back(frameOrder(*due));
    }
    for (std::uint8_t id = 0; id < kEndpoints; ++id)
        if (windows[id].horizon == horizon)
            order(NodeId{id}, std::move(windows[id]));
    return carryOut(true);
}

/// Takes the frames that come first and are lost on arrival off, to m_frames; returns what comes
/// next.
std::optional<Schedule::Due> Engine::takeLost(Instant before)
{
    auto due = m_run.schedule.next(before);
    while (due && due->key.kind == EventKind::Frame
           && lossOnArrival(m_run.schedule.flight(due->handle))) {
        m_run.schedule.takeOff(*due);
        m_frames.push_back(*due);
        due = m_run.schedule.next(before);
    }
    return due;
}

/// Returns why a message is dropped on arrival, if it is: its link is down, or its receiver was
/// down when it was sent, even if it has been restarted since.
std::optional<DropReason> Engine::lossOnArrival(const Flight &flight) const
{
    if (flight.doomed)
        return DropReason::Crash;
    if (!m_run.links.isUp(flight.message->from, flight.message->to))
        return DropReason::Partition;
    return std::nullopt;
}

FrameOrder Engine::frameOrder(const Schedule::Due &due)
{
    return {due.key, m_run.schedule.flight(due.handle).message,
            m_run.schedule.releaseName(due.handle)};
}

void Engine::order(NodeId endpoint, Work &&work)
{
    Order &order = m_orders.emplace_back();
    order.endpoint = endpoint;
    order.now = m_run.now;
    order.isBrief = !isWatched();
    order.work = std::move(work);
    order.discards = std::exchange(m_discards[endpoint.value], {});
}

Result<Done> Engine::carryOut(bool scheduled)
{
    m_round.turns.clear();
    m_round.failures.clear();
    if (m_run.usesDisks)
        flushWhileDown();
    if (!m_orders.empty())
        if (auto taken = takeTurns(m_orders, m_round); !taken) {
            m_broken = taken.error();
            return taken;
        }
    const std::vector<Schedule::Due> &frames = m_frames;
    for (const SaveFailure &failure : m_round.failures)
        crashOnFailedSave(failure);
    Turns &turns = m_round.turns;
    if (turns.size() > 1)
        sortByKey(turns);

    auto frame = frames.begin();
    for (Turn &turn : turns) {
        for (; frame != frames.end() && frame->key < turn.key; ++frame)
            loseOnArrival(*frame);
        std::uint32_t messageId = 0;
        if (turn.key.kind == EventKind::Frame) {
            FLOTILLA_INVARIANT(frame != frames.end() && frame->key == turn.key,
                               "an endpoint handles the frames that a grant names, in their order");
            messageId = m_run.schedule.flight(frame->handle).id;
            m_run.schedule.remove(frame->handle);
            ++frame;
        }
        record(turn, messageId, scheduled);
    }
    for (; frame != frames.end(); ++frame)
        loseOnArrival(*frame);
    return flushLedger();
}

/// If a server cannot write its file, nothing of its step may take effect: no message was sent yet.
/// The crash is recorded at the start of the scheduling window, so that a replay drops the same.
void Engine::crashOnFailedSave(const SaveFailure &failure)
{
    const Action crash = act::Crash{failure.server};
    const bool isTold =
        std::exchange(m_isTold, true); // it comes before what the action at hand does
    tell({}, nullptr, eventOf(crash, m_run.names));
    afterCrash(failure.server);
    m_run.recording.push({m_run.now, m_run.turnsHere, crash});
    m_run.turnsHere = 0;
    saveFailed(failure);
    keepAction();
    acted(crash);
    m_isTold = isTold;
    m_saveHasFailed = true;
}

std::shared_ptr<const LinkTable> Engine::linksToTell()
{
    if (!m_linksToTell)
        m_linksToTell = std::make_shared<const LinkTable>(m_run.links);
    return m_linksToTell;
}

/// The ledger has all that was committed before anything else happens.
Result<Done> Engine::getReady()
{
    return m_broken ? Result<Done>(*m_broken) : flushLedger();
}

Result<Done> Engine::flushLedger()
{
    if (m_newRows.empty())
        return Done{};
    auto written = writeLedger(m_newRows);
    if (written) // else the rows wait, and time with them
        m_newRows.clear();
    return written;
}

std::optional<Upcoming> Engine::upcoming() const
{
    const auto next = upcoming(1);
    return next.empty() ? std::nullopt : std::optional(next.front());
}

std::vector<Upcoming> Engine::upcoming(std::size_t count) const
{
    std::vector<Upcoming> coming;
    for (const Schedule::Due &due : m_run.schedule.preview(SIZE_MAX)) {
        if (coming.size() == count)
            break;
        if (due.key.kind == EventKind::Timer) {
            coming.push_back({due.key, 0, nullptr});
            continue;
        }
        const Flight &flight = m_run.schedule.flight(due.handle);
        if (!lossOnArrival(flight))
            coming.push_back({due.key, flight.id, flight.message});
    }
    return coming;
}

std::vector<MessageView> Engine::inFlight() const
{
    std::vector<MessageView> views;
    for (const Schedule::Handle handle : m_run.schedule.inFlight()) {
        const Flight &flight = m_run.schedule.flight(handle);
        views.push_back({flight.id, flight.message, flight.sent, flight.due, flight.doomed});
    }
    return views;
}

std::vector<Flight> Engine::bytesInFlight() const
{
    const auto link = [](const Flight &flight) {
        return std::tuple(flight.message->from, flight.message->to, flight.sequence);
    };
    std::vector<Flight> flights;
    for (const Schedule::Handle handle : m_run.schedule.inFlight())
        if (const Flight &flight = m_run.schedule.flight(handle); !flight.doomed)
            flights.push_back(flight);
    std::ranges::stable_sort(flights, {}, link);
    const auto same = [&](const Flight &a, const Flight &b) { return link(a) == link(b); };
    flights.erase(std::unique(flights.begin(), flights.end(), same), flights.end());
    return flights;
}

void Engine::letGoOfPast()
{
    constexpr std::size_t kMostTimelineBytes = std::size_t{64} * 1024 * 1024;
    if (timeline().bytes() > kMostTimelineBytes) {
        m_chronicler.reset();
        m_recorder.reset();
    }
    m_run.recording.letGoBefore(m_run.recording.size());
    if (const ServerView *leader = leaderAmong(m_run.servers)) {
        m_run.safety.letGoUpTo(leader->log.firstIndex().previous());
        m_run.ledger.letGoUpTo(leader->log.firstIndex().previous());
    }
}

ClusterView Engine::viewWith(std::vector<MessageView> messages) const
{
    ClusterView view;
    view.now = m_run.now;
    view.members = m_run.members;
    view.voters = voters();
    view.servers = m_run.servers;
    view.clients = m_run.clients;
    view.inFlight = std::move(messages);
    view.links = m_run.links;
    return view;
}

} // namespace flotilla
