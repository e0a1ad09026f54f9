#include "model/timeline_codec.h"

#include "core/options.h"

#include <type_traits>

namespace flotilla::timeline {

namespace {

// What changed of a server: the common things in the first byte, in this order.
constexpr std::uint8_t kTimerFromNow = 1; ///< the timer was set now
constexpr std::uint8_t kCommit = 2;       ///< commitIndex
constexpr std::uint8_t kAppliedAll = 4;   ///< lastApplied is commitIndex
constexpr std::uint8_t kLogGrew = 8;      ///< lastLogIndex
constexpr std::uint8_t kPeerFollows = 16; ///< the peer's matchIndex, and nextIndex right after it
constexpr std::uint8_t kSeldom = 32;      ///< more: see writeSeldom

// What else changed of a server. The bits of forEachVariable follow, in its order.
constexpr std::uint64_t kProgress = 1;
constexpr std::uint64_t kLine = 2;

// What changed of a client.
constexpr std::uint8_t kServer = 1;
constexpr std::uint8_t kOpenUnknown = 2;
constexpr std::uint8_t kOp = 4;
constexpr std::uint8_t kWaiting = 8;
constexpr std::uint8_t kAnswered = 16;
constexpr std::uint8_t kLastIndex = 32;
constexpr std::uint8_t kRedirected = 64;
constexpr std::uint8_t kCommand = 128;

// A message's first byte, beside its kind.
constexpr std::uint8_t kArrives = 8;
constexpr std::uint8_t kDoomed = 16;
constexpr std::uint8_t kLost = 32;
constexpr std::uint8_t kOtherTerm = 64;
constexpr std::uint8_t kRepeated = 128; ///< The number FlightState::repeated follows.

// The receiver's byte of a message that a turn sends has room for the usual values of that number.
constexpr std::uint8_t kRepeatsAll = 128;
constexpr std::uint8_t kRepeatsAllButLast = 64;
static_assert(kEndpoints <= kRepeatsAllButLast);

/// Returns the value of FlightState::repeated for a message that is a repeat.
std::uint32_t mostRepeatedIn(const FlightState &flight)
{
    return flight.kind == MessageKind::AppendEntries ? flight.b : 1;
}

std::uint8_t byteOf(std::optional<NodeId> id)
{
    return id ? id->value : 0xff;
}
std::optional<NodeId> idOf(std::uint8_t byte)
{
    return byte == 0xff ? std::nullopt : std::optional(NodeId{byte});
}
bool hasPeerChanged(const Status &before, const Status &now)
{
    std::uint32_t differ = 0;
    now.peers.forEach([&](NodeId peer) {
        differ |= (before.nextIndex[peer.value].value ^ now.nextIndex[peer.value].value)
                  | (before.matchIndex[peer.value].value ^ now.matchIndex[peer.value].value);
    });
    return differ != 0;
}

void writeProgress(ByteWriter &out, const Status &before, const Status &now)
{
    std::uint32_t peers = 0;
    for (std::size_t i = 0; i < kMaxServers; ++i)
        if (before.nextIndex[i] != now.nextIndex[i] || before.matchIndex[i] != now.matchIndex[i])
            peers |= 1U << i;
    out.number(peers);
    for (std::size_t i = 0; i < kMaxServers; ++i)
        if ((peers >> i & 1U) != 0) {
            out.difference(now.nextIndex[i].value, before.nextIndex[i].value);
            out.difference(now.matchIndex[i].value, before.matchIndex[i].value);
        }
}

void readProgress(ByteReader &in, Status &status)
{
    const std::uint64_t peers = in.number();
    for (std::size_t i = 0; i < kMaxServers; ++i)
        if ((peers >> i & 1U) != 0) {
            status.nextIndex[i].value = in.from(status.nextIndex[i].value);
            status.matchIndex[i].value = in.from(status.matchIndex[i].value);
        }
}

/// Writes a variable of forEachVariable. A new type needs a branch here and in readVariable.
template <typename Value>
void writeVariable(ByteWriter &out, const Value &value, Instant at)
{
    if constexpr (std::is_same_v<Value, TimerView>) {
        writeInstant(out, value.set, at);
        writeInstant(out, value.due, at);
    } else if constexpr (std::is_same_v<Value, Instant>) {
        writeInstant(out, value, at);
    } else if constexpr (std::is_same_v<Value, DiskRef>) {
        writeDisk(out, value, at);
    } else if constexpr (std::is_same_v<Value, Duration>) {
        out.signedNumber(value.micros);
    } else if constexpr (std::is_same_v<Value, std::optional<NodeId>>) {
        out.byte(byteOf(value));
    } else if constexpr (std::is_same_v<Value, NodeSet>) {
        out.number(value.bits());
    } else if constexpr (std::is_same_v<Value, Term> || std::is_same_v<Value, Index>) {
        out.number(value.value);
    } else {
        static_assert(std::is_integral_v<Value> || std::is_enum_v<Value>);
        out.number(static_cast<std::uint64_t>(value));
    }
}

template <typename Value>
void readVariable(ByteReader &in, Value &value, Instant at)
{
    if constexpr (std::is_same_v<Value, TimerView>)
        value = {readInstant(in, at), readInstant(in, at)};
    else if constexpr (std::is_same_v<Value, Instant>)
        value = readInstant(in, at);
    else if constexpr (std::is_same_v<Value, DiskRef>)
        value = readDisk(in, at);
    else if constexpr (std::is_same_v<Value, Duration>)
        value.micros = in.signedNumber();
    else if constexpr (std::is_same_v<Value, std::optional<NodeId>>)
        value = idOf(in.byte());
    else if constexpr (std::is_same_v<Value, NodeSet>)
        value = NodeSet::ofBits(in.small());
    else if constexpr (std::is_same_v<Value, Term> || std::is_same_v<Value, Index>)
        value.value = static_cast<decltype(value.value)>(in.number());
    else
        value = static_cast<Value>(in.number());
}

/// Writes all remaining differences: one bit for each that there is, then their values.
void writeSeldom(ByteWriter &out, ServerState &before, const ServerVariables &now,
                 std::uint32_t line, Instant at)
{
    const Status &old = before.status;
    std::uint64_t changed = line != before.line ? kLine : 0;
    if (old.nextIndex != now.status.nextIndex || old.matchIndex != now.status.matchIndex)
        changed |= kProgress; // also of servers that are peers no more
    std::uint64_t bit = kLine;
    forEachVariable(
        [&](const auto &was, const auto &is) {
            bit <<= 1;
            changed |= was != is ? bit : 0;
        },
        before, now);
    out.number(changed);
    if (changed & kProgress)
        writeProgress(out, old, now.status);
    if (changed & kLine)
        out.number(line);
    forEachVariable(
        [&](const auto &was, const auto &is) {
            if (was != is)
                writeVariable(out, is, at);
        },
        before, now);
    before = {now, line};
}

void readSeldom(ByteReader &in, ServerState &server, Instant at)
{
    const std::uint64_t changed = in.number();
    if (changed & kProgress)
        readProgress(in, server.status);
    if (changed & kLine)
        server.line = in.small();
    std::uint64_t bit = kLine;
    forEachVariable(
        [&](auto &value) {
            bit <<= 1;
            if (changed & bit)
                readVariable(in, value, at);
        },
        server);
}

/// Where the numbers of a sender's messages are expected.
struct Expected {
    std::uint32_t lastLogIndex = 0;
    std::uint32_t commitIndex = 0;
    std::uint32_t line = 0;
    std::uint32_t command = 0;
    Term term;
};

Expected expectedOf(NodeId from, const State &state)
{
    if (from.isClient())
        return {0, 0, 0, state.clients[from.clientPlace()].command, {}};
    if (!from.isServer())
        return {};
    const ServerState &server = state.servers[from.value];
    return {server.status.lastLogIndex.value, server.status.commitIndex.value, server.line, 0,
            server.status.currentTerm};
}

void writeBody(ByteWriter &out, const FlightState &f, const Expected &expected)
{
    const auto back = [&](std::uint32_t index) {
        return ByteWriter::folded(std::int64_t{expected.lastLogIndex} - std::int64_t{index});
    };
    switch (f.kind) {
    case MessageKind::RequestVote:
        out.number(back(f.a) << 1 | (f.c != expected.line ? 1U : 0U));
        if (f.c != expected.line)
            out.number(f.c);
        return;
    case MessageKind::RequestVoteReply:
        out.byte(f.bits);
        return;
    case MessageKind::AppendEntries: {
        const bool otherLine = f.c != expected.line;
        const bool otherCommit = f.d != expected.commitIndex;
        const bool hasRound = f.wide != 0 || f.lease != 0;
        out.number(back(f.a));
        out.number(std::uint64_t{f.b} << 3 | (hasRound ? 4U : 0U) | (otherLine ? 2U : 0U)
                   | (otherCommit ? 1U : 0U));
        if (otherLine)
            out.number(f.c);
        if (otherCommit)
            out.difference(f.d, expected.commitIndex);
        if (hasRound)
            out.number(f.wide << 1 | (f.lease != 0 ? 1U : 0U));
        if (f.lease != 0)
            out.number(f.lease);
        return;
    }
    case MessageKind::AppendEntriesReply:
        out.number(back(f.a) << 3 | f.bits);
        if ((f.bits & 2) != 0) {
            out.number(f.b);
            out.number(f.wide);
        }
        if ((f.bits & 4) != 0)
            out.number(f.c);
        return;
    case MessageKind::ClientRequest:
        out.difference(f.a, expected.command);
        return;
    case MessageKind::ClientReply:
        out.byte(f.bits);
        out.number(f.wide);
        out.difference(f.a, expected.commitIndex);
        out.byte(static_cast<std::uint8_t>(f.b));
        return;
    case MessageKind::Odd:
        out.number(f.a);
        return;
    case MessageKind::None:
        return;
    }
}

void readBody(ByteReader &in, FlightState &f, const Expected &expected)
{
    const auto index = [&](std::uint64_t folded) {
        return static_cast<std::uint32_t>(expected.lastLogIndex - ByteReader::unfolded(folded));
    };
    switch (f.kind) {
    case MessageKind::RequestVote: {
        const std::uint64_t value = in.number();
        f.a = index(value >> 1);
        f.c = (value & 1) != 0 ? in.small() : expected.line;
        return;
    }
    case MessageKind::RequestVoteReply:
        f.bits = in.byte();
        return;
    case MessageKind::AppendEntries: {
        f.a = index(in.number());
        const std::uint64_t value = in.number();
        f.b = static_cast<std::uint32_t>(value >> 3);
        f.c = (value & 2) != 0 ? in.small() : expected.line;
        f.d = (value & 1) != 0 ? in.from(expected.commitIndex) : expected.commitIndex;
        const std::uint64_t round = (value & 4) != 0 ? in.number() : 0;
        f.wide = round >> 1;
        f.lease = (round & 1) != 0 ? in.number() : 0;
        return;
    }
    case MessageKind::AppendEntriesReply: {
        const std::uint64_t value = in.number();
        f.bits = value & 7;
        f.a = index(value >> 3);
        if ((f.bits & 2) != 0) {
            f.b = in.small();
            f.wide = in.number();
        }
        f.c = (f.bits & 4) != 0 ? in.small() : 0;
        return;
    }
    case MessageKind::ClientRequest:
        f.a = in.from(expected.command);
        return;
    case MessageKind::ClientReply:
        f.bits = in.byte();
        f.wide = in.number();
        f.a = in.from(expected.commitIndex);
        f.b = in.byte();
        return;
    case MessageKind::Odd:
        f.a = in.small();
        return;
    case MessageKind::None:
        return;
    }
}

} // namespace

void writeInstant(ByteWriter &out, Instant instant, Instant now)
{
    if (instant.isNever())
        out.number(0);
    else
        out.number(ByteWriter::folded(instant.micros - now.micros) + 1);
}

Instant readInstant(ByteReader &in, Instant now)
{
    const std::uint64_t value = in.number();
    return value == 0 ? Instant::never() : Instant{now.micros + ByteReader::unfolded(value - 1)};
}

bool writeServer(ByteWriter &out, ServerState &before, const ServerVariables &now,
                 std::uint32_t line, Instant at, NodeId peer)
{
    out.need(kMostBytesOfOne);
    const std::size_t start = out.at();
    out.byte(0);
    std::uint8_t common = 0;
    Status &old = before.status;
    const Status &status = now.status;
    if (now.timer.set == at && now.timer != before.timer && now.timer.due >= at
        && !now.timer.due.isNever()) {
        common |= kTimerFromNow;
        out.number(static_cast<std::uint64_t>((now.timer.due - at).micros));
        before.timer = now.timer;
    }
    if (status.commitIndex != old.commitIndex) {
        common |= kCommit;
        out.difference(status.commitIndex.value, old.commitIndex.value);
        old.commitIndex = status.commitIndex;
    }
    if (status.lastApplied != old.lastApplied && status.lastApplied == status.commitIndex) {
        common |= kAppliedAll;
        old.lastApplied = status.lastApplied;
    }
    if (status.lastLogIndex > old.lastLogIndex) {
        common |= kLogGrew;
        out.number(status.lastLogIndex.value - old.lastLogIndex.value);
        old.lastLogIndex = status.lastLogIndex;
    }
    if (status.peers.contains(peer)) {
        const Index match = status.matchIndex[peer.value];
        if (match != old.matchIndex[peer.value] && status.nextIndex[peer.value] == match.next()) {
            common |= kPeerFollows;
            out.difference(old.lastLogIndex.value, match.value);
            old.matchIndex[peer.value] = match;
            old.nextIndex[peer.value] = match.next();
        }
    }
    bool hasMore = line != before.line || hasPeerChanged(old, status);
    forEachVariable([&](const auto &was, const auto &is) { hasMore = hasMore || was != is; },
                    before, now);
    if (hasMore) {
        common |= kSeldom;
        writeSeldom(out, before, now, line, at);
    }
    out[start] = common;
    return common != 0;
}

void readServer(ByteReader &in, ServerState &server, Instant at, NodeId peer)
{
    Status &status = server.status;
    const std::uint8_t common = in.byte();
    if (common & kTimerFromNow)
        server.timer = {at, at + Duration{static_cast<std::int64_t>(in.number())}};
    if (common & kCommit)
        status.commitIndex.value = in.from(status.commitIndex.value);
    if (common & kAppliedAll)
        status.lastApplied = status.commitIndex;
    if (common & kLogGrew)
        status.lastLogIndex.value += in.small();
    if (common & kPeerFollows) {
        const Index match{
            static_cast<std::uint32_t>(status.lastLogIndex.value - in.signedNumber())};
        if (peer.isServer()) {
            status.matchIndex[peer.value] = match;
            status.nextIndex[peer.value] = match.next();
        }
    }
    if (common & kSeldom)
        readSeldom(in, server, at);
}

bool writeClient(ByteWriter &out, ClientState &before, const ClientStatus &now,
                 const TimerView &timer, std::uint32_t command, Instant at)
{
    out.need(kMostBytesOfOne);
    const ClientStatus old = before.status;
    const std::size_t start = out.at();
    std::uint8_t changed = 0;
    out.byte(0);
    if (now.server != old.server) {
        changed |= kServer;
        out.byte(now.server.value);
    }
    const bool hasTimer = !timer.due.isNever();
    const bool isTimerNew = hasTimer ? timer != before.timer : !before.timer.due.isNever();
    if (now.open != old.open || now.unknown != old.unknown || isTimerNew
        || now.lastOutcome != old.lastOutcome) {
        changed |= kOpenUnknown;
        out.byte(static_cast<std::uint8_t>((now.open ? 1 : 0) | (now.unknown ? 2 : 0)
                                           | (hasTimer ? 4 : 0)
                                           | (static_cast<int>(now.lastOutcome) << 3)));
        if (hasTimer) {
            out.signedNumber((timer.set - before.timer.set).micros);
            out.signedNumber((timer.due - timer.set - kClientPatience).micros);
        }
        before.timer = hasTimer ? timer : TimerView{before.timer.set};
    }
    if (now.op != old.op) {
        changed |= kOp;
        out.signedNumber(static_cast<std::int64_t>(now.op - old.op));
    }
    if (now.waiting != old.waiting) {
        changed |= kWaiting;
        out.signedNumber(static_cast<std::int64_t>(now.waiting - old.waiting));
    }
    if (now.answered != old.answered) {
        changed |= kAnswered;
        out.signedNumber(static_cast<std::int64_t>(now.answered - old.answered));
    }
    if (now.lastIndex != old.lastIndex) {
        changed |= kLastIndex;
        out.number(now.lastIndex ? std::uint64_t{now.lastIndex->value} + 1 : 0);
    }
    if (now.redirectedFrom != old.redirectedFrom) {
        changed |= kRedirected;
        out.byte(byteOf(now.redirectedFrom));
    }
    if (command != before.command) {
        changed |= kCommand;
        out.difference(command, before.command);
    }
    out[start] = changed;
    before.status = now;
    before.command = command;
    before.noteTimes(old, at);
    return changed != 0;
}

void readClient(ByteReader &in, ClientState &client, Instant at)
{
    ClientStatus &status = client.status;
    const ClientStatus old = status;
    const std::uint8_t changed = in.byte();
    if (changed & kServer)
        status.server.value = in.byte();
    if (changed & kOpenUnknown) {
        const std::uint8_t bits = in.byte();
        status.open = (bits & 1) != 0;
        status.unknown = (bits & 2) != 0;
        status.lastOutcome = static_cast<Outcome>(bits >> 3);
        client.timer.due = Instant::never();
        if ((bits & 4) != 0) {
            client.timer.set = client.timer.set + Duration{in.signedNumber()};
            client.timer.due = client.timer.set + kClientPatience + Duration{in.signedNumber()};
        }
    }
    if (changed & kOp)
        status.op += static_cast<std::uint64_t>(in.signedNumber());
    if (changed & kWaiting)
        status.waiting += static_cast<std::size_t>(in.signedNumber());
    if (changed & kAnswered)
        status.answered += static_cast<std::uint64_t>(in.signedNumber());
    if (changed & kLastIndex) {
        const std::uint64_t value = in.number();
        status.lastIndex =
            value == 0 ? std::nullopt : std::optional(Index{static_cast<std::uint32_t>(value - 1)});
    }
    if (changed & kRedirected)
        status.redirectedFrom = idOf(in.byte());
    if (changed & kCommand)
        client.command = in.from(client.command);
    client.noteTimes(old, at);
}

void writeSend(ByteWriter &out, const FlightState &flight, bool lost, const State &state)
{
    out.need(kMostBytesOfOne);
    const Expected expected = expectedOf(flight.from, state);
    const bool arrives = !flight.arrives.isNever();
    const bool otherTerm = flight.term != expected.term;
    const std::uint32_t fresh = mostRepeatedIn(flight) - flight.repeated;
    const unsigned usual = flight.repeated == 0 || fresh > 1 ? 0
                           : fresh == 0                      ? kRepeatsAll
                                                             : kRepeatsAllButLast;
    const bool hasCount = flight.repeated > 0 && usual == 0;
    out.byte(static_cast<std::uint8_t>(static_cast<unsigned>(flight.kind) | (arrives ? kArrives : 0)
                                       | (flight.doomed ? kDoomed : 0) | (lost ? kLost : 0)
                                       | (otherTerm ? kOtherTerm : 0)
                                       | (hasCount ? kRepeated : 0)));
    if (hasCount)
        out.number(flight.repeated);
    out.byte(static_cast<std::uint8_t>(flight.to.value | usual));
    if (arrives)
        out.number(static_cast<std::uint64_t>((flight.arrives - state.now).micros));
    if (otherTerm)
        out.number(flight.term.value);
    writeBody(out, flight, expected);
}

void writeNoMoreSends(ByteWriter &out)
{
    out.byte(static_cast<std::uint8_t>(MessageKind::None));
}

std::optional<Sent> readSend(ByteReader &in, NodeId from, const State &state)
{
    const std::uint8_t head = in.byte();
    Sent sent;
    FlightState &flight = sent.flight;
    flight.kind = static_cast<MessageKind>(head & 7);
    if (flight.kind == MessageKind::None)
        return std::nullopt;
    const Expected expected = expectedOf(from, state);
    flight.id = state.lastId + 1;
    flight.from = from;
    flight.sent = state.now;
    flight.doomed = (head & kDoomed) != 0;
    sent.lost = (head & kLost) != 0;
    if (head & kRepeated)
        flight.repeated = static_cast<std::uint16_t>(in.number());
    const std::uint8_t to = in.byte();
    flight.to.value = to % kRepeatsAllButLast;
    if (head & kArrives)
        flight.arrives = state.now + Duration{static_cast<std::int64_t>(in.number())};
    flight.term = head & kOtherTerm ? Term{in.number()} : expected.term;
    readBody(in, flight, expected);
    if (to >= kRepeatsAllButLast)
        flight.repeated =
            static_cast<std::uint16_t>(mostRepeatedIn(flight) - (to & kRepeatsAll ? 0 : 1));
    return sent;
}

void writeFlight(ByteWriter &out, const FlightState &flight, Instant now)
{
    out.need(kMostBytesOfOne);
    out.byte(static_cast<std::uint8_t>(static_cast<unsigned>(flight.kind)
                                       | (flight.doomed ? kDoomed : 0)
                                       | (flight.repeated > 0 ? kRepeated : 0)));
    if (flight.repeated > 0)
        out.number(flight.repeated);
    out.number(flight.id);
    out.byte(flight.from.value);
    out.byte(flight.to.value);
    out.number(flight.term.value);
    writeInstant(out, flight.sent, now);
    writeInstant(out, flight.arrives, now);
    out.number(static_cast<std::uint64_t>(flight.delay.micros));
    out.number(static_cast<std::uint64_t>(flight.flown.micros));
    writeBody(out, flight, {});
}

FlightState readFlight(ByteReader &in, Instant now)
{
    FlightState flight;
    const std::uint8_t head = in.byte();
    flight.kind = static_cast<MessageKind>(head & 7);
    flight.doomed = (head & kDoomed) != 0;
    if (head & kRepeated)
        flight.repeated = static_cast<std::uint16_t>(in.number());
    flight.id = in.small();
    flight.from.value = in.byte();
    flight.to.value = in.byte();
    flight.term.value = in.number();
    flight.sent = readInstant(in, now);
    flight.arrives = readInstant(in, now);
    flight.delay.micros = static_cast<std::int64_t>(in.number());
    flight.flown.micros = static_cast<std::int64_t>(in.number());
    readBody(in, flight, {});
    return flight;
}

void writeState(ByteWriter &out, const State &state)
{
    out.need(kMostBytesOfOne);
    out.number(static_cast<std::uint64_t>(state.now.micros));
    out.number(state.seq);
    out.number(state.lastId);
    out.number(state.links);
    out.number(state.ledgerRows);
    out.number(state.committed.value);
    out.number(state.committedLine);
    out.byte(state.serverCount);
    out.byte(state.clientCount);
    for (std::size_t i = 0; i < state.serverCount; ++i) {
        ServerState none;
        writeServer(out, none, state.servers[i], state.servers[i].line, state.now, {});
    }
    for (std::size_t i = 0; i < state.clientCount; ++i) {
        ClientState none;
        const ClientState &client = state.clients[i];
        writeClient(out, none, client.status, client.timer, client.command, state.now);
        out.need(kMostBytesOfOne);
        out.signedNumber(client.timer.set.micros);
        out.signedNumber(client.opened.isNever() ? -1 : client.opened.micros);
        out.signedNumber(client.took.micros);
        out.number(client.lastCommand);
        if (client.lastCommand != 0)
            writeFlight(out, client.lastReply, state.now);
    }
    std::uint64_t count = 0;
    state.flights.forEachLoose([&](const FlightState &) { ++count; });
    out.need(kMostBytesOfOne);
    out.number(count);
    state.flights.forEachLoose(
        [&](const FlightState &flight) { writeFlight(out, flight, state.now); });
}

State readState(ByteReader &in, const FlightBlocks &blocks)
{
    State state;
    state.flights = Flights(blocks);
    state.now.micros = static_cast<std::int64_t>(in.number());
    state.seq = in.number();
    state.lastId = in.small();
    state.links = in.small();
    state.ledgerRows = in.small();
    state.committed = Index{in.small()};
    state.committedLine = in.small();
    state.serverCount = in.byte();
    state.clientCount = in.byte();
    for (std::size_t i = 0; i < state.serverCount; ++i)
        readServer(in, state.servers[i], state.now, {});
    for (std::size_t i = 0; i < state.clientCount; ++i) {
        ClientState &client = state.clients[i];
        readClient(in, client, state.now);
        client.timer.set = Instant{in.signedNumber()};
        const std::int64_t opened = in.signedNumber();
        client.opened = opened < 0 ? Instant::never() : Instant{opened};
        client.took = Duration{in.signedNumber()};
        client.lastCommand = in.small();
        if (client.lastCommand != 0)
            client.lastReply = readFlight(in, state.now);
    }
    for (std::uint64_t count = in.number(); count > 0; --count)
        state.flights.add(readFlight(in, state.now));
    return state;
}

} // namespace flotilla::timeline
