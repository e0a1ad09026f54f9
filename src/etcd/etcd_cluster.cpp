#include "etcd/etcd_cluster.h"

#include "text/phrases.h"
#include "trace/cmd_links.h"

#include <QCryptographicHash>
#include <QDir>
#include <QRandomGenerator>
#include <QStandardPaths>

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

using namespace std::chrono_literals;

constexpr auto kAskEvery = 250ms;
constexpr auto kLookEvery = 10ms;
constexpr qint64 kStartPatience = 60'000;
/// What a killed member sent last is read within this time.
constexpr auto kLastMessages = 30ms;

QString local(quint16 port)
{
    return QStringLiteral("http://127.0.0.1:%1").arg(port);
}

/// Returns the id that etcd gives to a member of a new cluster.
std::uint64_t memberIdOf(quint16 advertisedPort)
{
    const QByteArray named = local(advertisedPort).toLatin1() + "etcd-cluster";
    const QByteArray hash = QCryptographicHash::hash(named, QCryptographicHash::Sha1);
    return bigEndian(std::string_view(hash.constData(), 8));
}

/// Returns different free ports of 127.0.0.1. They are below those that the system hands out, because any new
/// connection could get one of these while its member is not running.
/// They are even, and the owner holds the odd ones after them, which keeps other Flotillas from choosing them.
Result<std::vector<quint16>> freePorts(std::size_t count, QObject *owner)
{
    std::vector<quint16> ports;
    for (int tries = 0; ports.size() < count; ++tries) {
        const auto port =
            static_cast<quint16>(2 * QRandomGenerator::global()->bounded(5'000, 16'000));
        auto claim = std::make_unique<QTcpServer>();
        QTcpServer trial;
        const bool isClaimed =
            claim->listen(QHostAddress::LocalHost, static_cast<quint16>(port + 1));
        if (isClaimed && trial.listen(QHostAddress::LocalHost, port)) {
            claim.release()->setParent(owner);
            ports.push_back(port);
        } else if (tries > 1000) {
            const QString cause = isClaimed ? trial.errorString() : claim->errorString();
            return Error{"no free port on 127.0.0.1: " + cause.toStdString(), Fault::Environment};
        }
    }
    return ports;
}

Error badTimers(const std::string &what)
{
    return {"etcd does not accept these timers: " + what + ". Change heartbeat or electionTimeout",
            Fault::BadInput};
}

} // namespace

Result<Done> EtcdCluster::checkTimers(const EtcdOptions &options)
{
    if (options.heartbeat < Duration::millis(1))
        return badTimers("the heartbeat interval must be at least 1 ms");
    if (options.electionTimeout < options.heartbeat * 5)
        return badTimers("the election timeout must be at least 5 heartbeat intervals");
    if (options.electionTimeout > Duration::seconds(50))
        return badTimers("the election timeout must be at most 50 s");
    return Done{};
}

Result<std::unique_ptr<EtcdCluster>> EtcdCluster::make(EtcdOptions options)
{
    const std::size_t count = options.names.size();
    if (count != 1 && count != 3 && count != 5 && count != 7)
        return Error{"an etcd cluster has 1, 3, 5 or 7 members, not " + std::to_string(count),
                     Fault::BadInput};
    if (const auto checked = checkTimers(options); !checked)
        return checked.error();
    if (!kCanRunMembers)
        return Error{"etcd members can be started on Linux and macOS only: on this system they "
                     "could not be stopped, nor ended with Flotilla",
                     Fault::Environment};
    const QString found = QStandardPaths::findExecutable(options.program);
    if (found.isEmpty())
        return Error{
            phrase("Etcd",
                   "there is no program \"%1\"; install etcd (Debian and Ubuntu: apt install "
                   "etcd-server; macOS: brew install etcd), or name its file")
                .arg(options.program.toStdString()),
            Fault::Environment};
    options.program = found;
    auto files = RunFiles::make(options.dataFolder);
    if (!files)
        return files.error();
    std::unique_ptr<EtcdCluster> cluster(new EtcdCluster(std::move(options), *std::move(files)));
    if (const auto prepared = cluster->prepare(); !prepared)
        return prepared.error();
    return cluster;
}

