#include "etcd/etcd_cluster.h"

#include "etcd/proxy/socket_owner.h"
#include "model/text/phrases.h"

#include <QCryptographicHash>
#include <QRandomGenerator>

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

using namespace std::chrono_literals;

constexpr auto kMemberPollInterval = 50ms;
constexpr auto kStartupCheckInterval = 10ms;
constexpr qint64 kStartupTimeoutMillis = 60'000;
/// The delay between a member's exit and recording that exit. It gives the proxies time to read the
/// member's last messages.
constexpr auto kLastMessagesWait = 30ms;

QString loopbackUrl(quint16 port)
{
    return QStringLiteral("http://127.0.0.1:%1").arg(port);
}

/// Computes the id that etcd derives from the peer URL of a member of the initial cluster.
std::uint64_t founderMemberId(quint16 advertisedPort)
{
    const QByteArray named = loopbackUrl(advertisedPort).toLatin1() + "etcd-cluster";
    const QByteArray hash = QCryptographicHash::hash(named, QCryptographicHash::Sha1);
    return readBigEndian(std::string_view(hash.constData(), 8));
}

/// Returns `count` different free ports of 127.0.0.1. They are below the usual ephemeral ports,
/// because any new connection could take an ephemeral port while the member is down.
///
/// Each returned port is even. To reserve it, this function listens on the odd port after it for as
/// long as `owner` exists. Other Flotilla processes skip a port that is reserved in this way.
Result<std::vector<quint16>> claimFreePorts(std::size_t count, QObject *owner)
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

} // namespace

Result<std::unique_ptr<EtcdCluster>> EtcdCluster::make(EtcdOptions options)
{
    const std::size_t count = options.names.size();
    if (count != 1 && count != 3 && count != 5 && count != 7)
        return Error{"an etcd cluster has 1, 3, 5 or 7 members, not " + std::to_string(count),
                     Fault::BadInput};
    if (const auto checked = checkEtcdTimers(options); !checked)
        return checked.error();
    if (!kPlatformCanRunEtcd)
        return Error{"etcd members can be started on Linux and macOS only: on this system they "
                     "could not be stopped, nor ended with Flotilla",
                     Fault::Environment};
    auto program = EtcdProgram::inspect(options.program);
    if (!program)
        return program.error();
    if (const auto flags = program->flagsFor(options); !flags)
        return flags.error();
    auto files = EtcdDataFolder::make(options.dataFolder);
    if (!files)
        return files.error();
    std::unique_ptr<EtcdCluster> cluster(
        new EtcdCluster(std::move(options), *std::move(program), *std::move(files)));
    std::vector<EntryCatalog::Identity> founders;
    for (const std::string &name : cluster->m_options.names) {
        Member &member = cluster->addMember(name);
        if (const auto done = cluster->setUpPortsAndProxy(Names::serverId(founders.size())); !done)
            return done.error();
        member.identity = {founderMemberId(member.proxy->port()), true};
        founders.push_back({member.identity.id, member.peerUrl.toStdString()});
    }
    cluster->m_catalogAtTraceStart = EntryCatalog(founders);
    return cluster;
}

EtcdCluster::EtcdCluster(EtcdOptions options, EtcdProgram program,
                         std::unique_ptr<EtcdDataFolder> files)
    : m_options(std::move(options)), m_program(std::move(program)), m_dataFolder(std::move(files)),
      m_recorder({[this] { return m_clock.now(); },
                  [this](NodeId id) { return readDiskState(member(id).folder); },
                  [this] {
                      if (!isClientBetweenCommands())
                          Q_EMIT eventRecorded();
                  },
                  [this](const EntryCatalog::Identity &identity) {
                      return serverForNewMember(identity);
                  }}),
      m_traffic(m_clock,
                {[this](std::uint32_t id) { m_recorder.recordForwarded(id); },
                 [this](std::uint32_t id, DropReason why) { m_recorder.recordDropped(id, why); }},
                m_options.seed)
{
    m_traffic.links().setTraits({m_options.delay, m_options.delay});
    for (QTimer *timer : {&m_tickTimer, &m_suspendAwakeMembersTimer}) {
        timer->setSingleShot(true);
        timer->setTimerType(Qt::PreciseTimer);
    }
    connect(&m_tickTimer, &QTimer::timeout, this, &EtcdCluster::tickMembers);
    connect(&m_suspendAwakeMembersTimer, &QTimer::timeout, this, [this] { wakeMembers({}); });
    connect(&m_pollTimer, &QTimer::timeout, this, &EtcdCluster::poll);
    connect(&m_startupCheckTimer, &QTimer::timeout, this, &EtcdCluster::checkMembersReady);
}

