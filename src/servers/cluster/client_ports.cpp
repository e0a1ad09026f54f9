#include "servers/cluster/client_ports.h"

#include "model/text/plain_text.h"
#include "model/prospect.h"

#include <QRandomGenerator>

#include <algorithm>
#include <chrono>
#include <limits>
#include <string>

namespace flotilla {

namespace {

constexpr int kMostTries = 100;
constexpr int kLastPort = 65535;
constexpr std::chrono::seconds kBetweenTries{1};
/// A client gives up after 30 s without a message (OutsideClient).
constexpr std::chrono::seconds kBeat{10};
/// A shorter lack of a majority is not worth a message to a client.
constexpr std::chrono::seconds kUnexplained{2};
/// Several of these fit into a client's timeout.
constexpr int kPaceMillis = 100;
/// Of commands in one session: whatever a program says, its client's numbers can be recorded.
constexpr std::uint64_t kMostOps = std::uint64_t{1} << 32;

/// Who stands in the run for the program of that number.
std::string nameOf(NodeId who)
{
    return "X" + std::to_string(who.clientPlace() + 1);
}

bool isText(const std::string &bytes)
{
    return QString::fromStdString(bytes).toStdString() == bytes;
}

void sendReply(PeerLink *link, ClientReply reply)
{
    link->send({0, link->self(), link->peer(), 0, {}, {},
                makeMessage(link->self(), link->peer(), {}, std::move(reply))});
    link->flush();
}

} // namespace

ClientPorts::ClientPorts(RunKey key) : m_key(std::move(key))
{
    connect(&m_beat, &QTimer::timeout, this, &ClientPorts::tellOfPause);
    m_beat.start(kBeat);
    connect(&m_paceTimer, &QTimer::timeout, this, &ClientPorts::measurePace);
    m_paceTimer.start(kPaceMillis);
}

Result<std::unique_ptr<ClientPorts>> ClientPorts::open(quint16 first, const Names &names,
                                                       const RunKey &key)
{
    const auto count = static_cast<int>(names.servers.size());
    if (first + count - 1 > kLastPort)
        return Error{"there are no " + std::to_string(count) + " ports from "
                         + std::to_string(first) + " on: the last one is "
                         + std::to_string(kLastPort) + ". Begin with a lower one",
                     Fault::BadInput};
    std::optional<Error> failure;
    for (int i = 0; i < (first == 0 ? kMostTries : 1); ++i) {
        auto ports = std::make_unique<ClientPorts>(key);
        ports->m_first = first;
        ports->m_names = names;
        failure.reset();
        for (std::size_t server = 0; server < names.servers.size() && !failure; ++server)
            if (auto listens = ports->listen(Names::serverId(server)); !listens)
                failure = listens.error();
        if (!failure)
            return ports;
    }
    return *failure;
}

Result<Done> ClientPorts::listen(NodeId server)
{
    auto listener = std::make_unique<Listener>(
        [this, server](const Hello &hello) { return admit(hello, server); }, Guard{m_key}, this);
    const int wanted = m_first == 0 ? 0 : m_first + server.value;
    const Result<quint16> port = wanted > kLastPort
                                     ? Error{"There is no port behind " + std::to_string(kLastPort)}
                                     : listener->listen(static_cast<quint16>(wanted));
    if (!port)
        return Error{m_names.of(server) + " cannot accept clients. " + port.error().message,
                     Fault::Environment};
    if (m_first == 0)
        m_first = static_cast<quint16>(*port - server.value);
    connect(listener.get(), &Listener::accepted, this, &ClientPorts::welcome);
    connect(listener.get(), &Listener::strangerClosed, this,
            [this, server](const QString &why) { Q_EMIT strangerMet(server, why); });
    connect(listener.get(), &Listener::failed, this, [this, server](const QString &cause) {
        Q_EMIT failed(tr("%1 cannot accept more clients: %2")
                          .arg(QString::fromStdString(m_names.of(server)), cause));
    });
    m_listeners[server.value] = listener.release();
    return Done{};
}

void ClientPorts::shut(NodeId server)
{
    Listener *const listener = std::exchange(m_listeners[server.value], nullptr);
    if (!listener)
        return;
    listener->close();
    listener->deleteLater();
    for (Place &place : m_places)
        if (PeerLink *link = std::exchange(place.links[server.value], nullptr))
            link->closeGracefully();
}

void ClientPorts::close()
{
    for (std::size_t i = 0; i < kMaxServers; ++i)
        shut(Names::serverId(i));
}

// Who comes in

Result<Hello> ClientPorts::admit(const Hello &hello, NodeId server)
{
    const auto refused = [](const QString &why) {
        return Error{why.toStdString(), Fault::BadInput};
    };
    const bool isNew = hello.from == NodeId{};
    if (hello.to != NodeId{} && hello.to != server)
        return refused(tr("it expects another server at this port"));
    if (!isNew && (!hello.from.isClient() || hello.epoch == 0))
        return refused(tr("it sent a message that clients do not send"));
    if (!isNew) // if its session has ended, its first request is told so
        return Hello{hello.epoch, hello.from, server};
    const auto who = freePlace();
    if (!who)
        return Hello{0, Names::clientId(0), server}; // without a session, only to be told why
    Place &place = placeOf(*who);
    place = {};
    place.promised = QDeadlineTimer(kStrangerPatience);
    place.session = QRandomGenerator::system()->bounded(1U, std::numeric_limits<quint32>::max());
    return Hello{place.session, *who, server};
}

/// One whose last program has gone with all its commands answered; or else just gone.
std::optional<NodeId> ClientPorts::freePlace() const
{
    std::optional<NodeId> left;
    for (std::size_t i = 0; i < m_places.size(); ++i) {
        const Place &place = m_places[i];
        const bool isHere = std::any_of(place.links.begin(), place.links.end(),
                                        [](const PeerLink *link) { return link != nullptr; });
        if (isHere || (place.promised && !place.promised->hasExpired()))
            continue;
        if (place.open == 0)
            return Names::clientId(i);
        left = left.value_or(Names::clientId(i));
    }
    return left;
}

void ClientPorts::welcome(PeerLink *link)
{
    const NodeId server = link->self();
    const NodeId who = link->peer();
    Place &place = placeOf(who);
    connect(link, &PeerLink::frameArrived, this,
            [this, link](const Frame &frame) { takeFrame(link, frame); });
    connect(link, &PeerLink::closed, this, [this, link, server, who] {
        if (PeerLink *&current = placeOf(who).links[server.value]; current == link)
            current = nullptr;
        link->deleteLater();
    });
    if (link->epoch() == 0) {
        sendReply(link, {0, Outcome::Fail,
                         "a run has at most " + std::to_string(kMaxClients)
                             + " clients; end one of them, and try again",
                         std::nullopt});
        return link->closeGracefully();
    }
    if (link->epoch() != place.session)
        return;
    if (PeerLink *old = std::exchange(place.links[server.value], link))
        old->closeGracefully();
    if (std::exchange(place.promised, std::nullopt))
        tellServers(who, place.session);
}

/// Sends the servers' names in the order of their ports, as the reply to a command that was never sent.
void ClientPorts::tellServers(NodeId who, std::uint64_t op)
{
    Place &place = placeOf(who);
    const auto link = std::ranges::find_if(place.links, [](PeerLink *one) { return one != nullptr; });
    if (link == place.links.end())
        return;
    place.knownServers = m_names.servers.size();
    sendReply(*link, {op, Outcome::Ok, joinedWords(m_names.servers, " "), std::nullopt});
}

void ClientPorts::takeFrame(PeerLink *link, const Frame &frame)
{
    const auto *request = std::get_if<ClientRequest>(&frame.message->body);
    if (!request || request->command->op == 0 || request->command->op > kMostOps)
        return link->breakOff(tr("it sent a message that clients do not send"));
    if (Place &place = placeOf(link->peer()); link->epoch() == place.session) {
        place.asked = Request{link->self(), request->command};
        return;
    }
    sendReply(link, {request->command->op, Outcome::Unknown,
                     "its session has ended; start the client again", std::nullopt});
    link->closeGracefully();
}

// To the run and back

void ClientPorts::follow(const Engine &branch)
{
    for (std::size_t i = 0; i < m_places.size(); ++i) {
        Place &place = m_places[i];
        place.retryAt = {};
        if (place.client == NodeId{})
            continue;
        place.client = branch.names().find(nameOf(Names::clientId(i))).value_or(NodeId{});
        // The open command may have been sent there already; the next one must not seem to have been.
        if (place.client.isClient())
            if (const auto last = branch.lastOpOf(place.client); last > place.before + place.open)
                place.before = last;
    }
}

void ClientPorts::handOver(Engine &engine)
{
    m_now = engine.now();
    m_names = engine.names();
    m_running = runningAmong(engine.servers());
    for (const ServerView &server : engine.servers()) {
        std::optional<QDeadlineTimer> &triesAgain = m_triesAgain[server.id.value];
        if (!m_listeners[server.id.value] && (!triesAgain || triesAgain->hasExpired())) {
            // Another program may have the port, and leave it soon.
            const auto listens = listen(server.id);
            const bool isTold = triesAgain.has_value();
            triesAgain = listens ? std::nullopt : std::optional(QDeadlineTimer(kBetweenTries));
            if (!listens && !isTold)
                Q_EMIT failed(QString::fromStdString(listens.error().message));
        }
    }
    for (std::size_t i = 0; i < m_places.size(); ++i) {
        if (m_places[i].knownServers < m_names.servers.size())
            tellServers(Names::clientId(i), 0);
        if (const auto request = std::exchange(m_places[i].asked, std::nullopt))
            carryOut(Names::clientId(i), *request, engine);
        tellOfMajority(Names::clientId(i), engine);
    }
}

/// By a reply to command 0: Fail when the majority is lacking, Unknown when it is back.
void ClientPorts::tellOfMajority(NodeId who, const Engine &engine)
{
    Place &place = placeOf(who);
    if (place.open == 0 || !place.explained.hasExpired())
        return;
    const auto link =
        std::ranges::find_if(place.links, [](PeerLink *one) { return one != nullptr; });
    const bool lacks =
        prospectOf({engine.servers(), engine.links(), engine.options(), engine.setup().voters})
        == Prospect::CannotCommit;
    if (link != place.links.end() && std::exchange(place.knowsOfNoMajority, lacks) != lacks)
        sendReply(*link, {0, lacks ? Outcome::Fail : Outcome::Unknown, {}, std::nullopt});
}

void ClientPorts::carryOut(NodeId who, const Request &request, Engine &engine)
{
    Place &place = placeOf(who);
    const auto client = clientFor(who, request, engine);
    if (!client)
        return answer(who, request.server,
                      {request.command->op, Outcome::Fail, client.error().message, std::nullopt});
    if (std::exchange(place.client, *client) != *client)
        place.before = engine.lastOpOf(*client);
    if (std::exchange(place.open, request.command->op) != request.command->op) {
        place.explained.setRemainingTime(kUnexplained);
        place.knowsOfNoMajority = false;
    }
    place.server = request.server;
    place.retryAt = m_now + kClientPatience;
    // What a server can't take now it does not answer either; the program asks again.
    (void)engine.act(
        act::Inject{{*client,
                     request.server,
                     {},
                     ClientRequest{makeCommand(request.command->text, engine.names().of(*client),
                                               place.before + place.open)}}});
}

Result<NodeId> ClientPorts::clientFor(NodeId who, const Request &request, Engine &engine)
{
    if (!isText(request.command->text))
        return Error{"a command must be UTF-8 text", Fault::BadInput};
    const std::string name = nameOf(who);
    if (!engine.names().find(name))
        if (auto added = engine.act(act::AddClient{name, request.server, true}); !added)
            return added.error();
    const NodeId client = *engine.names().find(name);
    if (!engine.isOutside(client))
        return Error{"the name " + name + " is already used in this run", Fault::Refused};
    return client;
}

void ClientPorts::take(const Event &event, const Names &)
{
    const auto *received = std::get_if<what::Receive>(&event.body);
    const auto *reply = received ? std::get_if<ClientReply>(&received->message->body) : nullptr;
    if (!reply)
        return;
    for (std::size_t i = 0; i < m_places.size(); ++i) {
        const Place &place = m_places[i];
        if (place.client != event.node || reply->op <= place.before)
            continue;
        ClientReply toTell = *reply;
        toTell.op -= place.before;
        answer(Names::clientId(i), received->message->from, std::move(toTell));
    }
}

/// By a reply to command 0, which no client has sent.
void ClientPorts::tellOfPause()
{
    if (m_now - std::exchange(m_nowAtBeat, m_now) >= kClientPatience)
        return;
    for (std::size_t i = 0; i < m_places.size(); ++i)
        for (const PeerLink *link : m_places[i].links)
            if (link)
                answer(Names::clientId(i), link->self(), {});
}

void ClientPorts::measurePace()
{
    const bool isSlow = m_now - std::exchange(m_nowAtPace, m_now) < Duration::millis(kPaceMillis / 4);
    m_isSlow = std::exchange(m_wasSlow, isSlow) && isSlow;
    for (const Place &place : m_places)
        postponeRetry(place);
}

/// A program's timeout counts real time. In slow motion, it would expire many times before any reply.
void ClientPorts::postponeRetry(const Place &place) const
{
    // No reply comes from a server that is down, so the program may as well try one that runs.
    const bool isInVain =
        !m_running.empty() && place.open != 0 && !m_running.contains(place.server);
    const bool isEarly = place.asked || (place.open != 0 && m_now < place.retryAt && !isInVain);
    if (!m_isSlow || !isEarly)
        return;
    for (PeerLink *link : place.links)
        if (link)
            return sendReply(link, {0, Outcome::Redirect, {}, std::nullopt});
}

void ClientPorts::answer(NodeId who, NodeId server, ClientReply reply)
{
    Place &place = placeOf(who);
    const bool isRedirect = reply.outcome == Outcome::Redirect;
    const bool lacksLeader = reply.op == place.open && isRedirect && !reply.leader;
    if (reply.op == place.open && !isRedirect)
        place.open = 0;
    if (PeerLink *const link = place.links[server.value])
        sendReply(link, std::move(reply));
    if (lacksLeader) { // the program's pause can end before the next measurePace()
        place.retryAt = m_now + kClientPause;
        postponeRetry(place);
    }
}

} // namespace flotilla