EtcdCluster::EtcdCluster(EtcdOptions options, std::unique_ptr<RunFiles> files)
    : m_options(std::move(options)), m_files(std::move(files)),
      m_recorder({[this] { return m_clock.now(); },
                  [this](NodeId id) { return readDiskState(member(id).folder); },
                  [this] { Q_EMIT told(); }}),
      m_traffic(m_clock,
                {[this](std::uint32_t id) { m_recorder.passed(id); },
                 [this](std::uint32_t id, DropReason why) { m_recorder.dropped(id, why); }})
{
    m_traffic.links().setTraits({m_options.delay, m_options.delay});
    for (QTimer *timer : {&m_ticking, &m_resting}) {
        timer->setSingleShot(true);
        timer->setTimerType(Qt::PreciseTimer);
    }
    connect(&m_ticking, &QTimer::timeout, this, &EtcdCluster::tick);
    connect(&m_resting, &QTimer::timeout, this, [this] { wake({}); });
    connect(&m_asking, &QTimer::timeout, this, &EtcdCluster::ask);
    connect(&m_awaiting, &QTimer::timeout, this, &EtcdCluster::awaitMembers);
}

/// Nobody is to hear of what ends now.
EtcdCluster::~EtcdCluster()
{
    m_asking.stop();
    m_awaiting.stop();
    for (Member &member : m_members)
        if (member.process)
            disconnect(member.process.get(), nullptr, this, nullptr);
    m_members.clear();
}

Result<Done> EtcdCluster::prepare()
{
    const std::size_t count = m_options.names.size();
    const auto ports = freePorts(2 * count, this);
    if (!ports)
        return ports.error();
    const ParcelTaker taker{[this](Parcel parcel) { take(std::move(parcel)); },
                            [this](const std::string &text) {
                                if (m_hasBegun)
                                    m_recorder.noted(text);
                                Q_EMIT misfitMet(QString::fromStdString(text));
                            }};
    for (std::size_t i = 0; i < count; ++i) {
        Member &member = m_members.emplace_back();
        member.clientPort = (*ports)[2 * i];
        member.peerPort = (*ports)[2 * i + 1];
        member.folder = m_files->path() + QStringLiteral("/member%1").arg(i + 1);
        member.proxy = std::make_unique<PeerProxy>(taker);
        if (auto listens = member.proxy->listen(member.peerPort); !listens)
            return listens;
        member.id = memberIdOf(member.proxy->port());
    }
    return Done{};
}

QStringList EtcdCluster::argumentsOf(std::size_t place) const
{
    QStringList cluster;
    for (std::size_t i = 0; i < m_members.size(); ++i)
        cluster.append(QStringLiteral("%1=%2").arg(QString::fromStdString(m_options.names[i]),
                                                   local(m_members[i].proxy->port())));
    const Member &member = m_members[place];
    const auto millis = [](Duration time) { return QString::number(time.micros / 1000); };
    return {QStringLiteral("--name"), QString::fromStdString(m_options.names[place]),
            QStringLiteral("--data-dir"), member.folder, QStringLiteral("--listen-client-urls"),
            local(member.clientPort), QStringLiteral("--advertise-client-urls"),
            local(member.clientPort), QStringLiteral("--listen-peer-urls"), local(member.peerPort),
            QStringLiteral("--initial-advertise-peer-urls"), local(member.proxy->port()),
            QStringLiteral("--initial-cluster"), cluster.join(u','),
            QStringLiteral("--heartbeat-interval"), millis(m_options.heartbeat),
            QStringLiteral("--election-timeout"), millis(m_options.electionTimeout),
            QStringLiteral("--pre-vote=%1")
                .arg(m_options.preVote ? QStringLiteral("true") : QStringLiteral("false")),
            // The whole log stays, so that it can be shown and gone back to.
            QStringLiteral("--snapshot-count=10000000")};
}

void EtcdCluster::startProcess(std::size_t place)
{
    const NodeId id = Names::serverId(place);
    m_members[place].process = std::make_unique<MemberProcess>(
        m_options.program, argumentsOf(place), m_members[place].folder + QStringLiteral(".log"));
    MemberProcess *process = m_members[place].process.get();
    connect(process, &MemberProcess::began, this, [this, id] {
        if (!m_hasBegun)
            return;
        m_recorder.restarted(id);
        m_starting.erase(id);
        signalMembers();
    });
    connect(process, &MemberProcess::ended, this, [this, id] { hasEnded(id); });
    process->start();
}

void EtcdCluster::start()
{
    for (std::size_t i = 0; i < m_members.size(); ++i)
        startProcess(i);
    m_startClock.start();
    m_awaiting.start(kLookEvery);
}

