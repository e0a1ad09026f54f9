#include "servers/cluster/cluster.h"

#include "servers/cluster/node_host.h"
#include "servers/data_folder/data_folder.h"
#include "servers/link/peer_link.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

const Result<Done> kDone = Done{};

/// Between two tries to restart whoever could not save.
constexpr qint64 kLeastPauseMillis = 1000;
constexpr qint64 kMostPauseMillis = 10'000;

} // namespace

Result<std::unique_ptr<Cluster>> Cluster::make(RunSetup setup, const ClusterOptions &options)
{
    auto folder = options.stores ? openFolder(options, setup) : std::shared_ptr<DataFolder>();
    if (!folder)
        return folder.error();
    return std::unique_ptr<Cluster>(new Cluster(std::move(setup), options, *std::move(folder)));
}

Cluster::Cluster(RunSetup setup, const ClusterOptions &options, std::shared_ptr<DataFolder> folder)
    : LiveCluster(std::move(folder)), Engine(std::move(setup)),
      m_options(options), m_guard{RunKey::make(), options.checksums},
      m_silence(options.patience, this)
{
    if (m_options.oracle) {
        RunSetup same = this->setup();
        same.invariants = false; // watched here already
        m_oracle = std::make_unique<PureEngine>(std::move(same));
    }
    setUp({});
}

void Cluster::setUp(const Timeline &before)
{
    if (m_options.timeline)
        keepTimeline(before);
    if (m_oracle)
        m_oracle->setGrant(Grant::Step);
    if (folder())
        startLedgerHost();
    connect(&m_silence, &AwakeTimeout::expired, this, [this] {
        breakOff("the servers' threads have not answered for a long time; is the disk stuck? "
                 "Start the run again");
    });
}

Result<std::unique_ptr<Cluster>> Cluster::branch(const EngineCheckpoint &from,
                                                 const ClusterOptions &options, const Past &past)
{
    return std::unique_ptr<Cluster>(new Cluster(from, options, past));
}

Cluster::Cluster(const EngineCheckpoint &from, const ClusterOptions &options, const Past &past)
    : LiveCluster(nullptr,
                  options.oracle ? past.checkpoints.upTo(from.state.place()) : Checkpoints()),
      Engine(from.state), m_options(options), m_guard{RunKey::make(), options.checksums},
      m_silence(options.patience, this), m_asTheyStood(from.endpoints),
      m_observations(past.observations.upTo(from.state.seq))
{
    if (m_options.oracle) {
        EngineCheckpoint same = from;
        same.state.setup.invariants = false; // watched here already
        m_oracle = std::make_unique<PureEngine>(std::move(same));
    }
    setUp(past.timeline);
}

Cluster::~Cluster() = default;

quint16 Cluster::portOf(NodeId server) const
{
    return m_up.test(server.value) ? m_ports[server.value] : quint16{0};
}

QString Cluster::ledgerFile() const
{
    return folder() ? folder()->directory().ledgerFile() : QString();
}

// Waiting for reports

/// How often the conductor looks for reports before it sleeps: an answer mostly comes within microseconds,
/// and to be woken costs more.
constexpr int kLooks = 30;

Result<Done> Cluster::waitUntil(const std::function<bool()> &holds)
{
    m_isWaiting = true;
    for (int look = 0; look < kLooks && !m_broken && !holds(); ++look)
        m_loop.processEvents();
    m_silence.start();
    while (!m_broken && !holds())
        m_mailbox.sleep();
    m_silence.stop();
    m_isWaiting = false;
    if (m_broken)
        return *m_broken;
    return kDone;
}

void Cluster::breakOff(std::string why)
{
    if (!m_broken)
        m_broken = Error{std::move(why), Fault::Environment};
}

void Cluster::take(const ReportPtr &report)
{
    if (!std::holds_alternative<report::Stranger>(report->what)) // which no server owes
        m_silence.restart();
    std::visit([&](auto &what) { take(report->from, what); }, report->what);
}

void Cluster::take(NodeId from, report::Up &up)
{
    m_up.set(from.value);
    m_comingUp.reset(from.value);
    if (from.isServer())
        m_couldNotSave.reset(from.value);
    m_ports[from.value] = up.port;
    if (from.isServer())
        m_cameUpWith[from.value] = std::move(up.state);
}

void Cluster::take(NodeId from, const report::Joined &joined)
{
    m_joined[from.value].set(joined.peer.value);
}

