#include "servers/cluster/folder_history.h"

#include "formats/files/held_files.h"
#include "servers/cluster/cluster.h"
#include "servers/data_folder/journal.h"
#include "servers/sqlite/ledger_file.h"
#include "sim/pure_engine.h"

#include <algorithm>

namespace flotilla {

namespace {

std::vector<LedgerRow> ledgerRowsIn(const RunDirectory &directory, const QString &cluster = {})
{
    return LedgerFile::soundRows(directory.ledgerFile(), cluster);
}

bool containsAllRows(const LedgerModel &ledger, const std::vector<LedgerRow> &rows)
{
    return std::ranges::all_of(rows, [&](const LedgerRow &row) { return ledger.holds(row); });
}

/// Replays `journalFile` in the reference simulation, and returns the final state. Returns nothing
/// if the journal is empty or cannot be replayed.
std::optional<EngineCheckpoint> replayJournalToEnd(const QString &journalFile)
{
    if (QFileInfo(journalFile).size() == 0)
        return std::nullopt;
    const auto journal = readJournalFile(journalFile);
    if (!journal)
        return std::nullopt;
    PureEngine engine(journal->run.begun);
    if (!engine.start() || !replayTo(engine, journal->run.actions, journal->run.end))
        return std::nullopt;
    return engine.checkpoint();
}

} // namespace

bool FolderHistory::isUnsettled(const RunDirectory &directory)
{
    return QFile::exists(directory.pendingFile()) || !directory.branchFolders().isEmpty();
}

std::optional<EngineCheckpoint>
FolderHistory::advanceToIncludeRows(const EngineCheckpoint &state,
                                    const std::vector<LedgerRow> &rows)
{
    PureEngine engine(state);
    if (!engine.start())
        return std::nullopt;
    for (const LedgerRow &row : rows) {
        const bool mayFollow = !engine.ledger().has(row.index) && row.committedAt >= engine.now();
        if ((mayFollow && !engine.run(row.committedAt + Duration{1}))
            || !engine.ledger().holds(row))
            return std::nullopt;
    }
    return engine.checkpoint();
}

std::vector<LedgerRow> FolderHistory::intactLedgerRows() const
{
    return ledgerRowsIn(directory(), m_folder->cluster());
}

Result<Done> FolderHistory::prepareForReplay()
{
    auto done = migrateBranchFolders();
    m_folder->adoptCluster();
    return done && QFile::exists(directory().pendingFile()) ? recoverBranchSwitch() : done;
}

Result<Done> FolderHistory::settleFiles()
{
    if (!isUnsettled(directory()))
        return Done{};
    auto done = checkUnlocked();
    if (done)
        done = prepareForReplay();
    if (done && m_stateToWrite) {
        ClusterOptions options;
        options.stores = options.oracle = options.timeline = false;
        const auto cluster = Cluster::branch(*m_stateToWrite, options);
        if (!cluster)
            return cluster.error();
        QObject::connect(cluster->get(), &Cluster::folderNoteRaised,
                         [this](const QString &note) { m_notesForUser << note; });
        done = (*cluster)->start();
        if (done)
            done = (*cluster)->useFiles(m_folder);
    }
    if (done && !removeFile(directory().pendingFile()))
        return fileError(tr("%1 cannot be deleted; close the program that has it open")
                             .arg(QDir::toNativeSeparators(directory().pendingFile())));
    syncPath(directory().path());
    return done;
}

Result<Done> FolderHistory::checkUnlocked() const
{
    const QString file = directory().lockedDatabase();
    if (file.isEmpty())
        return Done{};
    return fileError(tr("%1 cannot be used: another program has locked it. Write or revert the "
                        "changes in that program, or close it")
                         .arg(QDir::toNativeSeparators(file)));
}

Result<Done> FolderHistory::backUpStoredRun()
{
    const auto copy = directory().copyToEarlierFolder();
    if (!copy)
        return copy.error();
    noteOtherHistory(*copy);
    return Done{};
}

void FolderHistory::noteOtherHistory(const QString &folder)
{
    m_notesForUser
        << tr("This folder had two histories. The run continues the recorded one. The other "
              "one, with its leader_logs.db, is kept in %1.")
               .arg(QDir::toNativeSeparators(folder));
}

/// Recovers a folder in which the pending file was left behind, as after a kill during a branch
/// switch. The pending file may hold the journal of the new branch. It replaces the current journal
/// if it matches the ledger and the current journal does not. The ledger can decide this, because a
/// switch rewrites the ledger in one transaction.
Result<Done> FolderHistory::recoverBranchSwitch()
{
    const std::vector<LedgerRow> held = intactLedgerRows();
    const auto isHeld = [&](const std::optional<EngineCheckpoint> &end) {
        return end && end->state.ledger.size() == held.size()
               && containsAllRows(end->state.ledger, held);
    };
    const QString journal = directory().journalFile();
    m_stateToWrite = replayJournalToEnd(journal);
    if (auto next = replayJournalToEnd(directory().pendingFile());
        isHeld(next) && !isHeld(m_stateToWrite)) {
        if (WrittenMark mark(journal); !mark.lower(0))
            return fileError(tr("%1 cannot be written").arg(mark.fileName()));
        if (const auto saved = saveCopy(directory().pendingFile(), journal); !saved)
            return fileError(tr("%1 cannot be written (%2)").arg(journal, whyUnsaved(saved)));
        m_stateToWrite = std::move(next);
    }
    if (auto kept = directory().preserveOutgoingBranch(); !kept)
        return kept;
    if (!m_stateToWrite) {
        m_notesForUser << tr(
            "The databases may lack the end of the last run, and its record cannot be played.");
        return Done{};
    }
    const auto hasRows = [&](const std::optional<EngineCheckpoint> &end) {
        return end && containsAllRows(end->state.ledger, held);
    };
    // After a disk error during a branch switch, the ledger may still belong to an inactive branch.
    // So back up the run only if no branch has all of the ledger's rows.
    const auto isInBranch = [&](const auto &left) {
        return hasRows(replayJournalToEnd(directory().journalFile(left.first)));
    };
    return hasRows(m_stateToWrite)
                   || std::ranges::any_of(directory().readBranches().left, isInBranch)
               ? Done{}
               : backUpStoredRun();
}

/// Converts a data folder of an earlier Flotilla version, so that the databases are directly in the
/// run's directory. In earlier versions the GUI wrote them to a subfolder (a branch folder), while
/// the command line wrote them to the directory itself. If the program is killed halfway, the
/// conversion can be repeated.
Result<Done> FolderHistory::migrateBranchFolders()
{
    const RunDirectory live(directory().latestServerFolder());
    const bool hasFiles = !live.serverFiles().isEmpty(); // Simulated servers have no files.
    if (QDir(live.path()) == QDir(directory().path())
        || (!hasFiles && directory().serverFiles().isEmpty()))
        return Done{};
    if (!DataFolder::isFree(live.path()))
        return fileError(
            tr("the folder %1 is in use by another Flotilla; close that, or choose another folder")
                .arg(QDir::toNativeSeparators(live.path())));
    if (auto unlocked = checkUnlocked(); !unlocked)
        return unlocked;
    const auto earlier = directory().copyToEarlierFolder();
    if (!earlier)
        return earlier.error();

    const std::vector<LedgerRow> own = ledgerRowsIn(directory());
    const std::vector<LedgerRow> branch = ledgerRowsIn(live);
    const auto recorded = replayJournalToEnd(directory().journalFile());
    const bool isOwnAhead = !containsAllRows(LedgerModel(branch), own);
    const bool staysOwn =
        !hasFiles || (isOwnAhead && recorded && advanceToIncludeRows(*recorded, own));
    if (auto done = staysOwn ? Done{} : adoptDatabasesOf(live); !done)
        return done;
    if (!hasFiles)
        if (auto done = saveFile(directory().pendingFile(), QByteArray()); !done)
            return done;
    const auto moved = directory().moveBranchFolders(*earlier);
    if (!moved)
        return moved.error();
    if (staysOwn && !containsAllRows(LedgerModel(own), branch))
        noteOtherHistory(QDir(*moved).filePath(QFileInfo(live.path()).fileName()));
    else if (!staysOwn && isOwnAhead)
        noteOtherHistory(*earlier);
    return Done{};
}

Result<Done> FolderHistory::adoptDatabasesOf(const RunDirectory &branch)
{
    if (auto done = directory().copyServerFilesFrom(branch); !done)
        return done;
    const QString file = directory().ledgerFile();
    const auto owner = Database::ownerOf(branch.ledgerFile());
    if ((!owner || Database::isBeyondRepair(file)) && !RunDirectory::removeDatabase(file))
        return fileError(tr("%1 cannot be deleted; close the program that has it open")
                             .arg(QDir::toNativeSeparators(file)));
    if (!owner)
        return Done{}; // The next run writes a new ledger.
    const auto written =
        LedgerFile::rewrite(file, Durability::Full, owner->cluster, ledgerRowsIn(branch));
    return written ? Result<Done>(Done{}) : written.error();
}

} // namespace flotilla