/// Stops polling and kills the members first, so that the shutdown emits no signals.
EtcdCluster::~EtcdCluster()
{
    m_pollTimer.stop();
    m_startupCheckTimer.stop();
    m_members.clear();
}

Member &EtcdCluster::addMember(const std::string &name)
{
    const NodeId id = Names::serverId(m_members.size());
    Member &added = m_members.emplace_back(
        name, m_dataFolder->path() + QStringLiteral("/member%1").arg(id.value + 1));
    connect(&added.process, &MemberProcess::started, this, [this, id] {
        if (!m_hasTraceBegun)
            return;
        m_recorder.recordRestart(id);
        m_startingMembers.erase(id);
        stopOrResumeMembers();
    });
    connect(&added.process, &MemberProcess::ended, this, [this, id] { handleProcessEnded(id); });
    return added;
}

Result<Done> EtcdCluster::setUpPortsAndProxy(NodeId id)
{
    Member &own = member(id);
    const QUrl given(own.peerUrl);
    const bool isLocal = given.scheme() == u"http" && given.port() > 0
                         && (given.host() == u"127.0.0.1" || given.host() == u"localhost");
    if (!own.peerUrl.isEmpty() && !isLocal)
        return Error{phrase("Etcd", "%1 was added with the peer address %2; Flotilla starts only "
                                    "members with http://127.0.0.1:PORT")
                         .arg(own.name, own.peerUrl.toStdString())};
    const auto ports = claimFreePorts(2, this);
    if (!ports)
        return ports.error();
    auto proxy = std::make_unique<PeerProxy>(ProxyCallbacks{
        [this](InterceptedMessage intercepted) { handleIntercepted(std::move(intercepted)); },
        [this](const std::string &text) {
            if (m_hasTraceBegun)
                m_recorder.recordNote(text);
            Q_EMIT decodeFailed(QString::fromStdString(text));
        },
        [this, id](DiallerIdentity &dialler, bool isStream) {
            return isLinkCut(id, dialler, isStream);
        }});
    if (auto listens = proxy->listen((*ports)[1], static_cast<quint16>(given.port(0))); !listens)
        return listens;
    own.clientPort = (*ports)[0];
    own.peerPort = (*ports)[1];
    if (own.peerUrl.isEmpty())
        own.peerUrl = loopbackUrl(proxy->port());
    own.proxy = std::move(proxy);
    return Done{};
}

/// Returns the command-line arguments for a member. etcd uses the --initial-cluster flags only if
/// the member has no data yet.
QStringList EtcdCluster::etcdArgumentsOf(NodeId id) const
{
    const Member &own = m_members[id.value];
    const NodeSet members = m_hasTraceBegun ? configuration().members() : NodeSet();
    QStringList cluster;
    for (std::size_t i = 0; i < m_members.size(); ++i)
        if (own.identity.isFounder ? i < m_options.names.size()
                                   : i == id.value || members.contains(Names::serverId(i)))
            cluster.append(QString::fromStdString(m_members[i].name) + u'=' + m_members[i].peerUrl);
    return QStringList{QStringLiteral("--name=") + QString::fromStdString(own.name),
                       QStringLiteral("--data-dir=") + own.folder,
                       QStringLiteral("--listen-client-urls=") + loopbackUrl(own.clientPort),
                       QStringLiteral("--advertise-client-urls=") + loopbackUrl(own.clientPort),
                       QStringLiteral("--listen-peer-urls=") + loopbackUrl(own.peerPort),
                       QStringLiteral("--initial-advertise-peer-urls=") + own.peerUrl,
                       QStringLiteral("--initial-cluster=") + cluster.join(u','),
                       own.identity.isFounder ? QStringLiteral("--initial-cluster-state=new")
                                              : QStringLiteral("--initial-cluster-state=existing")}
           + *m_program.flagsFor(m_options);
}