/// The run begins when each member has saved its first state; until then no message arrives.
void EtcdCluster::awaitMembers()
{
    std::vector<DiskState> disks;
    for (const Member &member : m_members) {
        auto disk = readDiskState(member.folder);
        const bool isReady = disk && disk->entries.size() >= m_members.size()
                             && disk->commit >= m_members.size() && member.process->isRunning();
        if (isReady)
            disks.push_back(*std::move(disk));
    }
    if (disks.size() == m_members.size()) {
        m_awaiting.stop();
        begin(disks);
    } else if (m_startClock.hasExpired(kStartPatience)) {
        m_awaiting.stop();
        Q_EMIT failed(QStringLiteral("the etcd members did not begin within a minute; their output "
                                     "is in \"%1\"")
                          .arg(m_files->path()));
    }
}

RaftOptions EtcdCluster::raftOptions() const
{
    RaftOptions options;
    options.heartbeat = m_options.heartbeat;
    options.electionTimeoutMin = m_options.electionTimeout;
    options.electionTimeoutMax = m_options.electionTimeout * 2;
    options.preVote = m_options.preVote;
    options.checkQuorum = true;
    return options;
}

void EtcdCluster::begin(const std::vector<DiskState> &disks)
{
    std::vector<std::uint64_t> ids;
    ids.reserve(m_members.size());
    for (const Member &member : m_members)
        ids.push_back(member.id);
    m_clock.set(m_beginsAt);
    m_nextTick = m_beginsAt;
    m_recorder.begin({m_options.names, {}}, std::move(ids), raftOptions(), disks);
    m_hasBegun = true;
    signalMembers();
    tellLinks();
    for (Parcel &parcel : std::exchange(m_early, {}))
        take(std::move(parcel));
    m_asking.start(kAskEvery);
    Q_EMIT began();
}

/// After a mark was gone back to, links may be cut from the beginning.
void EtcdCluster::tellLinks()
{
    const auto &names = state().names();
    const LinkTable &links = m_traffic.links();
    if (links.isManual())
        m_recorder.acted(actionText(act::Net{true, {}}, names));
    for (const NodeId from : names.serverIds())
        for (const NodeId to : names.serverIds())
            if (!links.isUp(from, to))
                m_recorder.acted(actionText(act::SetLink{from, to, false, true}, names));
}

void EtcdCluster::take(Parcel parcel)
{
    if (!m_hasBegun) {
        m_early.push_back(std::move(parcel));
        return;
    }
    const auto from = m_recorder.memberOf(parcel.message.from);
    const auto to = m_recorder.memberOf(parcel.message.to);
    if (!from || !to) {
        (void)parcel.pass();
        return;
    }
    const std::uint32_t id = m_recorder.sent(parcel.message);
    m_traffic.take(id, *from, *to, std::move(parcel));
}

void EtcdCluster::hasEnded(NodeId id)
{
    if (!m_hasBegun) {
        if (m_awaiting.isActive()) {
            m_awaiting.stop();
            Q_EMIT failed(QStringLiteral("the etcd member %1 has ended: %2")
                              .arg(QString::fromStdString(m_options.names[id.value]),
                                   member(id).process->lastWords()));
        }
        return;
    }
    QTimer::singleShot(kLastMessages, this, [this, id, run = m_run] {
        if (run != m_run)
            return;
        m_starting.erase(id);
        if (m_killed.erase(id) == 0)
            Q_EMIT memberLost(QString::fromStdString(m_options.names[id.value]),
                              member(id).process->lastWords());
        if (!state().servers()[id.value].up)
            return;
        const auto disk = readDiskState(member(id).folder);
        m_recorder.crashed(id, disk ? *disk : DiskState{});
        if (m_renewed.erase(id) > 0) {
            m_starting.insert(id);
            startProcess(id.value);
        }
    });
}

/// Some of what members do, no message shows.
void EtcdCluster::ask()
{
    m_recorder.tick();
    for (const ServerView &server : state().servers()) {
        const NodeId id = server.id;
        if (!server.up || server.paused || m_clock.isStopped() || !member(id).process->isRunning()
            || !m_asked.insert(id).second)
            continue;
        m_requests.askStatus(endpoint(id),
                             [this, id, asked = now(), run = m_run](const auto &status) {
                                 m_asked.erase(id);
                                 if (status && run == m_run)
                                     m_recorder.observed(id, *status, asked);
                             });
    }
}

QString EtcdCluster::clientCommand() const
{
    QStringList addresses;
    for (const Member &member : m_members)
        addresses.append(local(member.clientPort));
    return QStringLiteral("etcdctl --endpoints ") + addresses.join(u',');
}

QUrl EtcdCluster::endpoint(NodeId member) const
{
    return QUrl(local(m_members[member.value].clientPort));
}

} // namespace flotilla
