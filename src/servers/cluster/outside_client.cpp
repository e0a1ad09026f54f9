#include "servers/cluster/outside_client.h"

#include "core/key_value.h"
#include "servers/link/listener.h"

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

/// A cluster that sends nothing for so long is gone. One that is paused says so more often
/// (ClientPorts).
constexpr std::chrono::seconds kSilence{30};
/// Outlasts a slow save, during which the cluster sends nothing.
constexpr std::chrono::seconds kPostponement{2};

} // namespace

OutsideClient::OutsideClient(quint16 port, RunKey key, QObject *parent)
    : QObject(parent), m_givenPort(port), m_key(std::move(key)), m_timer(this),
      m_silence(kSilence, this)
{
    m_clock.start();
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (m_session != 0)
            step(TimerDue{});
        else if (m_client)
            askForSession();
        else
            Q_EMIT failed(tr("the program at this port is not a Flotilla cluster"));
    });
    connect(&m_silence, &AwakeTimeout::expired, this,
            [this] { Q_EMIT failed(tr("no server has replied for %1 s").arg(kSilence.count())); });
    askForSession();
}

PeerLink *OutsideClient::dial(const Hello &hello, quint16 port)
{
    PeerLink *link = PeerLink::dial(port, hello, {m_key}, this);
    connect(link, &PeerLink::established, this, [this] { ++m_copies; }); // it sends what waits
    connect(link, &PeerLink::frameArrived, this,
            [this, link](const Frame &frame) { take(link, frame.message); });
    connect(link, &PeerLink::broken, this, [this, link](const QString &why) {
        if (link->hasMetOtherKey())
            Q_EMIT keyRefused();
        else
            takeBreak(link->peer(), why);
    });
    connect(link, &PeerLink::closed, this, [this, link] {
        std::ranges::replace(m_links, link, nullptr);
        link->deleteLater();
    });
    return link;
}

void OutsideClient::takeBreak(NodeId server, const QString &why)
{
    if (!m_client)
        return Q_EMIT failed(why);
    if (m_timer.isActive() && (m_session == 0 || server == status().server))
        m_timer.start(std::chrono::milliseconds(kClientPause.micros / 1000)); // no answer will come
    if (m_session == 0 || m_refusing.contains(server))
        return;
    m_refusing.insert(server);
    if (m_refusing.size() == m_names.servers.size()) {
        m_lacksMajority = false;
        Q_EMIT clusterLost(static_cast<int>(kSilence.count()));
    }
}

void OutsideClient::take(PeerLink *link, const MessagePtr &message)
{
    const auto *reply = std::get_if<ClientReply>(&message->body);
    if (!reply)
        return;
    if (reply->op == 0 && reply->outcome == Outcome::Redirect) { // ClientPorts::postponeRetry
        if (m_session != 0 && m_timer.isActive()) {
            m_postponed.setRemainingTime(kPostponement);
            m_timer.start(kPostponement);
        }
        return;
    }
    if (reply->op == 0 && reply->outcome != Outcome::Ok && m_session != 0) {
        // ClientPorts::tellOfMajority
        const bool lacks = reply->outcome == Outcome::Fail && status().open;
        if (!std::exchange(m_lacksMajority, lacks) && lacks)
            Q_EMIT majorityLost();
        return;
    }
    m_silence.restart();
    m_refusing = {};
    if (m_session == 0)
        join(link, *reply);
    else if (reply->op == 0)
        learnServers(reply->value);
    else if (reply->outcome == Outcome::Unknown && status().open && reply->op == status().op)
        endSession();
    else
        step(Received{message});
}

void OutsideClient::dropLinks()
{
    for (PeerLink *link : findChildren<PeerLink *>()) {
        link->disconnect(this);
        link->deleteLater();
    }
    m_links = {};
}

void OutsideClient::askForSession()
{
    dropLinks();
    m_timer.start(kStrangerPatience);
    (void)dial({}, m_givenPort);
}

/// The first answer on the first connection: the session's number, and the servers' names.
void OutsideClient::join(PeerLink *link, const ClientReply &welcome)
{
    if (welcome.outcome == Outcome::Fail) {
        dropLinks();
        m_timer.stop();
        return Q_EMIT refused(QString::fromStdString(welcome.value));
    }
    if (welcome.op == 0 || !link->peer().isServer())
        return; // no cluster says so: the timer tells it
    m_names = {};
    m_client.emplace(link->self(), "outside", std::vector{link->peer()}, link->peer(), 1);
    learnServers(welcome.value);
    m_timer.stop();
    m_session = static_cast<std::uint32_t>(welcome.op);
    m_self = link->self();
    m_firstPort = static_cast<quint16>(m_givenPort - link->peer().value);
    m_links[link->peer().value] = link;
    Q_EMIT joined();
    if (const auto waiting = std::exchange(m_waiting, std::nullopt))
        submit(*waiting);
}

/// names: in the order of their ports; "" if the cluster only says that it is paused.
void OutsideClient::learnServers(const std::string &names)
{
    const QStringList servers = QString::fromStdString(names).split(u' ', Qt::SkipEmptyParts);
    for (std::size_t i = m_names.servers.size();
         std::cmp_less(i, servers.size()) && i < kMaxServers; ++i) {
        m_names.servers.push_back(servers[static_cast<qsizetype>(i)].toStdString());
        m_client->addServer(Names::serverId(i));
    }
}

/// The cluster has refused one copy of the open command. Another one may have been applied, and a new
/// session would apply it again.
void OutsideClient::endSession()
{
    const CommandPtr command = m_client->openCommand();
    const auto call = callIn(command->text);
    const bool isInDoubt = m_copies > 1 && (!call || call->kind != Call::Kind::Get);
    m_session = 0;
    dropLinks();
    if (!isInDoubt)
        return submit(command->text);
    m_timer.stop();
    m_silence.stop();
    Q_EMIT answered({command, Outcome::Unknown,
                     "the session ended before the reply came; it was applied once or not at all"});
}

void OutsideClient::submit(const std::string &text)
{
    // The program may have waited for its input. A command that is sent to a dead cluster is in doubt.
    for (PeerLink *&link : m_links)
        if (link && !link->catchUp())
            link = nullptr;
    m_copies = 0;
    m_lacksMajority = false;
    if (m_session != 0)
        return step(Submit{text, std::nullopt});
    m_waiting = text;
    m_silence.start();
    askForSession();
}

void OutsideClient::step(ClientInput input)
{
    Effects effects;
    m_client->step(std::move(input), now(), effects);
    for (const MessagePtr &message : effects.sends)
        send(message);
    if (status().done())
        m_silence.stop();
    else if (!m_silence.isCounting())
        m_silence.start();
    if (const Instant due = m_client->nextTimer(); due.isNever())
        m_timer.stop();
    else
        m_timer.start(std::chrono::milliseconds(
            std::max<std::int64_t>(m_postponed.remainingTime(), (due - now()).micros / 1000 + 1)));
    for (const Note &note : effects.notes)
        if (const auto *answer = std::get_if<NoteReturned>(&note.body))
            Q_EMIT answered(*answer);
}

void OutsideClient::send(const MessagePtr &message)
{
    const NodeId server = message->to;
    PeerLink *&link = m_links[server.value];
    if (!link)
        link = dial({m_session, m_self, server}, static_cast<quint16>(m_firstPort + server.value));
    m_copies += link->isEstablished() ? 1 : 0;
    link->send({0, m_self, server, 0, {}, {}, message});
    link->flush();
}

} // namespace flotilla
