#include "formats/trace/timeline_sink.h"

#include "model/action.h"
#include "model/story/chronicler.h"

namespace flotilla {

TimelineSink::TimelineSink(const TraceFold &state, const LinkTable &links, Arrival arrival,
                           TraceSink &words, Instant from)
    : m_state(state), m_links(links), m_arrival(std::move(arrival)), m_words(words), m_at(from)
{
}

TimelineSink::~TimelineSink() = default;

void TimelineSink::chronicleLastEvent()
{
    if (const auto event = std::exchange(m_lastEvent, std::nullopt))
        m_chronicler->take(*event);
}

/// Which kind of moment an event begins; none where it belongs to the one at hand.
std::optional<TimelineSink::Kind> TimelineSink::beginning(const Event &event) const
{
    const bool atHand = m_kind && event.at == m_at;
    const bool inAct = m_kind == Kind::Act && event.at == m_at;
    const bool same = (m_kind == Kind::Timer || m_kind == Kind::Message) && event.at == m_at
                      && event.node == m_who;
    const auto justSent = [&](std::uint32_t id) {
        return event.at == m_at && !m_sent.empty() && m_sent.back().id == id;
    };
    const auto unless = [](bool belongs, Kind kind) {
        return belongs ? std::nullopt : std::optional(kind);
    };
    return std::visit(
        Overload{
            [&](const what::Receive &) { return unless(inAct && m_madeUp, Kind::Message); },
            // One that was promised the votes, or told to stand, does so at once.
            [&](const what::Timeout &) {
                return unless(inAct || (same && m_isToStand), Kind::Timer);
            },
            [&](const what::Act &) { return std::optional(Kind::Act); },
            [&](const what::Drop &drop) { return unless(inAct || justSent(drop.id), Kind::Loss); },
            [&](const what::Dup &dup) { return unless(inAct || justSent(dup.id), Kind::Act); },
            [&](const what::Violated &) { return unless(atHand, Kind::Act); },
            [&](const what::Remark &) {
                return event.status ? unless(inAct || same, Kind::Timer)
                                    : unless(atHand, Kind::Act);
            },
            [&](const what::Inject &) { return unless(inAct, Kind::Act); },
            [&]<typename What>(const What &) {
                const bool act = std::is_base_of_v<what::ByAction, What>;
                return act ? unless(inAct, Kind::Act) : unless(inAct || same, Kind::Timer);
            }},
        event.body);
}

void TimelineSink::take(const Event &event, const Names &names)
{
    start();
    // A client's timer has no event of its own, and may expire in the instant of an action.
    const bool isRetry = m_kind == Kind::Act && event.node.isClient()
                         && std::holds_alternative<what::Send>(event.body) && m_lastEvent
                         && m_lastEvent->node != event.node;
    chronicleLastEvent();
    if (const auto kind = isRetry ? std::optional(Kind::Timer) : beginning(event)) {
        flush();
        m_kind = kind;
        m_who = event.node;
        m_at = event.at;
        m_messageId = 0;
        if (const auto *receive = std::get_if<what::Receive>(&event.body))
            m_messageId = receive->id;
        if (const auto *drop = std::get_if<what::Drop>(&event.body); drop && kind == Kind::Loss)
            m_messageId = drop->id;
    }
    add(event);
    m_lastEvent = event;
    if (event.status != nullptr) {
        m_lastStatus = *event.status;
        m_lastEvent->status = &m_lastStatus;
    }
    if (const auto *got = std::get_if<what::Receive>(&event.body);
        got && got->verdict == Verdict::Replaced)
        m_chronicler->keepOldLog(m_state.servers()[event.node.value].log);
    m_seq = event.seq;
    m_words.take(event, names);
    if (const auto untold = untoldRole(event)) {
        mark(*untold);
        m_words.take(*untold, names);
    }
}

/// Other programs' lines may show a new role before a line tells of it, or without one.
std::optional<Event> TimelineSink::untoldRole(const Event &event) const
{
    if (!event.status || !event.node.isServer() || event.node.value >= m_state.servers().size()
        || std::holds_alternative<what::Timeout>(event.body)
        || std::holds_alternative<what::PreTimeout>(event.body)
        || std::holds_alternative<what::BecomeLeader>(event.body)
        || event.status->role == m_state.servers()[event.node.value].status.role)
        return std::nullopt;
    Event untold = event;
    if (event.status->role == Role::Leader)
        untold.body = what::BecomeLeader{};
    else if (event.status->role == Role::Candidate)
        untold.body = what::Timeout{};
    else if (event.status->role == Role::PreCandidate)
        untold.body = what::PreTimeout{};
    else
        return std::nullopt;
    return untold;
}

void TimelineSink::add(const Event &event)
{
    mark(event);
    m_logChanged = m_logChanged || std::holds_alternative<what::Propose>(event.body)
                   || std::holds_alternative<what::Receive>(event.body);
    std::visit(
        Overload{[&](const what::Send &send) {
                     const NodeId to = send.message->to;
                     m_sent.push_back({send.id, send.message, event.at,
                                       to.isServer() && !m_state.servers()[to.value].up, false});
                 },
                 [&](const what::Dup &dup) {
                     m_sent.push_back({dup.newId, dup.message, event.at,
                                       m_state.inFlight().at(dup.id).doomed, false});
                 },
                 [&](const what::Drop &drop) {
                     if (!m_sent.empty() && m_sent.back().id == drop.id)
                         m_sent.back().lost = true;
                 },
                 [&](const what::Ledger &ledger) {
                     m_rows.push_back({{ledger.index, ledger.entry, m_state.names().of(event.node),
                                        event.status->currentTerm, event.at},
                                       event.node});
                 },
                 [&](const what::Violated &violated) {
                     m_violated = true;
                     m_violations.push_back(violated.violation);
                     m_violations.back().at = event.at;
                     m_violations.back().seq = event.seq;
                 },
                 [&](const what::Act &done) {
                     m_acted = true;
                     if (const auto *submit = std::get_if<act::Submit>(done.action.get()))
                         m_recorder->submitted(submit->client, submit->text, event.at);
                 },
                 [](const auto &) {}},
        event.body);
    m_madeUp = std::holds_alternative<what::Inject>(event.body);
    const auto *receive = std::get_if<what::Receive>(&event.body);
    m_isToStand = receive
                  && (isPreVote(*receive->message)
                      || std::holds_alternative<TimeoutNow>(receive->message->body));
}

void TimelineSink::mark(const Event &event)
{
    if (std::holds_alternative<what::Timeout>(event.body))
        m_notes.emplace_back(event.node, NoteTimeout{});
    else if (std::holds_alternative<what::BecomeLeader>(event.body))
        m_notes.emplace_back(event.node, NoteBecameLeader{});
    else if (const auto *commit = std::get_if<what::Commit>(&event.body))
        m_notes.emplace_back(event.node, NoteCommitted{commit->from});
}

void TimelineSink::readOptions()
{
    m_options.clear();
    for (const ServerView &server : m_state.servers())
        m_options.push_back(m_state.rules().optionsAt(server.id));
}

RunFacts TimelineSink::facts()
{
    readOptions();
    RunFacts facts{m_at,
                   m_seq,
                   m_state.lastId(),
                   m_state.names(),
                   m_state.servers(),
                   m_state.clients(),
                   m_links,
                   m_options,
                   {}};
    for (const auto &[id, message] : m_state.inFlight()) {
        facts.inFlight.push_back(message);
        facts.inFlight.back().arrives = m_arrival(id, message.sent);
    }
    return facts;
}

/// The moment at hand is over, and the state is what it was after it.
void TimelineSink::flush()
{
    if (!m_kind)
        return;
    for (const auto &[who, note] : m_notes)
        m_recorder->noted(who, note);
    for (const ClientView &client : m_state.clients())
        m_recorder->opened(client.id, m_state.openCommand(client.id));
    for (const Row &row : m_rows)
        m_recorder->wrote(row.row, row.leader, m_state.servers()[row.leader.value].log);
    if (m_violated)
        m_recorder->violated();
    if (m_acted)
        readOptions();
    m_chronicler->endTurn(m_recorder->moment());
    switch (*m_kind) {
    case Kind::Timer:
    case Kind::Message:
        flushTurn();
        break;
    case Kind::Loss:
        m_recorder->lost(m_messageId, m_at, m_seq);
        break;
    case Kind::Act:
        if (m_acted)
            m_recorder->linksChanged();
        m_recorder->acted(facts());
        break;
    }
    m_kind.reset();
    m_sent.clear();
    m_notes.clear();
    m_rows.clear();
    m_logChanged = m_violated = m_acted = false;
}

void TimelineSink::flushTurn()
{
    if (m_who.isServer())
        m_recorder->turn(m_state.servers()[m_who.value], m_logChanged, m_messageId, m_at);
    else
        m_recorder->turn(m_state.clients()[m_who.clientPlace()], m_messageId, m_at);
    for (const Sent &sent : m_sent)
        m_recorder->sent(
            {sent.id, sent.message, sent.at, m_arrival(sent.id, sent.at), sent.doomed, sent.lost});
    m_recorder->endTurn(m_seq);
}

void TimelineSink::start()
{
    if (m_recorder)
        return;
    m_recorder.emplace(m_header.voters);
    m_recorder->begin(facts(), {});
    m_chronicler = std::make_unique<Chronicler>(
        Chronicler::Scene{m_state.names(), m_state.servers(), m_state.clients(), m_links, m_options,
                          m_header.voters},
        m_at);
}

void TimelineSink::begin(const TraceHeader &header)
{
    m_header = header;
    m_words.begin(header);
}

Timeline TimelineSink::timeline(Instant now)
{
    start();
    chronicleLastEvent();
    flush();
    return m_recorder->timeline(now, m_chronicler->story());
}

} // namespace flotilla