void Cluster::take(NodeId from, const report::Left &left)
{
    m_joined[from.value].reset(left.peer.value);
    m_pressure.erase({from, left.peer});
    if (m_goingDown != left.peer && m_goingDown != from)
        breakOff("the connection between " + names().of(from) + " and " + names().of(left.peer)
                 + " was lost; the run cannot continue, start it again");
}

void Cluster::take(NodeId from, const report::Pressed &pressed)
{
    if (pressed.steps > 0)
        m_pressure[{from, pressed.peer}] = pressed.steps;
    else
        m_pressure.erase({from, pressed.peer});
    Q_EMIT this->pressed();
}

QString Cluster::pressure() const
{
    constexpr qint64 kMegabyte = 1024 * 1024;
    if (m_pressure.empty())
        return {};
    const auto &[ends, steps] = *m_pressure.begin();
    return tr("%1 is slow to read messages from %2: %3 MB are waiting. The run ends at more than "
              "%4 MB")
        .arg(QString::fromStdString(names().of(ends.second)),
             QString::fromStdString(names().of(ends.first)))
        .arg(steps * kPressureStep / kMegabyte)
        .arg(kMaxQueuedBytes / kMegabyte);
}

void Cluster::take(NodeId from, report::Turns &turns)
{
    if (!m_round)
        return; // of a round that broke off
    --m_ordersOut;
    for (const Observation &seen : turns.observed)
        m_unrecorded[from].push_back(seen);
    if (turns.saveFailure && m_options.isWatched)
        m_outlivedSave = turns.saveFailure;
    else if (turns.saveFailure)
        m_round->failures.push_back({from, *turns.saveFailure});
    m_round->turns.append(std::move(turns.turns));
}

void Cluster::take(NodeId from, const report::Holds &)
{
    m_holds.set(from.value);
}

void Cluster::take(NodeId, const report::Down &)
{
    m_cameDown = true;
}

void Cluster::take(NodeId from, const report::Stranger &stranger)
{
    if (m_sinceStranger.isValid() && m_sinceStranger.elapsed() < 1000)
        return;
    m_sinceStranger.start();
    Q_EMIT strangerMet(from, QString::fromStdString(stranger.why));
}

void Cluster::take(NodeId from, const report::Broken &broken)
{
    if (m_comingUp.test(from.value))
        m_keptDown = broken.error;
    else
        breakOff(broken.error.message);
}

void Cluster::take(NodeId from, const report::FileAnswer &answer)
{
    m_fileAnswers[from] = answer;
}

// What the engine asks for

NodeHost &Cluster::hostOf(NodeId id)
{
    auto &host = m_hosts[id.value];
    if (!host) {
        NodeOptions options;
        options.id = id;
        options.name = QString::fromStdString(names().of(id));
        options.seed = setup().seed;
        options.epoch = m_options.epoch;
        options.durability = m_options.durability;
        options.waitsForBytes = m_options.waitsForBytes;
        options.guard = m_guard;
        options.firstVoters = setup().voters;
        options.outlivesFile = options.observes = m_options.isWatched;
        if (folder() && id.isServer()) {
            options.storeFile = folder()->directory().serverFile(names(), id);
            options.cluster = folder()->cluster();
        }
        host = std::make_unique<NodeHost>(options, &m_mailbox,
                                          [this](const ReportPtr &report) { take(report); });
    }
    return *host;
}

std::vector<NodeId> Cluster::livePeers(NodeId of) const
{
    std::vector<NodeId> peers;
    for (const NodeId id : names().all())
        if (id != of && m_up.test(id.value) && (id.isServer() || of.isServer()))
            peers.push_back(id);
    return peers;
}

Result<Done> Cluster::awaitUp(const std::vector<NodeId> &coming)
{
    m_keptDown.reset();
    for (const NodeId id : coming)
        m_comingUp.set(id.value);
    const auto up = waitUntil([this] { return m_comingUp.none() || m_keptDown; });
    m_comingUp.reset();
    if (!up)
        return up;
    if (m_keptDown)
        return *m_keptDown;
    return join(coming);
}

