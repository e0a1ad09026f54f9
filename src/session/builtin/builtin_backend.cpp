#include "session/builtin/builtin_backend.h"

#include "formats/files/held_files.h"
#include "model/time_text.h"
#include "servers/cluster/cluster.h"
#include "servers/data_folder/data_folder.h"
#include "servers/link/client_key.h"

#include <QFileInfo>

namespace flotilla {

namespace {

constexpr std::size_t kMostUpNext = 100;

constexpr Capabilities kSimulatedCapabilities{.repeats = true, .files = false};

} // namespace

Result<std::unique_ptr<Backend>> BuiltInBackend::make(const RunSource &source)
{
    if (const Script *script = source.script();
        script && script->hasPresets && source.options.resume && !source.isInteractive)
        return Error{"--resume uses the state in the data folder, so the scenario must not have "
                     "preset lines; remove them, or leave out --resume and name a new or empty "
                     "folder",
                     Fault::BadInput};
    return {std::make_unique<BuiltInBackend>(source)};
}

BuiltInBackend::BuiltInBackend(RunSource source)
    : EngineBackend(source.options.simulated ? kSimulatedCapabilities : kBuiltInCapabilities),
      m_source(std::move(source))
{
    m_source.token.reset();
    m_source.options.isWatched = m_source.isInteractive;
    m_source.options.checkpoints = m_source.isInteractive;
    m_source.options.timeline =
        m_source.isInteractive || m_source.settings.value(QStringLiteral("story")).toBool();
    connect(&m_fileCheckTimer, &QTimer::timeout, this, &BuiltInBackend::requestFileCheckIfDue);
}

BuiltInBackend::~BuiltInBackend()
{
    if (m_servers)
        appendToJournal();
}

Result<Done> BuiltInBackend::start()
{
    if (const auto suspended = std::exchange(m_suspendedState, std::nullopt))
        return *suspended ? resumeSuspendedRun(static_cast<const BuiltInCheckpoint &>(***suspended))
                          : suspended->error();
    if (const auto *recorded = std::get_if<RecordedRun>(&m_source.run))
        return startRecordedRun(*recorded);
    if (const auto *saved = std::get_if<PrePlayedScenario>(&m_source.run))
        return startPrePlayedScenario(*saved->script);
    return startNewRun(std::get<NewRun>(m_source.run));
}

void BuiltInBackend::suspend()
{
    appendToJournal();
    m_suspendedState = checkpoint({});
    // checkpoint() needs the reference simulation, and fails if that has been abandoned. In that
    // case, rebuild the state by replaying the whole run.
    if (!*m_suspendedState)
        if (auto again = replay(m_initialSetup, engine()->recording(), engine()->place()))
            m_suspendedState = {std::make_shared<const BuiltInCheckpoint>(std::move(again->state))};
    setEngine(nullptr);
    m_fileCheckTimer.stop();
    m_servers.reset();
    releaseFolderIfStored();
    m_clientPorts.reset();
    m_acceptsExternalClients = false;
}

Backend::Phase BuiltInBackend::phase() const
{
    if (m_servers && m_servers->cluster->isBroken())
        return Phase::Broken;
    return m_filesProblem && !m_filesProblem->lockedFile.isEmpty() ? Phase::Busy : Phase::Ready;
}

std::optional<Error> BuiltInBackend::interruptionError() const
{
    if (!m_source.options.interruption || m_source.options.interruption() == 0)
        return std::nullopt;
    return Error{"interrupted at " + inMillis(engine()->now(), 3) + " ms", Fault::Environment};
}

Result<ActionResult> BuiltInBackend::apply(const Action &action)
{
    if (const auto error = interruptionError())
        return *error;
    if (m_folder && startsServer(action) && !QFileInfo::exists(m_folder->directory().path()))
        checkFiles();
    return EngineBackend::apply(action);
}

Result<Done> BuiltInBackend::run(Instant until)
{
    constexpr Duration kInterruptCheckInterval = Duration::seconds(2);
    while (m_source.options.interruption && engine()->now() + kInterruptCheckInterval < until) {
        const auto next = engine()->upcoming();
        const Instant end =
            next ? std::max(engine()->now(), next->key.instant) + kInterruptCheckInterval : until;
        if (end >= until || interruptionError())
            break;
        if (auto done = EngineBackend::run(end); !done)
            return done;
    }
    const auto error = interruptionError();
    return error ? *error : EngineBackend::run(until);
}

Result<bool> BuiltInBackend::step(Instant before)
{
    const auto error = interruptionError();
    return error ? *error : EngineBackend::step(before);
}

void BuiltInBackend::setSpeed(double speed)
{
    if (speed != 0)
        return;
    appendToJournal();
    if (Cluster *cluster = realCluster())
        cluster->flushLedgerFile();
}

bool BuiltInBackend::discardsJournaledPast() const
{
    return m_source.settings.value(QStringLiteral("endless")).toBool();
}

void BuiltInBackend::maintain()
{
    m_servers->cluster->restartWhoCanSave();
    if (m_acceptsExternalClients)
        m_clientPorts->handOver(m_servers->cluster->engine());
    const bool isCheckDue = m_nextFileCheck.hasExpired();
    if (isCheckDue) {
        checkFiles();
        retryWrites();
    }
    // An endless run discards its past after writing the journal. But each action is written at
    // once and restarts the journal's timer, so isDue() stays false under a steady load. An endless
    // run therefore also writes and discards at each file check.
    if (!m_journal.isDue() && !(isCheckDue && discardsJournaledPast()))
        return;
    appendToJournal();
    if (m_didJournalWriteSucceed && discardsJournaledPast())
        m_servers->cluster->engine().letGoOfPast();
}

void BuiltInBackend::appendToJournal()
{
    const bool isStored = m_journal.append(*engine());
    if (std::exchange(m_didJournalWriteSucceed, isStored) && !isStored)
        Q_EMIT logged(QString::fromStdString(m_journal.error().message + "; the run goes on"));
}

Result<Done> BuiltInBackend::handle(const BackendRequest &request)
{
    if (const auto *clients = std::get_if<request::TakeClients>(&request))
        return setClientPortsOpen(*clients);
    if (const auto *record = std::get_if<request::MakeRunRecord>(&request))
        Q_EMIT recorded(recordOf(m_initialSetup, *engine(), record->bookmarks));
    if (const auto *stored = std::get_if<request::StoreBranches>(&request))
        storeBranches(*stored->branches);
    return Done{};
}

Result<Done> BuiltInBackend::setClientPortsOpen(const request::TakeClients &request)
{
    if (!can().ports)
        return Error{tr("External clients cannot connect to a simulated cluster, because its "
                        "servers have no sockets.")
                         .toStdString()};
    Engine &servers = m_servers->cluster->engine();
    if (request.isOpen && !m_clientPorts) {
        const ClientKeyFile keyFile(request.keyFile);
        const auto key = keyFile.readOrCreate();
        if (!key) {
            const QString why = tr("The ports for clients stay closed, because %1")
                                    .arg(QString::fromStdString(key.error().message));
            if (request.firstPort != 0 || !request.keyFile.isEmpty())
                return fileError(why);
            reportFolderNote(why);
            return Done{};
        }
        auto ports = ClientPorts::open(request.firstPort, servers.names(), *key);
        if (!ports)
            return ports.error();
        m_clientPorts = *std::move(ports);
        servers.addSink(m_clientPorts.get());
        connect(m_clientPorts.get(), &ClientPorts::failed, this, [this](const QString &why) {
            Q_EMIT warned(why);
            Q_EMIT logged(why);
        });
        connect(m_clientPorts.get(), &ClientPorts::strangerMet, this,
                &BuiltInBackend::reportRejectedConnection);
        connect(m_clientPorts.get(), &ClientPorts::strangerMet, this,
                [this, keyName = keyFile.name()](NodeId server, const QString &why) {
                    // The window already shows the rejection in its event list.
                    if (!m_source.isInteractive && m_servers)
                        Q_EMIT logged(
                            QStringLiteral("%1 has closed a connection: %2. To send a "
                                           "message, use flotilla-cli client with --key %3")
                                .arg(QString::fromStdString(engine()->names().of(server)), why,
                                     keyName));
                });
    }
    m_acceptsExternalClients = request.isOpen;
    if (m_acceptsExternalClients)
        m_clientPorts->handOver(servers);
    else if (m_clientPorts)
        m_clientPorts->close();
    return Done{};
}

void BuiltInBackend::reportRejectedConnection(NodeId server, const QString &why)
{
    if (!m_servers)
        return;
    m_servers->feed.tellAside(
        engine()->now(), server, engine()->names().of(server),
        tr("rejects an unauthenticated connection: %1").arg(why).toStdString());
    Q_EMIT changed();
}

void BuiltInBackend::report(BackendReport &report)
{
    const Engine &servers = *engine();
    const LiveCluster &cluster = *m_servers->cluster;
    const Timeline &timeline = report.timeline;
    report.playedLines = m_scriptPlayOutcome;
    ClusterView last = timeline.isEmpty() ? servers.view() : timeline.at(timeline.end() - 1);
    ClusterView view = servers.viewWith(std::move(last.inFlight));
    view.buried = std::move(last.buried);
    view.history = std::move(last.history);
    report.view = std::make_shared<const ClusterView>(std::move(view));
    report.feed = m_servers->feed.takeLines();
    report.upNext = comingOf(servers, *report.view, kMostUpNext);
    if (!report.upNext.empty() && report.upNext.front().waits == Coming::Waits::No)
        report.nextEvent = report.upNext.front().words;
    report.turns = servers.turns();
    report.acts = servers.recording().size();
    report.runHash = servers.runHash();
    report.seed = servers.setup().seed;
    report.ledgerRows = servers.ledger().size();
    for (const ServerView &server : servers.servers())
        report.options.push_back(servers.optionsOf(server.id));
    for (const ClientView &client : servers.clients())
        if (servers.isOutside(client.id))
            report.externalClientIds.push_back(client.id);
        else
            report.clientTimeouts.push_back(servers.clientOptionsOf(client.id).timeout);
    report.violations = servers.violations();
    report.unchecked = servers.unchecked();
    report.determinism = cluster.determinism();
    addFileStateToReport(report);
    report.pressure = cluster.pressure();
    report.clientPort =
        m_acceptsExternalClients ? m_clientPorts->portOf(Names::serverId(0)) : quint16{0};
}

} // namespace flotilla
