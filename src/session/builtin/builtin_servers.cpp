#include "session/builtin/builtin_backend.h"

#include "servers/cluster/cluster.h"
#include "servers/cluster/folder_history.h"
#include "servers/cluster/simulated_cluster.h"
#include "servers/data_folder/stored_options.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QScopedValueRollback>

namespace flotilla {

namespace {

template <typename Made>
Result<std::unique_ptr<LiveCluster>> asLiveCluster(Result<std::unique_ptr<Made>> made)
{
    if (!made)
        return made.error();
    return std::unique_ptr<LiveCluster>(*std::move(made));
}

/// Moves the network settings that all links share out of `setup` and into an action, because the
/// journal cannot store them as part of a setup. All links in `setup` get the default settings. If
/// the shared settings are the defaults already, returns nothing and leaves `setup` unchanged.
std::optional<act::Net> extractNetworkAction(RunSetup &setup)
{
    const LinkTraits network = setup.links.commonTraits();
    if (network == LinkTraits())
        return std::nullopt;
    setup.links.setTraits({});
    return act::Net{false, TraitsChange::to(network)};
}

} // namespace

Cluster *BuiltInBackend::realCluster() const
{
    return m_servers ? qobject_cast<Cluster *>(m_servers->cluster.get()) : nullptr;
}

Result<Done> BuiltInBackend::startNewRun(const NewRun &plan)
{
    if (m_source.options.resume && RunDirectory(m_source.options.dataFolder).isUnfinishedStart()) {
        m_source.options.resume = false;
        reportFolderNote(tr("The last start in this folder was interrupted before anything was "
                            "stored, so a new run begins."));
    }
    const bool replaces =
        m_source.replacesUnplayed
        && endOfJournalFile(RunDirectory(m_source.journalFolder).journalFile()) == Instant{};
    if (auto opened = openFolder(m_source.options.resume || replaces); !opened)
        return opened;
    if (replaces)
        return startInPlaceOfUnplayedRun(plan.setup);
    if (!m_folder || !m_source.options.resume)
        return startFromSetup(plan.setup);
    const RunDirectory &directory = m_folder->directory();
    const bool mayGetOtherServers = FolderHistory::isUnsettled(directory);
    FolderHistory history(m_folder);
    if (auto settled = kHasRealServers ? history.settleFiles() : Done{}; !settled)
        return settled;
    reportFolderNote(history.notes().join(u' '));
    // Keep the folder's journal up to date, so that the window can continue this run later.
    if (m_source.journalFolder.isEmpty() && QFileInfo::exists(directory.journalFile()))
        m_source.journalFolder = directory.path();
    return mayGetOtherServers && !plan.script ? startWithServerFiles() : startFromSetup(plan.setup);
}

Result<Done> BuiltInBackend::startFromSetup(RunSetup setup)
{
    const auto network =
        m_source.journalFolder.isEmpty() ? std::nullopt : extractNetworkAction(setup);
    QStringList notes;
    if (m_folder && m_source.options.resume)
        notes = resumeOptions(m_folder->directory(), setup, m_source.script());
    ClusterOptions options = m_source.options;
    options.openFolder = m_folder;
    auto cluster = options.simulated ? asLiveCluster(SimulatedCluster::make(setup, options))
                                     : asLiveCluster(Cluster::make(setup, options));
    auto servers = cluster ? launchServers(*std::move(cluster), {}) : cluster.error();
    if (!servers)
        return servers.error();
    // The engine's setup includes the state that was read from a resumed folder.
    m_initialSetup = (*servers)->cluster->engine().setup();
    const RunDirectory directory(m_source.journalFolder);
    const auto moved =
        directory.path().isEmpty() ? QString() : directory.moveRecordToEarlierFolder();
    if (!moved)
        return moved.error();
    if (!moved->isEmpty())
        notes << tr("A new record begins. The earlier one, with any branches and bookmarks, "
                    "is moved to %1.")
                     .arg(QDir::toNativeSeparators(*moved));
    reportFolderNote(notes.join(u' '));
    m_journal.open(directory, m_initialSetup);
    adoptServers(*std::move(servers));
    m_didJournalWriteSucceed = m_journal.rewrite(*engine());
    // Deliver the cluster's queued notes about the folder.
    QCoreApplication::sendPostedEvents(m_servers->cluster.get());
    return setNetwork(network);
}

/// Intact database files that the new run also uses are overwritten and not deleted. So another
/// program that has one of them open sees the new run.
Result<Done> BuiltInBackend::startInPlaceOfUnplayedRun(RunSetup setup)
{
    const auto network = extractNetworkAction(setup);
    const auto start = replay(setup, {}, {});
    if (!start)
        return start.error();
    m_folder->adoptCluster();
    m_initialSetup = std::move(setup);
    const auto started = continueFrom(start->state);
    return started ? setNetwork(network) : started;
}

Result<Done> BuiltInBackend::setNetwork(const std::optional<act::Net> &network)
{
    if (!network)
        return Done{};
    const auto set = apply(*network);
    return set ? Result<Done>(Done{}) : set.error();
}

Result<Done> BuiltInBackend::continueFrom(const BuiltInCheckpoint &checkpoint)
{
    auto servers = startServersFrom(checkpoint);
    if (!servers)
        return servers.error();
    m_journal.open(RunDirectory(m_source.journalFolder), m_initialSetup);
    adoptServers(*std::move(servers));
    if (m_journal.rewrite(*engine()) && (!realCluster() || m_journal.setPending(true)))
        attachFiles();
    else
        recordFilesProblem(QString::fromStdString(m_journal.error().message));
    updatePendingMarkerFile();
    return Done{};
}

BuiltInBackend::ServersResult BuiltInBackend::startServersFrom(const BuiltInCheckpoint &checkpoint)
{
    const QScopedValueRollback starting(m_isStarting, true);
    ++m_source.options.epoch;
    ClusterOptions options = m_source.options;
    options.stores = false;
    const EngineCheckpoint &from = *checkpoint.engine;
    auto cluster = options.simulated
                       ? asLiveCluster(SimulatedCluster::branch(from, options, checkpoint.past()))
                       : asLiveCluster(Cluster::branch(from, options, checkpoint.past()));
    return cluster ? launchServers(*std::move(cluster), checkpoint.feed) : cluster.error();
}

BuiltInBackend::ServersResult BuiltInBackend::launchServers(std::unique_ptr<LiveCluster> cluster,
                                                            std::vector<FeedLine> feed)
{
    auto servers = std::make_unique<Servers>();
    servers->cluster = std::move(cluster);
    servers->feed.tellAgain(std::move(feed));
    Engine &started = servers->cluster->engine();
    started.setGrant(m_source.options.grant);
    if (m_source.isInteractive)
        started.addSink(&servers->feed);
    for (TraceSink *sink : sinks())
        started.addSink(sink);
    connectCluster(servers->cluster.get());
    if (const auto done = started.start(); !done)
        return done.error();
    return servers;
}

void BuiltInBackend::connectCluster(LiveCluster *cluster)
{
    const auto isCurrent = [this, cluster] {
        return m_servers && m_servers->cluster.get() == cluster;
    };
    connect(cluster, &LiveCluster::saveFailureMet, this,
            [this, isCurrent](const QString &server, const QString &why) {
                Q_EMIT logged(
                    server + QStringLiteral(" is down because its state cannot be saved: ") + why,
                    isCurrent());
            });
    connect(cluster, &LiveCluster::saveFailureMended, this, [this](const QString &server) {
        Q_EMIT logged(server + QStringLiteral(" can save its state again and was restarted"));
    });
    connect(cluster, &LiveCluster::pressed, this, [this, cluster] {
        if (const QString words = cluster->pressure(); !words.isEmpty())
            Q_EMIT logged(words);
    });
    // The window shows only the last staysDown() message. If several servers have lost their files,
    // each message therefore also lists the reasons of the earlier ones.
    connect(cluster, &LiveCluster::memoryLost, this,
            [this, cluster, before = QString()](NodeId server, const QString &why) mutable {
                const QString name = QString::fromStdString(cluster->engine().names().of(server));
                Q_EMIT logged(name + QStringLiteral(" stays down: ") + why);
                Q_EMIT staysDown(server, name, why + before);
                before += u'\n' + why;
            });
    connect(cluster, &LiveCluster::folderNoteRaised, this, &BuiltInBackend::reportFolderNote);
    connect(cluster, &LiveCluster::metadataFailed, this,
            [this](const QString &why) { Q_EMIT logged(why); });
    connect(cluster, &LiveCluster::strangerMet, this, &BuiltInBackend::reportRejectedConnection);
}

void BuiltInBackend::adoptServers(std::unique_ptr<Servers> servers)
{
    m_servers = std::move(servers);
    Engine &current = m_servers->cluster->engine();
    setEngine(&current);
    if (m_clientPorts) {
        current.addSink(m_clientPorts.get());
        m_clientPorts->follow(current);
    }
    connect(m_servers->cluster.get(), &LiveCluster::actionRecorded, this,
            &BuiltInBackend::appendToJournal);
    if (!realCluster() || !m_source.isInteractive)
        return;
    connect(realCluster(), &Cluster::filesFailed, this, [this](const QString &why) {
        recordFilesProblem(why);
        appendToJournal();
        updatePendingMarkerFile();
    });
    m_fileCheckTimer.start();
}

Result<BackendCheckpointPtr> BuiltInBackend::checkpoint(std::optional<RunPlace> earlier)
{
    auto state = m_servers->cluster->checkpointAt(earlier.value_or(engine()->place()));
    if (!state)
        return state.error();
    auto made = std::make_shared<BuiltInCheckpoint>();
    made->timeline = timeline();
    made->earlierCheckpoints = m_servers->cluster->checkpoints();
    if (const Cluster *cluster = realCluster())
        made->observations = cluster->observations();
    made->feed = m_servers->feed.linesUpTo(state->state.seq);
    made->engine = std::make_shared<const EngineCheckpoint>(*std::move(state));
    return {std::move(made)};
}

Result<Done> BuiltInBackend::restore(const BackendCheckpoint &checkpoint)
{
    if (!m_filesProblem)
        checkFiles();
    // Another run may have taken over the folder. Do not overwrite its journal.
    if (m_filesProblem && QFileInfo::exists(m_folder->directory().journalFile()))
        if (const auto own = m_folder->reclaim(); !own)
            return own.error();
    auto servers = startServersFrom(static_cast<const BuiltInCheckpoint &>(checkpoint));
    if (!servers)
        return servers.error();
    appendToJournal();
    m_journal.leave(*engine());
    adoptServers(*std::move(servers));
    m_awaitsBranches = true;
    return Done{};
}

void BuiltInBackend::storeBranches(const Branches &branches)
{
    m_journal.setBranches(branches);
    if (std::exchange(m_awaitsBranches, false)) {
        if (m_journal.announce(*engine()))
            attachFiles();
        else
            recordFilesProblem(QString::fromStdString(m_journal.error().message));
    }
    appendToJournal();
    updatePendingMarkerFile();
}

} // namespace flotilla
