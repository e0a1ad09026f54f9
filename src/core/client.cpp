#include "core/client.h"

#include "core/hash.h"

#include <algorithm>

namespace flotilla {

namespace {

constexpr Status kNoStatus;

} // namespace

Client::Client(NodeId self, std::string name, std::vector<NodeId> servers, NodeId first,
               std::uint64_t firstOp, ClientOptions options)
    : m_self(self), m_name(std::move(name)), m_servers(std::move(servers)), m_nextOp(firstOp),
      m_options(options)
{
    m_status.server = first;
}

void Client::step(ClientInput input, Instant now, Effects &effects)
{
    m_now = now;
    m_effects = &effects;
    std::visit([this](const auto &what) { take(what); }, input);
    m_status.waiting = m_waiting.size();
    m_effects = nullptr;
}

void Client::addServer(NodeId server)
{
    if (std::ranges::find(m_servers, server) == m_servers.end())
        m_servers.push_back(server);
}

void Client::take(const Submit &submit)
{
    m_waiting.push({submit.text, submit.at});
    if (!m_open)
        openNext();
}

void Client::take(const Asked &asked)
{
    m_status.server = asked.server;
    m_isSpokenFor = true;
    if (!m_open || m_open->op != asked.command->op)
        open(asked.command);
}

/// No answer in time, or the end of a pause: the next server is asked.
void Client::take(const TimerDue &)
{
    m_timerDue = Instant::never();
    if (!m_open)
        return;
    if (!m_pausing) {
        m_status.unknown = true;
        avoidIf(ClientOptions::Retry::All);
    }
    m_status.redirectedFrom.reset(); // nobody sends it there
    tryNextServer();
    ask();
}

void Client::take(const Received &received)
{
    m_effects->notes.emplace_back(NoteReceived{received.message, Verdict::Plain}, kNoStatus);
    const auto *reply = std::get_if<ClientReply>(&received.message->body);
    if (!reply || !m_open || reply->op != m_open->op)
        return; // an answer to a command that has been answered
    if (reply->outcome == Outcome::Redirect) {
        if (received.message->from != m_status.server || m_pausing)
            return; // from a server that it no longer asks
        m_status.redirectedFrom = received.message->from;
        if (m_isSpokenFor)
            return;
        if (reply->leader && *reply->leader != m_status.server) {
            follow(*reply->leader);
        } else {
            m_pausing = true;
            m_timerSet = m_now;
            m_timerDue = m_now + kClientPause;
        }
        return;
    }
    m_effects->notes.emplace_back(NoteReturned{m_open, reply->outcome, reply->value}, kNoStatus);
    m_status.lastIndex = committedAt(*m_open, reply->value);
    m_open.reset();
    m_pausing = false;
    m_timerDue = Instant::never();
    m_status.open = m_status.unknown = false;
    m_status.server = received.message->from; // "and stays there"
    ++m_status.answered;
    m_status.lastOutcome = reply->outcome;
    openNext();
}

void Client::openNext()
{
    if (m_waiting.empty())
        return;
    Waiting next = m_waiting.take();
    open(makeCommand(std::move(next.text), m_name, m_nextOp++));
    m_isSpokenFor = false;
    if (next.at)
        m_status.server = *next.at;
    ask();
}

void Client::open(CommandPtr command)
{
    m_open = std::move(command);
    m_status.op = m_open->op;
    m_status.open = true;
    m_status.redirectedFrom.reset();
    m_asked = m_avoided = {};
    m_effects->notes.emplace_back(NoteInvoked{m_open}, kNoStatus);
}

void Client::ask()
{
    m_pausing = false;
    m_timerSet = m_now;
    m_timerDue = m_now + m_options.timeout;
    if (m_asked.contains(m_status.server))
        avoidIf(ClientOptions::Retry::Twice);
    m_asked.insert(m_status.server);
    m_effects->sends.push_back(makeMessage(m_self, m_status.server, Term{}, ClientRequest{m_open}));
}

/// A deposed or crashed leader may still have followers that name it. So a client that follows every
/// redirect may never reach the servers behind them.
void Client::follow(NodeId leader)
{
    if (m_options.asksEveryServer())
        addServer(leader);
    if (m_asked.size() >= m_servers.size() && m_avoided.contains(leader))
        m_asked = m_avoided = {};
    if (m_avoided.contains(leader)) {
        m_status.redirectedFrom.reset();
        tryNextServer();
    } else {
        m_status.server = leader;
        avoidIf(ClientOptions::Retry::All);
    }
    ask();
}

/// Avoids the current server for the rest of the round, if the client has the option `retry`.
void Client::avoidIf(ClientOptions::Retry retry)
{
    if (m_options.retry == retry)
        m_avoided.insert(m_status.server);
}

void Client::tryNextServer()
{
    if (!m_options.asksEveryServer() || m_asked.size() >= m_servers.size())
        m_asked = m_avoided = {};
    auto next = std::ranges::find(m_servers, m_status.server);
    do {
        next = next == m_servers.end() || next + 1 == m_servers.end() ? m_servers.begin() : next + 1;
    } while (m_asked.contains(*next));
    m_status.server = *next;
}

std::uint64_t Client::stateHash() const
{
    return fingerprint(m_status.server.value, m_status.open, m_status.unknown, m_nextOp,
                       m_waiting.size(), m_status.answered, m_pausing, m_timerDue.micros);
}

} // namespace flotilla
