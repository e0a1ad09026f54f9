#include "session/builtin/builtin_backend.h"

#include "formats/files/held_files.h"
#include "servers/cluster/cluster.h"
#include "servers/data_folder/data_folder.h"
#include "servers/sqlite/ledger_file.h"
#include "sim/pure_engine.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kFastFileCheckInterval{250};
constexpr std::chrono::seconds kFileCheckInterval{1};
constexpr std::chrono::seconds kIdleFileCheckInterval{10};
constexpr std::chrono::seconds kLongestRetryPause{8};

/// Returns a hash that changes when the run has an event or an action, when leader_logs.db is
/// written, and when a file in the folder is added or deleted.
std::size_t folderStampOf(const DataFolder &folder, const Engine &run)
{
    const QString ledger = folder.directory().ledgerFile();
    std::size_t stamp = qHashMulti(0, run.turns(), run.recording().size());
    for (const QString &name :
         {QFileInfo(ledger).path(), ledger, QString(ledger + QStringLiteral("-wal"))}) {
        const QFileInfo file(name);
        stamp = qHashMulti(stamp, file.size(), file.lastModified().toMSecsSinceEpoch());
    }
    return stamp;
}

/// Returns the last index up to which leader_logs.db agrees with the ledger of `run`, or 0 if the
/// file cannot be read.
Index lastRowInFile(const DataFolder &folder, const Engine &run)
{
    Index last;
    if (const auto rows = LedgerFile::read(folder.directory().ledgerFile(), folder.cluster()))
        for (auto row = rows->begin(); row != rows->end() && run.ledger().holds(*row); ++row)
            last = row->index;
    return last;
}

} // namespace

Result<Done> BuiltInBackend::openFolder(bool mayHaveRun)
{
    const ClusterOptions &options = m_source.options;
    m_folder.reset();
    m_fileCheckTimer.setInterval(kFileCheckInterval);
    if (options.simulated ? options.dataFolder.isEmpty() : !options.stores)
        return Done{};
    auto folder = DataFolder::open(options.dataFolder, mayHaveRun);
    // The only bad input is a folder that is not empty. That error may advise --resume, which
    // refuses presets.
    if (const Script *script = m_source.script();
        !folder && folder.error().fault == Fault::BadInput && script && script->hasPresets)
        return inputError(
            QStringLiteral("the folder %1 is not empty, and a scenario with preset "
                           "lines always begins a new run; name a new or empty folder")
                .arg(QDir::toNativeSeparators(options.dataFolder)));
    if (!folder)
        return folder.error();
    m_folder = *std::move(folder);
    return Done{};
}

void BuiltInBackend::attachFiles()
{
    if (!realCluster() || !m_folder)
        return;
    if (!m_folder->directory().lockedDatabase().isEmpty())
        return recordFilesProblem(tr("a file is locked"));
    const bool wasLocked = phase() == Phase::Busy;
    if (const auto done = realCluster()->useFiles(m_folder, wasLocked); !done)
        return recordFilesProblem(QString::fromStdString(done.error().message));
    if (std::exchange(m_filesProblem, std::nullopt))
        m_servers->feed.tellAside(engine()->now(), {}, RunDirectory::ledgerName().toStdString(),
                                  tr("has all committed entries again").toStdString());
}

void BuiltInBackend::recordFilesProblem(const QString &why)
{
    if (!realCluster() || !m_folder)
        return;
    m_filesProblem = {why, m_folder->directory().lockedDatabase(),
                      lastRowInFile(*m_folder, *engine())};
    m_nextFileCheck = {};
    m_fileCheckTimer.setInterval(kFastFileCheckInterval);
    if (m_filesProblem->lockedFile.isEmpty())
        m_nextFileCheck.setRemainingTime(
            std::exchange(m_fileRetryDelay, std::min(2 * m_fileRetryDelay, kLongestRetryPause)));
}

/// If the journal cannot be written, pending.flotilla is left as it is, because the databases may
/// then be ahead of the journal.
void BuiltInBackend::updatePendingMarkerFile()
{
    if (!m_folder || !m_didJournalWriteSucceed || (m_filesProblem && !m_folder->reclaim()))
        return;
    // Ignore the result, because the journal reports failures itself. A marker file that is left
    // behind only slows down the next start.
    (void)m_journal.setPending(realCluster()
                                   ? m_filesProblem.has_value()
                                   : QFileInfo::exists(m_folder->directory().ledgerFile()));
}

/// Emits fileCheckDue() if the files should be checked. A check wakes the thread of every running
/// server, so checks are rare while nothing changes.
void BuiltInBackend::requestFileCheckIfDue()
{
    const bool isDue = !m_isStarting && !realCluster()->isWaiting()
                       && (!m_filesProblem || m_nextFileCheck.hasExpired());
    bool isAtRest = false;
    if (isDue && m_folder && !m_filesProblem && !m_isFileCheckFailing) {
        const std::size_t stamp = folderStampOf(*m_folder, *engine());
        isAtRest =
            std::exchange(m_lastFolderStamp, stamp) == stamp && !m_nextFileCheck.hasExpired();
    }
    m_fileCheckTimer.setInterval(m_filesProblem || !isDue ? kFastFileCheckInterval
                                                          : kFileCheckInterval);
    if (isDue && !isAtRest)
        Q_EMIT fileCheckDue();
}