/// Who comes dials every live server, and live clients dial it; of two that come together the later one
/// dials. The barrier ends when all have seen the hellos.
Result<Done> Cluster::join(const std::vector<NodeId> &coming)
{
    const auto comes = [&](NodeId id) { return std::ranges::find(coming, id) != coming.end(); };
    std::array<std::vector<Door>, kEndpoints> doors; ///< by who dials
    for (const NodeId id : coming) {
        for (const NodeId peer : livePeers(id)) {
            m_sentOverTcp[peer.value][id.value] = 0;
            if (comes(peer) ? peer < id : peer.isServer())
                doors[id.value].push_back({peer, m_ports[peer.value]});
            else if (!comes(peer))
                doors[peer.value].push_back({id, m_ports[id.value]});
        }
        m_sentOverTcp[id.value] = {};
    }
    for (const NodeId id : names().all())
        if (auto &dialled = doors[id.value]; !dialled.empty())
            hostOf(id).post([dialled = std::move(dialled)](Node &node) {
                for (const Door &door : dialled)
                    node.dial(door);
            });
    return waitUntil([&] {
        for (const NodeId id : coming)
            for (const NodeId peer : livePeers(id))
                if (!m_joined[id.value].test(peer.value) || !m_joined[peer.value].test(id.value))
                    return false;
        return true;
    });
}

Result<Done> Cluster::checkDisk(NodeId server, const PersistentState &saved)
{
    if (!folder() || m_cameUpWith[server.value] == saved)
        return kDone;
    if (auto down = takeDown(server); !down)
        return down;
    return Error{"the file " + folder()->directory().serverFile(names(), server).toStdString()
                     + " is not what " + names().of(server)
                     + " saved; it was changed from outside. The server stays down; put the "
                       "file back, or begin a new run",
                 Fault::Environment};
}

Result<Done> Cluster::bringUp(const EndpointStart &start)
{
    if (m_broken)
        return *m_broken;
    for (const auto &host : m_hosts) // a vote for a new server is saved by its name
        if (host && start.first)
            host->post([names = names()](Node &node) { node.setNames(names); });
    hostOf(start.id).post([start, names = names()](Node &node) { node.bringUp(start, names); });
    auto up = awaitUp({start.id});
    if (m_keptDown && start.first)
        m_hosts[start.id.value].reset(); // the next one of that number may have another name
    if (const auto *server = std::get_if<ServerStart>(&start.what); server && up)
        return checkDisk(start.id, server->state);
    return up;
}

/// Starts all endpoints, sends each frame in flight again, then closes the servers that were down:
/// they may have frames in flight, which only they can put on their connections.
Result<Done> Cluster::bringBack()
{
    std::vector<NodeId> down;
    const std::vector<NodeId> all = names().all();
    for (const NodeId id : all) {
        auto &endpoint = m_asTheyStood[id.value];
        if (!endpoint) {
            down.push_back(id); // only to send what it sent before
            endpoint.emplace(serverStart(id, {}, false));
        }
        hostOf(id).post([endpoint = *std::exchange(endpoint, std::nullopt),
                         names = names()](Node &node) mutable {
            node.bringBack(std::move(endpoint), names);
        });
    }
    if (auto up = awaitUp(all); !up)
        return up;
    sendAgain();
    for (const NodeId id : down)
        if (auto closed = takeDown(id); !closed)
            return closed;
    return kDone;
}

void Cluster::sendAgain()
{
    std::array<std::vector<Frame>, kEndpoints> frames;
    for (const Flight &flight : bytesInFlight()) {
        const NodeId from = flight.message->from;
        const NodeId to = flight.message->to;
        frames[from.value].push_back({m_options.epoch, from, to, flight.sequence, flight.sent,
                                      flight.due.value_or(Instant::never()), flight.message});
        m_sentOverTcp[from.value][to.value] = flight.sequence;
    }
    for (const NodeId id : names().all())
        if (auto &sent = frames[id.value]; !sent.empty())
            hostOf(id).post([sent = std::move(sent)](Node &node) { node.sendAgain(sent); });
}

/// Crashes a server. First its peers confirm that they have all frames it sent, since a socket that
/// closes can lose bytes. Returns when the server is closed and each peer has seen the disconnect,
/// so that no later event depends on the timing of TCP.
Result<Done> Cluster::takeDown(NodeId server)
{
    if (m_broken)
        return *m_broken;
    const std::vector<NodeId> peers = livePeers(server);
    m_holds.reset();
    m_cameDown = false;
    m_goingDown = server;
    for (const NodeId peer : peers) {
        const LinkSequence last = m_sentOverTcp[server.value][peer.value];
        hostOf(peer).post([server, last](Node &node) { node.confirm(server, last); });
    }
    auto done = waitUntil([&] { return m_holds.count() == peers.size(); });
    if (done) {
        hostOf(server).post([](Node &node) { node.crash(); });
        done = waitUntil([&] {
            for (const NodeId peer : peers)
                if (m_joined[peer.value].test(server.value))
                    return false;
            return m_cameDown;
        });
    }
    m_goingDown.reset();
    m_up.reset(server.value);
    m_joined[server.value].reset();
    return done;
}

