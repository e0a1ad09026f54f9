#include "servers/cluster/live_cluster.h"

#include "servers/data_folder/data_folder.h"

namespace flotilla {

LiveCluster::LiveCluster(std::shared_ptr<DataFolder> folder, Checkpoints checkpoints)
    : m_folder(std::move(folder)), m_checkpoints(std::move(checkpoints))
{
}

LiveCluster::~LiveCluster() = default;

Result<std::shared_ptr<DataFolder>> LiveCluster::openFolder(const ClusterOptions &options,
                                                            RunSetup &setup)
{
    std::shared_ptr<DataFolder> folder = options.openFolder;
    if (!folder) {
        auto opened = DataFolder::open(options.dataFolder, options.resume);
        if (!opened)
            return opened.error();
        folder = *std::move(opened);
    }
    if (!options.resume)
        return folder;
    auto resumed = folder->resumed(std::move(setup), options.durability, options.guessesServers);
    if (!resumed)
        return resumed.error();
    setup = *std::move(resumed);
    return folder;
}

QString LiveCluster::dataFolder() const
{
    return m_folder ? m_folder->directory().path() : QString();
}

void LiveCluster::addCheckpoint(EngineCheckpoint checkpoint)
{
    m_checkpoints.add(std::make_shared<const EngineCheckpoint>(std::move(checkpoint)));
}

Result<EngineCheckpoint> LiveCluster::checkpointAt(const RunPlace &place)
{
    return m_checkpoints.stateAt(place, engine().recording());
}

void LiveCluster::noteStart()
{
    if (!m_folder)
        return;
    const std::shared_ptr<DataFolder> folder = m_folder;
    for (const Action &action : folder->resumingActions())
        (void)engine().act(action); // If the cluster is broken, the next request reports that.
    storeRunMetadata();
    // Queue the call, so that reportFolderFindings() emits its signals after the start is complete.
    if (!folder->lost().empty() || !folder->notes().isEmpty())
        QMetaObject::invokeMethod(this, &LiveCluster::reportFolderFindings, Qt::QueuedConnection);
}

void LiveCluster::storeRunMetadata()
{
    if (!m_folder)
        return;
    const auto members = m_folder->keepMembers(engine().names(), engine().setup().voters);
    QString why = members ? QString() : QString::fromStdString(members.error().message);
    for (const auto &note : {m_folder->keepDisks(engine()), m_folder->keepOptions(engine())})
        if (!note)
            why = QString::fromStdString(note.error().message);
        else if (!note->isEmpty())
            Q_EMIT folderNoteRaised(*note);
    if (std::exchange(m_whyMetadataUnstored, why).isEmpty() && !why.isEmpty())
        Q_EMIT metadataFailed(why);
}

void LiveCluster::reportFolderFindings()
{
    if (!m_folder)
        return;
    for (const StoredRun::Lost &lost : m_folder->lost())
        Q_EMIT memoryLost(lost.server, QString::fromStdString(lost.why.message));
    for (const QString &note : m_folder->notes())
        Q_EMIT folderNoteRaised(note);
}

void LiveCluster::noteAction(const Action &action)
{
    Q_EMIT actionRecorded();
    if (std::holds_alternative<act::Disk>(action) || std::holds_alternative<act::Set>(action)
        || std::holds_alternative<act::Net>(action)
        || std::holds_alternative<act::CreateServer>(action))
        storeRunMetadata();
}

} // namespace flotilla