bool BuiltInBackend::checkFiles()
{
    if (phase() == Phase::Busy && Database::isLocked(m_filesProblem->lockedFile))
        return false;
    // An interactive run needs the regular check less often, because requestFileCheckIfDue() asks
    // for an extra check when it notices a change in the run or its folder.
    m_nextFileCheck.setRemainingTime(m_source.isInteractive ? kIdleFileCheckInterval
                                                            : kFileCheckInterval);
    if (!realCluster() || !m_folder || phase() == Phase::Broken)
        return false;
    if (m_filesProblem) {
        const auto reclaimed = m_folder->reclaim();
        if (reclaimed) {
            repairJournalIfChanged();
            appendToJournal();
        }
        if (reclaimed && m_didJournalWriteSucceed && m_journal.setPending(true))
            attachFiles();
        else
            recordFilesProblem(QString::fromStdString(
                (reclaimed ? m_journal.error() : reclaimed.error()).message));
        updatePendingMarkerFile();
        return true;
    }
    const auto checked = realCluster()->checkFiles();
    if (!std::exchange(m_isFileCheckFailing, !checked) && !checked)
        reportFolderNote(QString::fromStdString(checked.error().message));
    if (checked && !m_filesProblem)
        repairJournalIfChanged();
    return m_filesProblem.has_value();
}

QString BuiltInBackend::whyUnstored() const
{
    if (!m_didJournalWriteSucceed)
        return QString::fromStdString(m_journal.error().message);
    return m_servers && !m_filesProblem ? m_servers->cluster->whyMetadataUnstored() : QString();
}

void BuiltInBackend::retryWrites()
{
    if (whyUnstored().isEmpty())
        return;
    if (!m_servers) {
        if (!m_folder || !m_folder->reclaim())
            return;
        const PureEngine suspended(*(**m_suspendedState)->engine);
        m_didJournalWriteSucceed = m_journal.append(suspended);
        releaseFolderIfStored();
    } else if (!m_filesProblem) { // Otherwise checkFiles() writes everything, in its order.
        appendToJournal();
        updatePendingMarkerFile();
        m_servers->cluster->storeRunMetadata();
    }
}

void BuiltInBackend::releaseFolderIfStored()
{
    if (!m_didJournalWriteSucceed && *m_suspendedState)
        return;
    m_journal.open(RunDirectory(), {});
    m_folder.reset();
}

void BuiltInBackend::repairJournalIfChanged()
{
    if (!m_journal.isChanged())
        return;
    const RunDirectory directory(m_source.journalFolder);
    const QString name = QFileInfo(directory.journalFile()).fileName();
    m_journal.open(discardsJournaledPast() ? RunDirectory() : directory, m_initialSetup);
    // An endless run cannot rewrite the journal, because it has discarded its old actions.
    if (discardsJournaledPast())
        return reportFolderNote(
            tr("%1 was changed or deleted, so the run is no longer recorded. The "
               "databases are still written.")
                .arg(name));
    const auto kept =
        RunDirectory::preserveChangedFile(directory.journalFile(), FileChange::Deleted);
    m_didJournalWriteSucceed = m_journal.rewrite(*engine());
    if (m_didJournalWriteSucceed)
        reportFolderNote(kept ? Cluster::rewrittenWords(name, *kept)
                              : QString::fromStdString(kept.error().message));
}

void BuiltInBackend::reportFolderNote(const QString &note)
{
    if (note.isEmpty())
        return;
    Q_EMIT logged(note);
    Q_EMIT warned(note);
}

RealParts BuiltInBackend::realParts() const
{
    using Files = RealParts::Files;
    RealParts real;
    const Cluster *cluster = realCluster();
    if (!cluster)
        return real;
    for (const ServerView &server : cluster->servers())
        real.ports.push_back(cluster->portOf(server.id));
    if (m_filesProblem) {
        real.files = m_filesProblem->lockedFile.isEmpty() ? Files::Unwritable : Files::Locked;
        real.lastIndexInLedgerFile = m_filesProblem->lastInLedger;
    } else if (cluster->hasUnwrittenRows()) { // This is usually a non-interactive run.
        real.files = Files::Unwritable;
        real.lastIndexInLedgerFile = lastRowInFile(*m_folder, *cluster);
    } else if (m_folder) {
        real.files = Files::Written;
    }
    return real;
}

void BuiltInBackend::addFileStateToReport(BackendReport &report) const
{
    report.real = realParts();
    if (m_folder)
        report.dataFolder = m_folder->directory().path();
    if (m_folder && realCluster())
        report.ledgerFile = m_folder->directory().ledgerFile();
    if (realCluster())
        report.observations = realCluster()->observations();
    for (FeedLine &line : report.feed)
        if (line.ledgerRow > Index{} && !report.isInLedgerFile(line.ledgerRow))
            line.text = (m_filesProblem ? tr("cannot write entry %1 to leader_logs.db yet")
                                        : tr("adds entry %1 to the simulated leader_logs.db"))
                            .arg(line.ledgerRow.value)
                            .toStdString();
    if (report.real.files == RealParts::Files::Locked)
        report.filesProblem =
            tr("Time waits, because another program has locked %1. Write or revert the changes "
               "there, or close that program. The run then continues.")
                .arg(QFileInfo(m_filesProblem->lockedFile).fileName());
    else if (m_filesProblem)
        report.filesProblem = tr("The files of the run cannot be written (%1). The run continues "
                                 "in memory, and returns to its files as soon as they work again.")
                                  .arg(m_filesProblem->why);
}

} // namespace flotilla
