#include "formats/trace/timeline_sink.h"

#include "model/action.h"
#include "model/story/chronicler.h"

namespace flotilla {

TimelineSink::TimelineSink(const TraceFold &state, const LinkTable &links,
                           ArrivalTimeLookup arrival, TraceSink &nextSink, Instant startTime)
    : m_traceFold(state), m_links(links), m_arrivalTimeOf(std::move(arrival)), m_nextSink(nextSink),
      m_momentTime(startTime)
{
}

TimelineSink::~TimelineSink() = default;

void TimelineSink::chronicleLastEvent()
{
    if (const auto event = std::exchange(m_lastEvent, std::nullopt))
        m_chronicler->take(*event);
}

/// Returns the cause of the new moment that `event` begins, or std::nullopt if the event seems to
/// belong to the current moment. A client's retry can look like the effect of an action, so take()
/// checks for that case first.
std::optional<TimelineSink::MomentCause> TimelineSink::causeOfNewMoment(const Event &event) const
{
    const bool isInMomentTime = m_momentCause && event.at == m_momentTime;
    const bool inAct = m_momentCause == MomentCause::Act && event.at == m_momentTime;
    const bool same = (m_momentCause == MomentCause::Timer || m_momentCause == MomentCause::Message)
                      && event.at == m_momentTime && event.node == m_momentNode;
    const auto justSent = [&](std::uint32_t id) {
        return event.at == m_momentTime && !m_messagesSentInMoment.empty()
               && m_messagesSentInMoment.back().id == id;
    };
    const auto unless = [](bool belongs, MomentCause kind) {
        return belongs ? std::nullopt : std::optional(kind);
    };
    return std::visit(
        Overload{
            [&](const what::Receive &) {
                return unless(inAct && m_lastEventWasInject, MomentCause::Message);
            },
            // If a pre-vote or TimeoutNow message makes its receiver start an election at once, the
            // election belongs to the moment of that message.
            [&](const what::Timeout &) {
                return unless(inAct || (same && m_mayStartElection), MomentCause::Timer);
            },
            [&](const what::Act &) { return std::optional(MomentCause::Act); },
            [&](const what::Drop &drop) {
                return unless(inAct || justSent(drop.id), MomentCause::Loss);
            },
            [&](const what::Dup &dup) {
                return unless(inAct || justSent(dup.id), MomentCause::Act);
            },
            [&](const what::Violated &) { return unless(isInMomentTime, MomentCause::Act); },
            [&](const what::Remark &) {
                return event.status ? unless(inAct || same, MomentCause::Timer)
                                    : unless(isInMomentTime, MomentCause::Act);
            },
            [&](const what::Inject &) { return unless(inAct, MomentCause::Act); },
            [&]<typename What>(const What &) {
                const bool act = std::is_base_of_v<what::ByAction, What>;
                return act ? unless(inAct, MomentCause::Act)
                           : unless(inAct || same, MomentCause::Timer);
            }},
        event.body);
}

void TimelineSink::take(const Event &event, const Names &names)
{
    ensureStarted();
    // Detect a client that resends its command at the same time as an unrelated action. The trace
    // has no event for the retry timer, so the Send would be taken for an effect of the action. It
    // must begin a new moment instead.
    const bool isRetry = m_momentCause == MomentCause::Act && event.node.isClient()
                         && std::holds_alternative<what::Send>(event.body) && m_lastEvent
                         && m_lastEvent->node != event.node;
    chronicleLastEvent();
    if (const auto kind = isRetry ? std::optional(MomentCause::Timer) : causeOfNewMoment(event)) {
        finishMoment();
        m_momentCause = kind;
        m_momentNode = event.node;
        m_momentTime = event.at;
        m_momentMessageId = 0;
        if (const auto *receive = std::get_if<what::Receive>(&event.body))
            m_momentMessageId = receive->id;
        if (const auto *drop = std::get_if<what::Drop>(&event.body);
            drop && kind == MomentCause::Loss)
            m_momentMessageId = drop->id;
    }
    addToMoment(event);
    m_lastEvent = event;
    if (event.status != nullptr) {
        m_lastStatus = *event.status;
        m_lastEvent->status = &m_lastStatus;
    }
    if (const auto *got = std::get_if<what::Receive>(&event.body);
        got && got->verdict == Verdict::Replaced)
        m_chronicler->keepOldLog(m_traceFold.servers()[event.node.value].log);
    m_lastSeq = event.seq;
    m_nextSink.take(event, names);
    if (const auto implied = impliedRoleEvent(event)) {
        addNoteFor(*implied);
        m_nextSink.take(*implied, names);
    }
}

/// Returns a synthetic event that announces a role change, if the status in `event` shows that its
/// server has become leader, candidate or pre-candidate. Returns std::nullopt if `event` is itself
/// such an announcement. In traces of other programs, the announcement may be late or missing.
std::optional<Event> TimelineSink::impliedRoleEvent(const Event &event) const
{
    if (!event.status || !event.node.isServer() || event.node.value >= m_traceFold.servers().size()
        || std::holds_alternative<what::Timeout>(event.body)
        || std::holds_alternative<what::PreTimeout>(event.body)
        || std::holds_alternative<what::BecomeLeader>(event.body)
        || event.status->role == m_traceFold.servers()[event.node.value].status.role)
        return std::nullopt;
    Event implied = event;
    if (event.status->role == Role::Leader)
        implied.body = what::BecomeLeader{};
    else if (event.status->role == Role::Candidate)
        implied.body = what::Timeout{};
    else if (event.status->role == Role::PreCandidate)
        implied.body = what::PreTimeout{};
    else
        return std::nullopt;
    return implied;
}

void TimelineSink::addToMoment(const Event &event)
{
    addNoteFor(event);
    m_logChangedInMoment = m_logChangedInMoment || std::holds_alternative<what::Propose>(event.body)
                           || std::holds_alternative<what::Receive>(event.body);
    std::visit(Overload{[&](const what::Send &send) {
                            const NodeId to = send.message->to;
                            m_messagesSentInMoment.push_back(
                                {send.id, send.message, event.at,
                                 to.isServer() && !m_traceFold.servers()[to.value].up, false});
                        },
                        [&](const what::Dup &dup) {
                            m_messagesSentInMoment.push_back(
                                {dup.newId, dup.message, event.at,
                                 m_traceFold.inFlight().at(dup.id).doomed, false});
                        },
                        [&](const what::Drop &drop) {
                            if (!m_messagesSentInMoment.empty()
                                && m_messagesSentInMoment.back().id == drop.id)
                                m_messagesSentInMoment.back().lost = true;
                        },
                        [&](const what::Ledger &ledger) {
                            m_pendingLedgerRows.push_back(
                                {{ledger.index, ledger.entry, m_traceFold.names().of(event.node),
                                  event.status->currentTerm, event.at},
                                 event.node});
                        },
                        [&](const what::Violated &violated) {
                            m_momentHasViolation = true;
                            m_violationsInTrace.push_back(violated.violation);
                            m_violationsInTrace.back().at = event.at;
                            m_violationsInTrace.back().seq = event.seq;
                        },
                        [&](const what::Act &done) {
                            m_momentHasAction = true;
                            if (const auto *submit = std::get_if<act::Submit>(done.action.get()))
                                m_recorder->submitted(submit->client, submit->text, event.at);
                        },
                        [](const auto &) {}},
               event.body);
    m_lastEventWasInject = std::holds_alternative<what::Inject>(event.body);
    const auto *receive = std::get_if<what::Receive>(&event.body);
    m_mayStartElection = receive
                         && (isPreVote(*receive->message)
                             || std::holds_alternative<TimeoutNow>(receive->message->body));
}

void TimelineSink::addNoteFor(const Event &event)
{
    if (std::holds_alternative<what::Timeout>(event.body))
        m_momentNotes.emplace_back(event.node, NoteTimeout{});
    else if (std::holds_alternative<what::BecomeLeader>(event.body))
        m_momentNotes.emplace_back(event.node, NoteBecameLeader{});
    else if (const auto *commit = std::get_if<what::Commit>(&event.body))
        m_momentNotes.emplace_back(event.node, NoteCommitted{commit->from});
}

void TimelineSink::readOptions()
{
    m_optionsByServer.clear();
    for (const ServerView &server : m_traceFold.servers())
        m_optionsByServer.push_back(m_traceFold.rules().optionsAt(server.id));
}

std::vector<MessageView> TimelineSink::inFlight() const
{
    std::vector<MessageView> messages;
    for (const auto &[id, message] : m_traceFold.inFlight()) {
        messages.push_back(message);
        messages.back().arrives = m_arrivalTimeOf(id, message.sent);
    }
    return messages;
}

RunFacts TimelineSink::facts()
{
    readOptions();
    return {m_momentTime,
            m_lastSeq,
            m_traceFold.lastId(),
            m_traceFold.names(),
            m_traceFold.servers(),
            m_traceFold.clients(),
            m_links,
            m_optionsByServer,
            inFlight()};
}

/// Ends the current moment, if there is one, and records it in the timeline. m_traceFold must hold
/// the state at the end of that moment.
void TimelineSink::finishMoment()
{
    if (!m_momentCause)
        return;
    for (const auto &[who, note] : m_momentNotes)
        m_recorder->noted(who, note);
    for (const ClientView &client : m_traceFold.clients())
        m_recorder->opened(client.id, m_traceFold.openCommand(client.id));
    for (const PendingLedgerRow &row : m_pendingLedgerRows)
        m_recorder->wrote(row.row, row.leader, m_traceFold.servers()[row.leader.value].log);
    if (m_momentHasViolation)
        m_recorder->violated();
    if (m_momentHasAction)
        readOptions();
    m_chronicler->endTurn(m_recorder->moment());
    switch (*m_momentCause) {
    case MomentCause::Timer:
    case MomentCause::Message:
        recordTurn();
        break;
    case MomentCause::Loss:
        m_recorder->lost(m_momentMessageId, m_momentTime, m_lastSeq);
        break;
    case MomentCause::Act:
        if (m_momentHasAction)
            m_recorder->linksChanged();
        m_recorder->acted(facts());
        break;
    }
    m_momentCause.reset();
    m_messagesSentInMoment.clear();
    m_momentNotes.clear();
    m_pendingLedgerRows.clear();
    m_logChangedInMoment = m_momentHasViolation = m_momentHasAction = false;
}

void TimelineSink::recordTurn()
{
    if (m_momentNode.isServer())
        m_recorder->turn(m_traceFold.servers()[m_momentNode.value], m_logChangedInMoment,
                         m_momentMessageId, m_momentTime);
    else
        m_recorder->turn(m_traceFold.clients()[m_momentNode.clientPlace()], m_momentMessageId,
                         m_momentTime);
    for (const SentMessage &sent : m_messagesSentInMoment)
        m_recorder->sent({sent.id, sent.message, sent.at, m_arrivalTimeOf(sent.id, sent.at),
                          sent.doomed, sent.lost});
    m_recorder->endTurn(m_lastSeq);
}

void TimelineSink::ensureStarted()
{
    if (m_recorder)
        return;
    m_recorder.emplace(m_header.voters);
    m_recorder->begin(facts(), {});
    m_chronicler = std::make_unique<Chronicler>(
        Chronicler::Scene{m_traceFold.names(), m_traceFold.servers(), m_traceFold.clients(),
                          m_links, m_optionsByServer, m_header.voters, nullptr,
                          [this] { return inFlight(); }},
        m_momentTime);
}

void TimelineSink::begin(const TraceHeader &header)
{
    m_header = header;
    m_nextSink.begin(header);
}

Timeline TimelineSink::timeline(Instant now)
{
    ensureStarted();
    chronicleLastEvent();
    finishMoment();
    return m_recorder->timeline(now, m_chronicler->story());
}

} // namespace flotilla