Result<Done> Cluster::takeTurns(std::vector<Order> &orders, RoundResult &round)
{
    if (m_broken)
        return *m_broken;
    m_ordersOut = orders.size();
    m_round = &round;
    for (Order &order : orders) {
        NodeHost &host = hostOf(order.endpoint);
        host.post([order = std::move(order), links = linksToTell()](Node &node) mutable {
            node.takeOrder(std::move(order), std::move(links));
        });
    }
    auto done = waitUntil([this] { return m_ordersOut == 0; });
    m_round = nullptr;
    for (const Turn &turn : round.turns)
        for (const Sending &sending : turn.sends)
            if (m_up.test(sending.to.value))
                m_sentOverTcp[turn.key.endpoint.value][sending.to.value] = sending.sequence;
    // No other server has handled its messages yet, so the files still fit each other.
    if (const auto failure = std::exchange(m_outlivedSave, std::nullopt); failure && done)
        return outlive(*failure);
    return done;
}

void Cluster::saveFailed(const SaveFailure &failure)
{
    // Its node has kept still since; now it goes down like any other.
    (void)takeDown(failure.server); // what breaks in it is met by the next wait
    // Where there is room for what it had and not for more, it would come and go.
    const bool hasJustCome = m_sinceMended.isValid() && !m_sinceMended.hasExpired(kMostPauseMillis);
    m_pauseMillis = hasJustCome ? std::min(2 * m_pauseMillis, kMostPauseMillis) : kLeastPauseMillis;
    m_couldNotSave.set(failure.server.value);
    m_sinceTried.start();
    Q_EMIT saveFailureMet(QString::fromStdString(names().of(failure.server)),
                          QString::fromStdString(failure.error.message));
}

void Cluster::restartWhoCanSave()
{
    if (m_couldNotSave.none() || !m_sinceTried.hasExpired(m_pauseMillis))
        return;
    for (const NodeId server : names().serverIds()) {
        if (!m_couldNotSave.test(server.value))
            continue;
        if (!act(act::Restart{{server}}))
            continue; // which leaves no trace
        m_sinceMended.start();
        Q_EMIT saveFailureMended(QString::fromStdString(names().of(server)));
    }
    m_sinceTried.start();
}

// The oracle

Result<Done> Cluster::started()
{
    if (m_oracle)
        (void)m_oracle->start();
    keepCheckpoint();
    if (!m_options.stores)
        return kDone;
    if (isRestored()) {
        auto files = DataFolder::open(m_options.dataFolder, false);
        return files ? useFiles(*std::move(files)) : files.error();
    }
    auto written = beginLedger();
    noteStart();
    return written;
}

void Cluster::keepObservation(NodeId of)
{
    std::deque<Observation> &waiting = m_unrecorded[of];
    waiting.front().seq = state().seq;
    m_observations.add(waiting.front());
    waiting.pop_front();
}

void Cluster::acted(const Action &action)
{
    for (const auto &[id, waiting] : m_unrecorded)
        while (!waiting.empty())
            keepObservation(id);
    noteAction(action);
    if (!m_oracle)
        return;
    (void)m_oracle->act(action); // what it says is in the hash
    m_oracle->letGoOfPast();
    compareWithOracle(nullptr);
}

void Cluster::turnRecorded(const Turn &turn)
{
    if (m_options.isWatched)
        keepObservation(turn.key.endpoint);
    if (!m_oracle)
        return;
    (void)m_oracle->step();
    ++m_determinism.turnsCompared;
    compareWithOracle(&turn.key);
}

void Cluster::timeMoved(Instant until)
{
    if (!m_oracle)
        return;
    (void)m_oracle->run(until);
    keepCheckpoint();
}

/// What the engine knows with what the oracle's endpoints are, which the real ones' reports were compared
/// with.
void Cluster::keepCheckpoint()
{
    if (m_oracle && m_options.timeline && m_options.checkpoints && checkpoints().isDue(turns()))
        addCheckpoint({state(), m_oracle->endpoints()});
}

void Cluster::compareWithOracle(const EventKey *key)
{
    if (m_oracle->runHash() == runHash())
        return;
    m_determinism.equal = false;
    m_determinism.firstDifference =
        key ? QStringLiteral("%1's turn at %2 µs")
                  .arg(QString::fromStdString(names().of(key->endpoint)))
                  .arg(key->instant.micros)
            : QStringLiteral("the action at %1 µs").arg(now().micros);
    m_oracle.reset(); // it has said what it had to
    forgetCheckpoints();
}

} // namespace flotilla