void EtcdCluster::startProcess(NodeId id)
{
    Member &own = member(id);
    if (m_hasTraceBegun) {
        if (m_recorder.hasLostData(id)) // For example, another program has deleted the data.
            m_recorder.recordAction(act::Wipe{id});
        m_startingMembers.insert(id);
    }
    own.output.skipToEnd();
    own.process.start(m_program.path, etcdArgumentsOf(id), own.output.file());
}

void EtcdCluster::killProcess(NodeId id)
{
    m_membersBeingKilled.insert(id);
    member(id).process.kill();
}

void EtcdCluster::start()
{
    m_timeSinceStart.start();
    m_startupCheckTimer.start(kStartupCheckInterval);
    for (std::size_t i = 0; i < m_members.size(); ++i)
        if (!m_serversDownAtTraceStart.contains(Names::serverId(i)))
            startProcess(Names::serverId(i));
}

/// Begins the trace once the started members are running, and the initial members among them have
/// saved their first entries. Until then, the intercepted messages are held back. Emits failed() if
/// the members are not ready within a minute.
void EtcdCluster::checkMembersReady()
{
    std::vector<DiskState> disks;
    for (const Member &member : m_members) {
        auto disk = readDiskState(member.folder);
        const bool isWanted = !m_serversDownAtTraceStart.contains(Names::serverId(disks.size()));
        const std::size_t first =
            isWanted && member.identity.isFounder ? m_options.names.size() : 0;
        if (!disk || disk->commit < first || (isWanted && !member.process.isRunning()))
            break;
        disks.push_back(*std::move(disk));
    }
    if (disks.size() == m_members.size()) {
        m_startupCheckTimer.stop();
        beginTrace(disks);
    } else if (m_timeSinceStart.hasExpired(kStartupTimeoutMillis)) {
        m_startupCheckTimer.stop();
        Q_EMIT failed(QStringLiteral("the etcd members did not begin within a minute; their output "
                                     "is in \"%1\"")
                          .arg(m_dataFolder->path()));
    }
}

/// Returns etcd's behaviour as Flotilla's Raft options. The election timeout is rounded down,
/// because etcd counts it in whole heartbeat intervals.
RaftOptions EtcdCluster::raftOptions() const
{
    RaftOptions options = kUncorrectedDefaults.server;
    options.heartbeat = m_options.heartbeat;
    options.electionTimeoutMin =
        options.heartbeat * (m_options.electionTimeout.micros / options.heartbeat.micros);
    options.electionTimeoutMax = options.electionTimeoutMin * 2;
    options.preVote = m_options.preVote;
    options.checkQuorum = true;
    options.read = ReadBy::Index;
    options.membership = Membership::Single;
    return options;
}

QString EtcdCluster::versionAndOptionsWords() const
{
    const RaftOptions options = raftOptions();
    const auto millis = [](Duration time) { return std::to_string(time.micros / 1000); };
    QString words = QString::fromStdString(
        (options.preVote
             ? phrase("Etcd", "etcd %1, heartbeat %2 ms, election timeout %3 ms, with pre-vote")
             : phrase("Etcd", "etcd %1, heartbeat %2 ms, election timeout %3 ms, without pre-vote"))
            .arg(m_program.version.toStdString(), millis(options.heartbeat),
                 millis(options.electionTimeoutMin)));
    for (const QString &flag : m_program.flagsFor(m_options)->filter(QStringLiteral("snapshot")))
        words += QStringLiteral(", ") + flag;
    return words;
}

void EtcdCluster::beginTrace(const std::vector<DiskState> &disks)
{
    TraceHeader header;
    for (const Member &member : m_members)
        header.names.servers.push_back(member.name);
    header.voters = NodeSet::first(m_options.names.size());
    header.options = raftOptions();
    header.seed = m_options.seed;
    header.etcdVersion = m_program.version.toStdString();
    m_clock.set(m_traceStartTime);
    m_nextTick = m_traceStartTime;
    m_recorder.begin(std::move(header), m_catalogAtTraceStart, disks);
    m_hasTraceBegun = true;
    for (const NodeId id : state().names().serverIds())
        readOutput(id);
    m_serversDownAtTraceStart.forEach([this](NodeId id) { m_recorder.recordCrash(id); });
    stopOrResumeMembers();
    recordInitialLinks();
    m_pollTimer.start(kMemberPollInterval);
    Q_EMIT started();
    for (InterceptedMessage &intercepted : std::exchange(m_messagesBeforeTrace, {}))
        handleIntercepted(std::move(intercepted));
}

