#include "model/timeline.h"

#include "core/invariant.h"
#include "model/story/run_story.h"
#include "model/timeline_codec.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <mutex>

namespace flotilla {

using namespace timeline;

/// Makes the view of a buried message when somebody asks for it. Threads may share a view.
class Timeline::Buried : public BuriedMessages {
public:
    Buried(std::shared_ptr<const Timeline> timeline, Flights flights, Counts counts)
        : m_timeline(std::move(timeline)), m_counts(std::move(counts)), m_flights(std::move(flights))
    {
    }

    [[nodiscard]] const Counts &counts() const override { return m_counts; }
    [[nodiscard]] std::vector<std::uint32_t> idsInFlight() const override
    {
        const std::scoped_lock lock(m_mutex);
        std::vector<std::uint32_t> ids;
        m_flights.forEach([&ids](const FlightState &flight) { ids.push_back(flight.id); });
        return ids;
    }
    [[nodiscard]] const MessageView *find(std::uint32_t id) const override
    {
        const std::scoped_lock lock(m_mutex);
        const FlightState *flight = m_flights.find(id);
        return flight ? &m_made.try_emplace(id, m_timeline->viewOf(*flight)).first->second : nullptr;
    }

private:
    std::shared_ptr<const Timeline> m_timeline;
    Counts m_counts;
    mutable std::mutex m_mutex;
    mutable Flights m_flights;
    mutable std::map<std::uint32_t, MessageView> m_made;
};

/// Goes through one chunk, moment by moment.
class Timeline::Reading {
public:
    Reading(const Timeline &timeline, const TimelineChunk &chunk)
        : m_timeline(timeline), m_chunk(chunk), m_in(chunk.bytes),
          m_state(readState(m_in, chunk.blocks))
    {
        m_moment.number = chunk.first;
    }

    /// Up to this moment, which the chunk has.
    const Moment &goTo(std::uint64_t number)
    {
        while (m_count <= number - m_chunk.first)
            goOn();
        return m_moment;
    }
    /// The next one.
    const Moment &goOn();
    [[nodiscard]] ClusterView view() const;

    /// The bytes of all that was read.
    [[nodiscard]] std::vector<std::uint8_t> bytes() const
    {
        return {m_chunk.bytes.data(), m_in.at()};
    }
    /// The number of the next one.
    [[nodiscard]] std::uint64_t next() const { return m_chunk.first + m_count; }
    [[nodiscard]] const State &state() const { return m_state; }
    /// Tells from now on what becomes of messages; lost ones may never have been under way.
    using Watch = std::function<void(const FlightState &, Fate)>;
    void watch(Watch watch) { m_watch = std::move(watch); }

private:
    NodeId readTurn(NodeId who, NodeId peer);
    NodeId readAction();
    void readFlightsOfAction(const OpenCommands &open);
    [[nodiscard]] ViewHistory history() const;
    [[nodiscard]] ClientQueue queueOf(std::size_t client) const;
    /// The message that a moment is about; it is in flight no more.
    FlightState readFlightEnd(Fate fate);
    void tell(const FlightState &flight, Fate fate) const
    {
        if (m_watch)
            m_watch(flight, fate);
    }
    [[nodiscard]] const std::shared_ptr<const Timeline> &shared() const
    {
        if (!m_shared)
            m_shared = std::make_shared<const Timeline>(m_timeline);
        return m_shared;
    }
    [[nodiscard]] const Log &line(std::uint32_t number) const { return m_timeline.line(number); }
    [[nodiscard]] const CommandPtr &command(std::uint32_t number) const
    {
        return m_timeline.m_commands[number - 1];
    }

