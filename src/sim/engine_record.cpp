#include "core/hash.h"
#include "core/invariant.h"
#include "model/check/broken_rules.h"
#include "model/story/chronicler.h"
#include "model/timeline_recorder.h"
#include "sim/disk_turn.h"
#include "sim/engine.h"

#include <algorithm>

namespace flotilla {

void Engine::record(Turn &turn, std::uint32_t messageId, bool scheduled)
{
    if (!m_isTold)
        tellAction();
    if (scheduled) {
        moveTo(turn.at);
        ++m_run.turnsHere;
    }
    ++m_run.turns;
    m_run.runHash = combine(m_run.runHash, fingerprint(turn.stateHash, turn.key.instant.micros,
                                                       turn.key.endpoint.value, turn.key.kind,
                                                       turn.key.sender.value, turn.key.sequence));
    const NodeId self = turn.key.endpoint;
    const Status *status = nullptr;
    std::optional<Index> changedFrom;
    const DiskReport *disk = nullptr;
    m_run.schedule.setTimer(self, turn.timer.due);
    std::visit(Overload{
                   [&](const ServerFacts &facts) {
                       disk = facts.disk.get();
                       if (disk) {
                           m_run.servers[self.value].timer = turn.timer;
                           recordDisk(self, *disk);
                       }
                       recordFacts(turn, facts);
                       status = &facts.status;
                       if (facts.hasLogChanged)
                           changedFrom = facts.logChange.from;
                   },
                   [&](const ClientFacts &facts) {
                       ClientView &client = m_run.clients[self.clientPlace()];
                       client.status = facts.status;
                       client.timer = turn.timer.due.isNever() ? TimerView{} : turn.timer;
                       m_run.openCommands[self.clientPlace()] = facts.open;
                       client.command = facts.open ? facts.open->text : std::string();
                   },
               },
               turn.facts);
    if (m_recorder)
        keepTurn(turn, messageId, scheduled);

    if (!isWatched())
        m_run.seq += turn.notes.size() + turn.skippedNotes;
    else
        for (const Note &note : turn.notes)
            recordNote(turn, note, messageId);
    if (disk)
        for (const EventBody &event : disk->after)
            tell(self, status, event);
    // A new leader fills in what it knows to be committed and the ledger lacks; a leader's commit
    // adds what is new. A trace has these lines after all notes and before all sends.
    const bool leads = status && status->role == Role::Leader;
    const Index complete =
        leads ? m_run.ledger.completeUpTo(m_run.servers[self.value].log.firstIndex()) : Index{};
    const bool fillsIn = leads && status->commitIndex > complete;
    if (fillsIn)
        offerToLedger(self, *status, complete.next(), status->commitIndex);
    for (const Note &note : turn.notes)
        if (const auto *committed = std::get_if<NoteCommitted>(&note.body);
            committed && !(fillsIn && committed->from >= complete))
            offerToLedger(self, *status, committed->from.next(), note.status.commitIndex);
    for (Sending &sending : turn.sends)
        dispatch(self, sending, status);
    if (self.isClient())
        for (const Note &note : turn.notes)
            if (const auto *answer = std::get_if<NoteReturned>(&note.body))
                m_run.lastAnswers[self.clientPlace()] = std::make_shared<const what::Return>(
                    what::Return{answer->command, answer->outcome, answer->value});
    if (m_run.setup.invariants && status)
        watchSafety(self, changedFrom);
    else if (m_run.setup.invariants)
        watchCalls(turn);
    if (const auto *facts = std::get_if<ServerFacts>(&turn.facts);
        facts && facts->hasLogChanged && facts->logChange.snapshot)
        recordSnapshot(self, facts->logChange);
    if (m_chronicler)
        m_chronicler->endTurn(m_recorder->moment());
    if (m_watcher)
        m_watcher();
    if (!scheduled)
        return;
    if (m_recorder)
        m_recorder->endTurn(m_run.seq);
    turnRecorded(turn);
}

void Engine::keepTurn(const Turn &turn, std::uint32_t messageId, bool scheduled)
{
    const NodeId self = turn.key.endpoint;
    for (const Note &note : turn.notes)
        m_recorder->noted(self, note.body);
    if (!scheduled && messageId != 0)
        m_recorder->handled(messageId);
    if (const auto *server = std::get_if<ServerFacts>(&turn.facts)) {
        if (scheduled)
            m_recorder->turn(m_run.servers[self.value], server->hasLogChanged, messageId,
                             m_run.now);
        return;
    }
    m_recorder->opened(self, std::get<ClientFacts>(turn.facts).open);
    if (scheduled)
        m_recorder->turn(m_run.clients[self.clientPlace()], messageId, m_run.now);
}

void Engine::keepSending(const Flight &flight, bool lost)
{
    if (m_recorder)
        m_recorder->sent({flight.id, flight.message, flight.sent, flight.due, flight.doomed, lost});
}

void Engine::keepAction()
{
    if (m_chronicler)
        m_chronicler->endTurn(m_recorder->moment());
    if (m_recorder)
        m_recorder->acted(runFacts());
    if (m_watcher)
        m_watcher();
}

void Engine::recordFacts(const Turn &turn, const ServerFacts &facts)
{
    const NodeId id = turn.key.endpoint;
    ServerView &server = m_run.servers[id.value];
    server.status = facts.status;
    server.leader = facts.leader;
    server.timer = turn.timer;
    server.lease = facts.lease;
    server.changesMembers = facts.changesMembers;
    m_run.plans[id.value] = facts.plans;
    if (facts.hasLogChanged) {
        if (m_chronicler && !facts.logChange.isInstalled
            && facts.logChange.from <= server.log.lastIndex())
            m_chronicler->keepOldLog(server.log);
        if (facts.logChange.isInstalled)
            server.log.install(facts.logChange.snapshot);
        server.log.replaceFrom(facts.logChange.from, facts.logChange.entries);
    }
    if (m_run.isReconfigured || server.log.members())
        noteMembers(server);
    if (facts.save && m_run.options[id.value].diskMayDiffer())
        m_run.onDisk[id.value] =
            facts.save->state
                ? *facts.save->state
                : PersistentState{facts.status.currentTerm, facts.status.votedFor, server.log};
}

/// A turn's notes tell of entries that are gone after it.
void Engine::recordSnapshot(NodeId id, const LogChange &change)
{
    ServerView &server = m_run.servers[id.value];
    if (m_run.setup.invariants)
        report(id, m_run.safety.hasSnapshot(server, *change.snapshot));
    if (!change.isInstalled)
        server.log.compact(change.snapshot, change.first);
}

void Engine::recordNote(const Turn &turn, const Note &note, std::uint32_t messageId)
{
    const NodeId self = turn.key.endpoint;
    const Status *status = self.isServer() ? &note.status : nullptr;
    const auto log = [&]() -> const Log & { return m_run.servers[self.value].log; };
    const Overload eventOfNote{
        [&](const NoteReceived &got) {
            return what::Receive{messageId != 0 ? messageId : m_injected, got.message, got.verdict};
        },
        [](const NoteTimeout &) { return what::Timeout{}; },
        [](const NoteBecameLeader &) { return what::BecomeLeader{}; },
        [&](const NoteProposed &one) {
            return what::Propose{one.index, log().at(one.index)};
        },
        [](const NoteCommitted &committed) { return what::Commit{committed.from}; },
        [&](const NoteApplied &one) {
            return what::Apply{one.index, log().at(one.index)};
        },
        [](const NotePersisted &) { return what::Persisted{}; },
        [](const NotePreTimeout &) { return what::PreTimeout{}; },
        [](const NoteSteppedDown &down) { return what::StepDown{down.isRemoved}; },
        [](const NoteChangeGivenUp &givenUp) { return what::GiveUpChange{givenUp.silent}; },
        [&](const NoteCompacted &) {
            const Index last = note.status.snapshotIndex;
            return what::Compact{last, log().termAt(last), note.status.firstLogIndex};
        },
        [](const NoteInvoked &invoked) { return what::Invoke{invoked.command}; },
        [](const NoteReturned &one) {
            return what::Return{one.command, one.outcome, one.value};
        },
    };
    tell(self, status, std::visit<EventBody>(eventOfNote, note.body));
}

void Engine::offerToLedger(NodeId leader, const Status &status, Index from, Index to)
{
    const Log &log = m_run.servers[leader.value].log;
    for (Index at = std::max(from, log.firstIndex()); at <= to && log.has(at); at = at.next()) {
        LedgerRow row{at, log.at(at), m_run.names.of(leader), status.currentTerm, m_run.now};
        const auto answer = m_run.ledger.offer(row);
        if (std::holds_alternative<LedgerModel::Written>(answer)) {
            if (!isWatched())
                ++m_run.seq;
            else
                tell(leader, &status, what::Ledger{at, row.entry});
            if (m_recorder)
                m_recorder->wrote(row, leader, log);
            m_newRows.push_back(std::move(row));
        } else if (const auto *refused = std::get_if<LedgerModel::Refused>(&answer)) {
            // The leader offers what the ledger lacks with each of its turns; told once.
            if (m_run.ledgerRefusals.insert(*refused).second)
                violated({"Ledger", refused->kind, refused->arguments});
        }
    }
}

/// A message leaves: the virtual network decides what becomes of it.
void Engine::dispatch(NodeId from, Sending &sending, const Status *status)
{
    m_run.counters[from.value][sending.to.value] = sending.sequence;
    ++m_run.sent;
    Flight &flight = m_run.schedule.newFlight();
    flight.id = ++m_run.lastId;
    flight.message = std::move(sending.message);
    flight.sequence = sending.sequence;
    flight.sent = m_run.now;
    flight.doomed = sending.to.isServer() && !m_run.servers[sending.to.value].up;
    if (m_sinks.empty() && !(m_chronicler && Chronicler::needsSendingOf(*flight.message)))
        ++m_run.seq;
    else
        tell(from, status, what::Send{flight.id, flight.message});

    const Message &message = *flight.message;
    if (m_run.setup.invariants && from.isServer())
        m_run.safety.sent(m_run.servers, message);
    const LinkTraits &traits = m_run.links.traits(from, sending.to);
    const bool automatic = !m_run.links.isManual();
    std::optional<DropReason> lost;
    if (!m_run.links.isUp(from, sending.to))
        lost = DropReason::Partition;
    else if (automatic && m_run.schedule.drawsLoss(traits, message, flight.sequence))
        lost = DropReason::Loss;
    if (automatic && !lost)
        m_run.schedule.drawArrival(flight, traits, m_run.now);
    const bool twice =
        automatic && !lost && m_run.schedule.drawsDuplicate(traits, message, flight.sequence);
    keepSending(flight, lost.has_value());
    const Schedule::Handle handle = m_run.schedule.addNew();
    if (lost)
        lose(handle, *lost);
    if (twice)
        duplicate(handle, traits);
}

void Engine::duplicate(Schedule::Handle handle, const LinkTraits &traits)
{
    ++m_run.duplicated;
    Flight copy = m_run.schedule.flight(handle);
    tell({}, nullptr, what::Dup{copy.id, copy.message, m_run.lastId + 1});
    copy.id = ++m_run.lastId;
    copy.copy = 1;
    m_run.schedule.drawArrival(copy, traits, m_run.now);
    keepSending(copy, false);
    m_run.schedule.add(std::move(copy));
}

void Engine::loseOnArrival(const Schedule::Due &due)
{
    if (!m_run.schedule.has(due.handle))
        return; // gone with its receiver
    moveTo(std::max(m_run.now, due.key.instant));
    const auto reason = lossOnArrival(m_run.schedule.flight(due.handle));
    FLOTILLA_INVARIANT(reason.has_value(), "a frame that a grant names is handled or lost");
    const std::uint32_t id = m_run.schedule.flight(due.handle).id;
    lose(due.handle, *reason);
    if (m_chronicler)
        m_chronicler->endTurn(m_recorder->moment());
    if (m_recorder)
        m_recorder->lost(id, m_run.now, m_run.seq);
}

void Engine::lose(Schedule::Handle handle, DropReason reason)
{
    ++m_run.lostCount;
    const Flight flight = m_run.schedule.flight(handle);
    const NodeId to = flight.message->to;
    tell({}, nullptr, what::Drop{flight.id, flight.message, reason});
    const bool lastName = flight.released || m_run.schedule.releaseName(handle);
    if (lastName && !flight.doomed)
        m_discards[to.value].push_back(
            {m_run.now, to, EventKind::Frame, flight.message->from, flight.sequence, flight.copy});
    m_run.schedule.remove(handle);
}

void Engine::watchSafety(NodeId server, std::optional<Index> changedFrom)
{
    if (!m_run.setup.invariants)
        return;
    if (auto found = m_run.safety.observe(m_run.servers, server, changedFrom); !found.empty())
        report(server, std::move(found));
}

void Engine::report(NodeId server, std::vector<Violation> found)
{
    for (Violation &violation : found)
        if (!m_run.gaps.excuses(violation, m_run.names.of(server), optionsOf(server).broken,
                                brokenRules()))
            violated(std::move(violation));
}

/// The calls meanwhile are known only from the logs. An open read may have any earlier value.
void Engine::resumeChecks()
{
    m_run.gaps.add(m_run.linearizability.gaps());
    m_run.linearizability = {};
    m_run.linearizability.begin(m_run.servers);
    for (const ClientView &client : m_run.clients)
        if (const auto call = callIn(client.command); call && call->kind != Call::Kind::Get)
            m_run.linearizability.called(client.id, m_run.openCommands[client.id.clientPlace()],
                                         m_run.now);
    m_run.safety.resume(m_run.servers);
    for (const ServerView &server : m_run.servers)
        watchSafety(server.id, server.log.firstIndex());
}

std::vector<Unchecked> Engine::unchecked() const
{
    CheckGaps gaps = m_run.gaps;
    gaps.add(m_run.safety.gaps());
    gaps.add(m_run.linearizability.gaps());
    return gaps.all();
}

void Engine::watchCalls(const Turn &turn)
{
    const NodeId client = turn.key.endpoint;
    for (const Note &note : turn.notes) {
        if (const auto *invoked = std::get_if<NoteInvoked>(&note.body))
            m_run.linearizability.called(client, invoked->command, m_run.now);
        const auto *returned = std::get_if<NoteReturned>(&note.body);
        if (!returned)
            continue;
        if (auto why =
                m_run.linearizability.answered(client, *returned->command, returned->outcome,
                                               returned->value, m_run.now, m_run.names.clients))
            violated(*std::move(why));
    }
}

RuleSet Engine::brokenRules() const
{
    return brokenIn(m_run.options);
}

void Engine::violated(Violation violation)
{
    violation.at = m_run.now;
    tell({}, nullptr, what::Violated{violation});
    violation.seq = m_run.seq;
    if (m_recorder)
        m_recorder->violated();
    m_run.violations.push_back(std::move(violation));
}

void Engine::tell(NodeId node, const Status *status, EventBody body)
{
    if (!m_isTold)
        tellAction();
    ++m_run.seq;
    if (!isWatched())
        return;
    const Event event{m_run.seq, m_run.now, node, status, std::move(body)};
    if (m_chronicler)
        m_chronicler->take(event);
    for (TraceSink *sink : m_sinks)
        sink->take(event, m_run.names);
}

} // namespace flotilla