/// Records the link settings with which a trace begins: manual delivery of messages, and cut links.
/// These settings can be in effect after restoreMark().
void EtcdCluster::recordInitialLinks()
{
    const auto &names = state().names();
    const LinkTable &links = m_traffic.links();
    if (links.isManual())
        m_recorder.recordAction(act::Net{true, {}});
    for (const NodeId from : names.serverIds())
        for (const NodeId to : names.serverIds())
            if (!links.isUp(from, to))
                m_recorder.recordAction(act::SetLink{from, to, false, true});
}

void EtcdCluster::handleIntercepted(InterceptedMessage intercepted)
{
    if (!m_hasTraceBegun) {
        m_messagesBeforeTrace.push_back(std::move(intercepted));
        return;
    }
    const auto from = m_recorder.serverOfMemberId(intercepted.message.from);
    const auto to = m_recorder.serverOfMemberId(intercepted.message.to);
    if (!from || !to) {
        (void)intercepted.forward();
        return;
    }
    // A receiver without a proxy was not started by Flotilla. It is running nevertheless, because
    // it has opened the stream that carries this message.
    if (!member(*to).proxy)
        m_recorder.recordExternalStart(*to);
    const std::uint32_t id = m_recorder.recordSent(intercepted.message);
    m_traffic.enqueue(id, *from, *to, std::move(intercepted));
}

/// Returns true if a cut link blocks the connection that `dialler` has opened to the member
/// `dialled`. Some requests, such as a lease's keep-alive, do not name their sender. In that case,
/// this function looks up which member's process owns the connection.
bool EtcdCluster::isLinkCut(NodeId dialled, DiallerIdentity &dialler, bool isStream) const
{
    const LinkTable &links = m_traffic.links();
    const auto isCutFrom = [&](NodeId other) {
        return other.isServer()
               && (!links.isUp(dialled, other) || (!isStream && !links.isUp(other, dialled)));
    };
    if (!m_hasTraceBegun || std::ranges::none_of(state().names().serverIds(), isCutFrom))
        return false;
    if (!dialler.server)
        dialler.server = m_recorder.serverOfMemberId(dialler.memberId);
    if (!dialler.server) {
        QList<qint64> pids;
        for (const Member &member : m_members)
            pids << member.process.pid();
        const qint64 owner = socketOwnerPid(dialler.fromPort, dialler.toPort, pids);
        dialler.server =
            owner == 0 ? NodeId{} : Names::serverId(static_cast<std::size_t>(pids.indexOf(owner)));
    }
    return isCutFrom(*dialler.server);
}

void EtcdCluster::handleProcessEnded(NodeId id)
{
    const auto reason = [this, id] {
        const QString error = member(id).process.shellStartError();
        return error.isEmpty() ? member(id).output.exitReason() : error;
    };
    const QString name = QString::fromStdString(member(id).name);
    if (!m_hasTraceBegun) {
        (void)member(id).output.readNewLines();
        if (m_startupCheckTimer.isActive()) {
            m_startupCheckTimer.stop();
            Q_EMIT failed(QStringLiteral("the etcd member %1 has ended: %2").arg(name, reason()));
        }
        return;
    }
    QTimer::singleShot(kLastMessagesWait, this, [=, this, run = m_restoreCount] {
        if (run != m_restoreCount)
            return;
        readOutput(id);
        m_startingMembers.erase(id);
        if (m_membersBeingKilled.erase(id) == 0) {
            m_recorder.recordNote(
                phrase("Etcd", "%1 has ended: %2").arg(member(id).name, reason().toStdString()));
            if (configuration().members().contains(id)
                && !reason().contains(u"permanently removed"))
                Q_EMIT memberEndedUnexpectedly(name, reason());
        }
        if (state().servers()[id.value].up)
            m_recorder.recordCrash(id);
        if (m_toRestartAfterKill.erase(id) > 0)
            startProcess(id);
    });
}

QString EtcdCluster::clientCommand() const
{
    const NodeSet members = configuration().members();
    QStringList addresses;
    members.forEach([&](NodeId id) {
        if (clientPort(id) != 0)
            addresses.append(loopbackUrl(clientPort(id)));
    });
    return QStringLiteral("etcdctl --endpoints ") + addresses.join(u',');
}

} // namespace flotilla