    const Timeline &m_timeline;
    const TimelineChunk &m_chunk;
    ByteReader m_in;
    State m_state;
    Moment m_moment;
    std::uint64_t m_count = 0;
    Watch m_watch;
    mutable std::shared_ptr<const Timeline> m_shared; ///< a copy of m_timeline that views keep
};

const Moment &Timeline::Reading::goOn()
{
    const std::uint8_t head = m_in.byte();
    const auto kind = static_cast<MomentKind>(head & kKindBits);
    m_state.now.micros += static_cast<std::int64_t>(m_in.number());
    m_moment = {};
    switch (kind) {
    case MomentKind::Timer:
        m_moment.marks = Mark::Timer;
        m_moment.who = readTurn(NodeId{m_in.byte()}, {});
        break;
    case MomentKind::Message: {
        const FlightState flight = readFlightEnd(Fate::Arrived);
        m_moment.marks = Mark::Message;
        m_moment.messageId = flight.id;
        if (flight.to.isClient()) {
            ClientState &client = m_state.clients[flight.to.value - NodeId::kFirstClient];
            client.noteReply(flight, client.command);
        }
        m_moment.who = readTurn(flight.to, flight.from);
        break;
    }
    case MomentKind::Loss: {
        const FlightState flight = readFlightEnd(Fate::Lost);
        m_moment.marks = Mark::Loss;
        m_moment.messageId = flight.id;
        m_moment.who = flight.to;
        break;
    }
    case MomentKind::Act:
        m_moment.marks = Mark::Act;
        m_moment.who = readAction();
        break;
    case MomentKind::Begin:
        break;
    }
    const std::uint64_t step = std::uint64_t{head} >> kSeqStepShift;
    m_state.seq += step < kLongSeqStep ? step : m_in.number();
    if (head & kHasMarks) {
        const std::uint64_t marks = m_in.number();
        m_moment.marks |= Marks::ofBits(static_cast<std::uint16_t>(marks));
        for (std::uint64_t ended = marks >> kEndedRepeatsShift; ended > 0; --ended)
            if (FlightState *flight = m_state.flights.find(m_in.small()))
                flight->repeated = 0;
    }
    if (head & kHasRows)
        m_state.ledgerRows += m_in.small();
    m_moment.number = m_chunk.first + m_count++;
    m_moment.at = m_state.now;
    m_moment.seq = m_state.seq;
    m_moment.ledgerRows = m_state.ledgerRows;
    if (m_moment.who.isServer())
        m_moment.term = m_state.servers[m_moment.who.value].status.currentTerm;
    return m_moment;
}

FlightState Timeline::Reading::readFlightEnd(Fate fate)
{
    FlightState *flight = m_state.flights.find(m_state.lastId - m_in.small());
    if (!flight)
        return {};
    const FlightState found = *flight;
    tell(found, fate);
    Flights::remove(*flight);
    return found;
}

NodeId Timeline::Reading::readTurn(NodeId who, NodeId peer)
{
    if (who.isServer()) {
        ServerState &server = m_state.servers[who.value];
        m_state.takeTurn(server, [&] { readServer(m_in, server, m_state.now, peer); });
    } else if (who.isClient()) {
        readClient(m_in, m_state.clients[who.value - NodeId::kFirstClient], m_state.now);
    }
    while (const auto sent = readSend(m_in, who, m_state)) {
        m_state.lastId = sent->flight.id;
        tell(sent->flight, sent->lost ? Fate::Lost : Fate::UnderWay);
        if (!sent->lost)
            m_state.flights.add(sent->flight);
    }
    return who;
}

NodeId Timeline::Reading::readAction()
{
    m_state.noteCommitted();
    const OpenCommands open = m_state.openCommands();
    const std::uint8_t flags = m_in.byte();
    if (flags & kWorldChanged) {
        m_state.serverCount = m_in.byte();
        m_state.clientCount = m_in.byte();
        m_state.links = m_in.small();
    }
    for (NodeId who{m_in.byte()}; who.isServer() || who.isClient(); who = NodeId{m_in.byte()}) {
        if (who.isServer())
            readServer(m_in, m_state.servers[who.value], m_state.now, {});
        else
            readClient(m_in, m_state.clients[who.value - NodeId::kFirstClient], m_state.now);
    }
    if (flags & kFlightsChanged)
        readFlightsOfAction(open);
    return flags & kHasWho ? NodeId{m_in.byte()} : NodeId{};
}

void Timeline::Reading::readFlightsOfAction(const OpenCommands &open)
{
    while (const std::uint32_t id = m_in.small()) {
        FlightState *flight = m_state.flights.find(id);
        const auto change = static_cast<FlightChange>(m_in.byte());
        const bool stays = change == FlightChange::OtherArrival;
        const Instant arrives = stays ? readInstant(m_in, m_state.now) : Instant{};
        if (!flight)
            continue;
        if (stays)
            flight->arriveAt(arrives, m_state.now);
        tell(*flight, stays                             ? Fate::UnderWay
                      : change == FlightChange::Handled ? Fate::Arrived
                                                        : Fate::Lost);
        if (change == FlightChange::Handled)
            m_state.noteReply(*flight, open);
        if (!stays)
            Flights::remove(*flight);
    }
    for (std::uint64_t count = m_in.number(); count > 0; --count) {
        const FlightState flight = readFlight(m_in, m_state.now);
        tell(flight, Fate::UnderWay);
        m_state.flights.add(flight);
    }
    m_state.lastId += m_in.small();
}

MessageBody Timeline::bodyOf(const FlightState &flight) const
{
    switch (flight.kind) {
    case MessageKind::RequestVote:
        return RequestVote{Index{flight.a}, line(flight.c).termAt(Index{flight.a})};
    case MessageKind::RequestVoteReply:
        return RequestVoteReply{flight.bits != 0};
    case MessageKind::AppendEntries: {
        const Log &log = line(flight.c);
        const Index prev{flight.a};
        return AppendEntries{prev, log.termAt(prev), log.slice(prev.next(), flight.b),
                             Index{flight.d}, flight.wide, flight.lease};
    }
    case MessageKind::AppendEntriesReply: {
        AppendEntriesReply reply{(flight.bits & 1) != 0, Index{flight.a}, std::nullopt, flight.c};
        if ((flight.bits & 2) != 0)
            reply.conflict = Conflict{Index{flight.b}, Term{flight.wide}};
        return reply;
    }
    case MessageKind::ClientRequest:
        return ClientRequest{command(flight.a - 1)};
    case MessageKind::ClientReply: {
        ClientReply reply{flight.wide, static_cast<Outcome>(flight.bits & 3), {}, {}};
        if ((flight.bits & 4) != 0)
            reply.value = std::to_string(flight.a);
        if (flight.b != 0xff)
            reply.leader = NodeId{static_cast<std::uint8_t>(flight.b)};
        return reply;
    }
    case MessageKind::Odd:
    case MessageKind::None:
        break;
    }
    return RequestVoteReply{};
}

MessagePtr Timeline::messageOf(const FlightState &flight) const
{
    if (flight.kind == MessageKind::Odd)
        return m_oddMessages[flight.a];
    return std::make_shared<const Message>(
        Message{flight.from, flight.to, flight.term, bodyOf(flight)});
}

MessageView Timeline::viewOf(const FlightState &flight) const
{
    const auto arrives = flight.arrives.isNever() ? std::nullopt : std::optional(flight.arrives);
    return {flight.id,     messageOf(flight), flight.sent,  arrives,
            flight.doomed, flight.delay,      flight.flown, flight.repeated};
}

ClusterView Timeline::Reading::view() const
{
    ClusterView view;
    view.now = m_state.now;
    view.links = *m_timeline.m_links[m_state.links];
    view.servers.reserve(m_state.serverCount);
    for (std::uint8_t i = 0; i < m_state.serverCount; ++i) {
        const ServerState &state = m_state.servers[i];
        ServerView &server = view.servers.emplace_back();
        static_cast<ServerVariables &>(server) = state;
        server.id = NodeId{i};
        server.name = m_timeline.m_names->servers[i];
        server.traits = m_timeline.m_traits;
        server.log = line(state.line).prefix(state.status.lastLogIndex);
        server.log.beginAt(std::max(server.log.firstIndex(), state.status.firstLogIndex));
        server.status.lastLogTerm = server.log.lastTerm();
    }
    view.members = readMembers(view.servers, m_timeline.m_voters);
    view.voters = view.members.allVoters();
    view.clients.reserve(m_state.clientCount);
    for (std::uint8_t i = 0; i < m_state.clientCount; ++i) {
        const ClientState &state = m_state.clients[i];
        view.clients.push_back({Names::clientId(i), m_timeline.m_names->clients[i], state.status,
                                state.command == 0 ? std::string() : command(state.command)->text,
                                state.timer.due.isNever() ? TimerView{} : state.timer});
    }
    auto buried = m_state.flights.forEachListed(m_state.now, [&](const FlightState &flight) {
        view.inFlight.push_back(m_timeline.viewOf(flight));
    });
    if (!buried.empty())
        view.buried = std::make_shared<const Buried>(shared(), m_state.flights, std::move(buried));
    view.history = history();
    return view;
}

ClientQueue Timeline::Reading::queueOf(std::size_t client) const
{
    const ClientStatus &status = m_state.clients[client].status;
    ClientQueue queue{status.waiting, {}};
    if (!status.open || client >= m_timeline.m_queued.size())
        return queue;
    const QueuedFacts::Published &all = m_timeline.m_queued[client];
    const std::size_t first =
        all.countWhile([&](const QueuedFact &one) { return one.op <= status.op; });
    const std::size_t end =
        all.countWhile([&](const QueuedFact &one) { return one.since <= m_moment.number; });
    if (first >= end || all[first].op != status.op + 1)
        return queue;
    queue.count = std::max(queue.count, end - first);
    for (std::size_t i = first; i < std::min(end, first + ClientQueue::kMostNamed); ++i)
        if (all[i].command && all[i].op == status.op + 1 + queue.next.size())
            queue.next.push_back(all[i].command);
    return queue;
}

ViewHistory Timeline::Reading::history() const
{
    ViewHistory history;
    history.firstVoters = m_timeline.m_voters;
    const auto [committed, committedLine] = m_state.highestCommit();
    if (const Log &log = line(committedLine); committed != Index{} && !log.isForgotten(committed))
        history.committed = log.prefix(committed);
    if (m_timeline.hasLedger())
        history.ledger = {shared(), m_state.ledgerRows};
    history.answers.resize(m_state.clientCount);
    for (std::size_t i = 0; i < m_state.clientCount; ++i) {
        const ClientState &client = m_state.clients[i];
        history.queues.push_back(queueOf(i));
        if (client.lastCommand == 0)
            continue;
        const MessagePtr message = m_timeline.messageOf(client.lastReply);
        const auto *reply = std::get_if<ClientReply>(&message->body);
        const CommandPtr &asked = command(client.lastCommand);
        if (reply && reply->outcome == Outcome::Ok && reply->op == asked->op)
            history.answers[i] = {asked, reply->value, client.took,
                                  asked->op == client.status.op ? m_timeline.timeInQueue(
                                      Names::clientId(i), asked->op, client.opened)
                                                                : Duration{}};
    }
    return history;
}

Duration Timeline::timeInQueue(NodeId client, std::uint64_t op, Instant sent) const
{
    constexpr Duration kShortest = Duration::millis(100);
    if (client.clientPlace() >= m_queued.size() || sent.isNever())
        return {};
    const QueuedFacts::Published &all = m_queued[client.clientPlace()];
    const std::size_t count = all.countWhile([op](const QueuedFact &one) { return one.op <= op; });
    if (count == 0)
        return {};
    const QueuedFact &last = all[count - 1];
    const bool isLong = (last.op == op || !last.command) && last.at <= sent - kShortest;
    return isLong ? sent - last.at : Duration{};
}

const TimelineChunk &Timeline::chunk(std::uint64_t place) const
{
    return place < m_chunks.size() ? *m_chunks[place] : *m_open->chunk;
}

const std::vector<Moment> &Timeline::openMoments() const
{
    const std::scoped_lock lock(m_open->reading);
    std::vector<Moment> &moments = m_open->moments;
    if (moments.empty()) {
        moments.reserve(m_open->chunk->count);
        forEach(m_open->chunk->first, m_end, [&](const Moment &one) { moments.push_back(one); });
    }
    return moments;
}

TimelineChunk Timeline::upTo(std::uint64_t number, State &state) const
{
    FLOTILLA_INVARIANT(number >= m_first && number < m_end, "a moment that the timeline has");
    const TimelineChunk &whole = chunkOf(number);
    Reading reading(*this, whole);
    TimelineChunk part;
    part.first = whole.first;
    part.begin = whole.begin;
    part.blocks = whole.blocks;
    part.blockBytes = whole.blockBytes;
    while (reading.next() <= number)
        part.marks |= reading.goOn().marks;
    part.count = static_cast<std::uint32_t>(number - whole.first + 1);
    part.bytes = reading.bytes();
    std::copy_if(whole.marked.begin(), whole.marked.end(), std::back_inserter(part.marked),
                 [&](const TimelineChunk::Marked &marked) { return marked.place < part.count; });
    state = reading.state();
    return part;
}

Moment Timeline::moment(std::uint64_t number) const
{
    if (m_open && number >= m_open->chunk->first)
        return openMoments()[number - m_open->chunk->first];
    return Reading(*this, chunkOf(number)).goTo(number);
}

ClusterView Timeline::at(std::uint64_t number) const
{
    FLOTILLA_INVARIANT(number >= m_first && number < m_end, "a moment that the timeline has");
    Reading reading(*this, chunkOf(number));
    reading.goTo(number);
    return reading.view();
}

ClusterView Timeline::at(Instant instant) const
{
    ClusterView view = at(lastUpTo(instant));
    view.now = std::max(view.now, instant);
    return view;
}

std::uint64_t Timeline::lastUpTo(Instant instant) const
{
    if (m_open && m_open->chunk->begin <= instant)
        return std::prev(std::ranges::upper_bound(openMoments(), instant, {}, &Moment::at))->number;
    const auto hasBegun = [&](std::uint64_t place) { return chunk(place).begin <= instant; };
    const TimelineChunk &found = chunk(lastWhere(m_first / kChunk, (m_end - 1) / kChunk, hasBegun));
    Reading reading(*this, found);
    std::uint64_t last = found.first;
    for (std::uint32_t i = 0; i < found.count; ++i) {
        const Moment &moment = reading.goOn();
        if (moment.at > instant)
            break;
        last = moment.number;
    }
    return last;
}

std::optional<std::uint64_t> Timeline::next(std::uint64_t after, Marks marks) const
{
    for (std::uint64_t at = std::max(after + 1, m_first); at < m_end;) {
        const TimelineChunk &here = chunkOf(at);
        const std::uint64_t end = here.first + here.count;
        if (here.marks.touches(marks)) {
            Reading reading(*this, here);
            for (reading.goTo(at); at < end; ++at)
                if (reading.goTo(at).marks.touches(marks))
                    return at;
        }
        at = end;
    }
    return std::nullopt;
}

std::optional<std::uint64_t> Timeline::previous(std::uint64_t before, Marks marks) const
{
    for (std::uint64_t end = std::min(before, m_end); end > m_first;) {
        const TimelineChunk &here = chunkOf(end - 1);
        std::optional<std::uint64_t> found;
        if (here.marks.touches(marks)) {
            Reading reading(*this, here);
            for (std::uint64_t at = here.first; at < end; ++at)
                if (reading.goTo(at).marks.touches(marks))
                    found = at;
        }
        if (found)
            return found;
        end = here.first;
    }
    return std::nullopt;
}

void Timeline::forEach(std::uint64_t from, std::uint64_t to, const Visit &visit) const
{
    for (std::uint64_t at = std::max(from, m_first); at < std::min(to, m_end);) {
        const TimelineChunk &here = chunkOf(at);
        Reading reading(*this, here);
        for (const std::uint64_t end = std::min({here.first + here.count, to, m_end}); at < end;
             ++at)
            visit(reading.goTo(at));
    }
}

void Timeline::forEachView(std::uint64_t from, std::uint64_t to, const VisitView &visit) const
{
    for (std::uint64_t at = std::max(from, m_first); at < std::min(to, m_end);) {
        const TimelineChunk &here = chunkOf(at);
        Reading reading(*this, here);
        for (const std::uint64_t end = std::min({here.first + here.count, to, m_end}); at < end;
             ++at) {
            const Moment &moment = reading.goTo(at);
            if (!visit(moment, reading.view()))
                return;
        }
    }
}

void Timeline::forEachMarked(std::uint64_t from, std::uint64_t to, Marks marks,
                             const Visit &visit) const
{
    for (std::uint64_t at = std::max(from, m_first); at < std::min(to, m_end);) {
        const TimelineChunk &here = chunkOf(at);
        if (here.marks.touches(marks))
            for (const TimelineChunk::Marked &marked : here.marked) {
                const std::uint64_t number = here.first + marked.place;
                if (number < from || number >= to || !marked.marks.touches(marks))
                    continue;
                Moment moment;
                if (marked.micros == TimelineChunk::Marked::kMostMicros
                    || marked.term == TimelineChunk::Marked::kMostTerm) {
                    visit(this->moment(number));
                    continue;
                }
                moment.number = number;
                moment.at = here.begin + Duration{marked.micros};
                moment.marks = marked.marks;
                moment.who = marked.who;
                moment.term = Term{marked.term};
                visit(moment);
            }
        at = here.first + here.count;
    }
}

void Timeline::forEachPassage(std::uint64_t from, std::uint64_t to, const VisitPassage &visit,
                              Passages which) const
{
    std::map<std::uint32_t, Passage> passages;
    for (std::uint64_t at = std::max(from, m_first); at < std::min(to, m_end);) {
        const TimelineChunk &here = chunkOf(at);
        Reading reading(*this, here);
        const auto take = [&](const FlightState &flight, Fate fate) {
            Passage &passage = passages[flight.id];
            if (!passage.message) {
                passage.id = flight.id;
                passage.message = messageOf(flight);
                passage.sent = flight.sent;
                passage.sentMoment = at;
            }
            passage.due = flight.arrives;
            passage.fate = fate;
            passage.endMoment = at;
            passage.ended = reading.state().now;
        };
        while (reading.next() < at)
            reading.goOn();
        if (passages.empty() && which == Passages::All)
            reading.state().flights.forEach(
                [&](const FlightState &flight) { take(flight, Fate::UnderWay); });
        reading.watch(take);
        for (const std::uint64_t end = std::min({here.first + here.count, to, m_end}); at < end;
             ++at)
            reading.goOn();
    }
    for (const auto &[id, passage] : passages)
        visit(passage);
}

void Timeline::forEachStanding(std::uint64_t from, std::uint64_t to,
                               const VisitStanding &visit) const
{
    std::array<std::optional<Standing>, kMaxServers> known;
    for (std::uint64_t at = std::max(from, m_first); at < std::min(to, m_end);) {
        const TimelineChunk &here = chunkOf(at);
        Reading reading(*this, here);
        for (const std::uint64_t end = std::min({here.first + here.count, to, m_end}); at < end;
             ++at) {
            const Moment &moment = reading.goTo(at);
            const State &state = reading.state();
            for (std::uint8_t i = 0; i < state.serverCount; ++i) {
                const ServerState &server = state.servers[i];
                const Standing now{NodeId{i},          server.status.currentTerm,
                                   server.status.role, server.status.commitIndex,
                                   server.up,          server.paused,
                                   server.isBlocked()};
                if (known[i] == now)
                    continue;
                known[i] = now;
                visit(moment, now);
            }
        }
    }
}

std::vector<LedgerRow> Timeline::ledger(std::uint64_t number) const
{
    const std::uint32_t count = moment(number).ledgerRows;
    std::vector<LedgerRow> rows;
    rows.reserve(count);
    for (std::uint32_t place = 0; place < count; ++place)
        rows.push_back(ledgerRow(place));
    return rows;
}

LedgerRow Timeline::ledgerRow(std::uint32_t place) const
{
    const std::size_t first = m_firstRows->size();
    if (place < first)
        return (*m_firstRows)[place];
    const LedgerFact &fact = m_ledger[place - first];
    return {fact.index, (*m_logs)[fact.line]->at(fact.index), m_names->of(fact.leader),
            fact.leaderTerm, fact.committedAt};
}

Index Timeline::ledgerIndex(std::uint32_t place) const
{
    const std::size_t first = m_firstRows->size();
    return place < first ? (*m_firstRows)[place].index : m_ledger[place - first].index;
}

const RunStory &Timeline::story() const
{
    static const RunStory kEmpty;
    return m_story ? *m_story : kEmpty;
}

const std::vector<RaftOptions> &Timeline::options(std::uint64_t number) const
{
    std::size_t last = m_options.size() - 1; // the first one holds from the beginning
    while (last > 0 && m_options[last]->since > number)
        --last;
    return m_options[last]->servers;
}

} // namespace flotilla
