#include "sim/endpoint.h"

#include "core/hash.h"
#include "core/invariant.h"
#include "sim/disk_turn.h"

#include <algorithm>

namespace flotilla {

namespace {

std::variant<Raft, Client> coreOf(const EndpointStart &start)
{
    using Core = std::variant<Raft, Client>;
    return std::visit(Overload{
                          [&](const ServerStart &server) {
                              Preset preset = server.preset;
                              preset.restarts = !start.first;
                              return Core(std::in_place_type<Raft>, server.identity, server.options,
                                          server.state, start.now + start.clockOffset, preset);
                          },
                          [&](const ClientStart &client) {
                              return Core(std::in_place_type<Client>, start.id, client.name,
                                          client.servers, client.first, client.firstOp,
                                          client.options);
                          },
                      },
                      start.what);
}

/// A turn is used again and again; its big parts stay where they are.
ServerFacts &freshFacts(Turn &turn)
{
    auto *facts = std::get_if<ServerFacts>(&turn.facts);
    if (!facts)
        return turn.facts.emplace<ServerFacts>();
    facts->save.reset();
    if (facts->disk)
        facts->disk.reset();
    return *facts;
}

} // namespace

Endpoint::Endpoint(const EndpointStart &start)
    : m_id(start.id), m_core(coreOf(start)), m_clockOffset(start.clockOffset),
      m_counters(start.counters)
{
    if (const auto *server = std::get_if<ServerStart>(&start.what); server && server->disk)
        m_disk = *server->disk;
}

Instant Endpoint::nextTimer() const
{
    const Instant due = global(std::visit([](const auto &core) { return core.nextTimer(); }, m_core));
    return m_disk ? m_disk->nextEvent(due) : due;
}

void Endpoint::take(Order &order, Turns &turns)
{
    m_effects.isBrief = order.isBrief;
    std::visit(Overload{
                   [&](TakeTimer &timer) { step(TimerDue{}, timer.key, order.now, turns); },
                   [&](TakeFrame &one) {
                       step(Received{std::move(one.frame.message)}, one.frame.key, order.now,
                            turns);
                   },
                   [&](TakeInput &input) { takeInput(input.input, order.now, turns); },
                   [&](TakeWindow &window) { takeWindow(window, order.now, turns); },
               },
               order.work);
}

/// Timers before frames at one instant, both in the order of their keys, as the schedule has it.
void Endpoint::takeWindow(TakeWindow &window, Instant now, Turns &turns)
{
    auto frame = window.frames.begin();
    while (true) {
        const Instant timer = nextTimer();
        const bool frameLeft = frame != window.frames.end();
        if (timer < window.horizon && (!frameLeft || timer <= frame->key.instant)) {
            const EventKey key{timer, m_id, EventKind::Timer, NodeId{}, 0, 0};
            step(TimerDue{}, key, std::max(now, timer), turns);
        } else if (frameLeft) {
            step(Received{std::move(frame->message)}, frame->key, std::max(now, frame->key.instant),
                 turns);
            ++frame;
        } else {
            return;
        }
    }
}

void Endpoint::takeInput(EndpointInput &input, Instant at, Turns &turns)
{
    const EventKey key{at, m_id, EventKind::Input, NodeId{}, 0, 0};
    const auto nothing = [&] {
        if (m_disk)
            stepWithDisk([](DiskTurn &) {}, key, at, turns);
        else
            turns.add() = report(at);
    };
    std::visit(Overload{
                   [&](ShiftClock &shift) {
                       m_clockOffset = m_clockOffset + shift.by;
                       nothing();
                   },
                   [&](LearnServer &learn) {
                       if (auto *client = std::get_if<Client>(&m_core))
                           client->addServer(learn.server);
                       nothing();
                   },
                   [&](SetClientTimeout &set) {
                       std::get<Client>(m_core).setTimeout(set.timeout);
                       nothing();
                   },
                   [&](DoubtAcknowledgements &) {
                       std::get<Raft>(m_core).doubtAcknowledgements();
                       nothing();
                   },
                   [&](UseSeed &use) {
                       std::get<Raft>(m_core).reseed(use.seed, local(at));
                       nothing();
                   },
                   [&](KeepRounds &keep) {
                       std::get<Raft>(m_core).keepRoundsOf(keep.client);
                       nothing();
                   },
                   [&](SetDisk &set) {
                       if (!m_disk)
                           m_disk = *set.disk;
                       stepWithDisk([&](DiskTurn &turn) { turn.setOptions(set.options); }, key, at,
                                    turns);
                   },
                   [&](SetElectionTimer &timer) {
                       step(SetElectionTimer{local(timer.due)}, key, at, turns);
                   },
                   [&](auto &other) { step(std::move(other), key, at, turns); },
               },
               input);
}

template <typename DiskWork>
void Endpoint::stepWithDisk(const DiskWork &work, const EventKey &key, Instant at,
                                              Turns &turns)
{
    Turn &turn = turns.add();
    turn.key = key;
    turn.at = at;
    DiskTurn diskTurn(std::get<Raft>(m_core), *m_disk, m_effects, at, local(at));
    work(diskTurn);
    diskTurn.finish(freshFacts(turn));
    finish(turn, m_effects);
    turn.stateHash = combine(turn.stateHash, m_disk->hash());
    if (!m_disk->isNeeded())
        m_disk.reset();
}

template <typename Input>
void Endpoint::step(Input input, const EventKey &key, Instant at, Turns &turns)
{
    if constexpr (std::is_constructible_v<RaftInput, Input>) {
        if (m_disk)
            return stepWithDisk([&](DiskTurn &turn) { turn.take(std::move(input)); }, key, at, turns);
    }
    Turn &turn = turns.add();
    turn.key = key;
    turn.at = at;
    Effects &effects = m_effects;
    if (Raft *raft = std::get_if<Raft>(&m_core)) {
        if constexpr (std::is_constructible_v<RaftInput, Input>) {
            ServerFacts &facts = freshFacts(turn);
            if constexpr (std::is_same_v<Input,
                                         Saved>) // told to: what stands now, not what follows
                facts.save.emplace(raft->unsavedFrom()).state =
                    std::make_shared<const PersistentState>(raft->persistent());
            raft->step(std::move(input), local(at), effects);
            while (effects.save && raft->options().persist == Persist::Implicit) {
                const std::optional<Index> from = raft->unsavedFrom();
                if (!facts.save)
                    facts.save.emplace(from);
                facts.save->state.reset();
                if (from && (!facts.save->logFrom || *from < *facts.save->logFrom))
                    facts.save->logFrom = from;
                raft->step(Saved{}, local(at), effects);
            }
            if (facts.save && !facts.save->state && raft->options().diskMayDiffer())
                facts.save->state = std::make_shared<const PersistentState>(raft->persistent());
        }
    } else if constexpr (std::is_constructible_v<ClientInput, Input>) {
        std::get<Client>(m_core).step(std::move(input), local(at), effects);
    }
    finish(turn, effects);
}

void Endpoint::finish(Turn &turn, Effects &effects)
{
    if (!effects.notes.empty())
        turn.notes.swap(effects.notes); // the turn has none yet
    turn.skippedNotes = std::exchange(effects.skippedNotes, 0);
    for (MessagePtr &message : effects.sends) {
        const NodeId to = message->to;
        turn.sends.push_back({to, ++m_counters[to.value], std::move(message)});
    }
    effects.sends.clear();
    std::visit(Overload{
                   [&](Raft &raft) {
                       if (!std::holds_alternative<ServerFacts>(turn.facts))
                           turn.facts.emplace<ServerFacts>();
                       auto &facts = std::get<ServerFacts>(turn.facts);
                       facts.status = raft.status();
                       facts.leader = raft.knownLeader();
                       facts.hasLogChanged = raft.takeLogChange(facts.logChange);
                       turn.timer = {global(raft.timerSet()), global(raft.nextTimer())};
                       facts.changesMembers = raft.changesMembers();
                       facts.plans = {raft.joining(), raft.handsOverUntil(), raft.noVoteBefore()};
                       facts.lease =
                           raft.options().read == ReadBy::Lease ? leaseOf(raft) : TimerView();
                       turn.stateHash = raft.stateHash();
                   },
                   [&](Client &client) {
                       turn.facts = ClientFacts{client.status(), client.openCommand()};
                       turn.timer = {global(client.timerSet()), global(client.nextTimer())};
                       turn.stateHash = client.stateHash();
                   },
               },
               m_core);
}

TimerView Endpoint::leaseOf(const Raft &raft) const
{
    const auto lease = raft.lease();
    return lease ? TimerView{global(lease->since), global(lease->until)} : TimerView();
}

Turn Endpoint::report(Instant at)
{
    Turn turn;
    turn.key = {at, m_id, EventKind::Input, NodeId{}, 0, 0};
    turn.at = at;
    Effects none;
    finish(turn, none);
    return turn;
}

} // namespace flotilla
