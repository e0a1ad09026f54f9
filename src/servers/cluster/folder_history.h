#pragma once

#include <utility>

#include "servers/data_folder/data_folder.h"
#include "sim/checkpoint.h"

#include <QCoreApplication>
#include <QStringList>

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// Makes the files of a data folder agree on one history before a run continues there.
///
/// A folder can hold several histories, for example because an earlier version of Flotilla kept
/// branches in subfolders, or because the program ended while the databases differed from the
/// journal.
class FolderHistory {
    Q_DECLARE_TR_FUNCTIONS(FolderHistory)

public:
    explicit FolderHistory(std::shared_ptr<DataFolder> folder) : m_folder(std::move(folder)) {}

    /// True if settleFiles() may have work to do: `directory` has a pending file
    /// (RunDirectory::pendingFile()) or branch folders of an earlier version.
    [[nodiscard]] static bool isUnsettled(const RunDirectory &directory);
    /// Runs the simulation from `state`, without further actions, until its ledger contains all
    /// `rows`, and returns the new state. This is needed because the journal of a killed program
    /// may end before its ledger does. Returns nothing if the simulation fails or does not produce
    /// these rows.
    [[nodiscard]] static std::optional<EngineCheckpoint>
    advanceToIncludeRows(const EngineCheckpoint &state, const std::vector<LedgerRow> &rows);

    /// Prepares the folder for a run that replays the journal and continues from its end.
    [[nodiscard]] Result<Done> prepareForReplay();
    /// Prepares the folder for a run that starts from the servers' files. If a pending file shows
    /// that these files may differ from the journal, rewrites them with the state at the journal's
    /// end. They stay as they are if the journal cannot be replayed.
    [[nodiscard]] Result<Done> settleFiles();
    /// Copies the stored run to a new folder earlier-N before another run replaces it, and adds a
    /// note for the user.
    [[nodiscard]] Result<Done> backUpStoredRun();
    /// Returns the rows of leader_logs.db whose checksums are valid. Returns no rows if the file
    /// cannot be read, or belongs to another cluster.
    [[nodiscard]] std::vector<LedgerRow> intactLedgerRows() const;
    /// Returns the messages for the user that the other functions have collected.
    [[nodiscard]] const QStringList &notes() const { return m_notesForUser; }

private:
    [[nodiscard]] const RunDirectory &directory() const { return m_folder->directory(); }
    [[nodiscard]] Result<Done> migrateBranchFolders();
    [[nodiscard]] Result<Done> adoptDatabasesOf(const RunDirectory &branch);
    [[nodiscard]] Result<Done> recoverBranchSwitch();
    [[nodiscard]] Result<Done> checkUnlocked() const;
    void noteOtherHistory(const QString &folder);

    std::shared_ptr<DataFolder> m_folder;
    /// The state at the end of the journal, which settleFiles() writes to the databases. Empty if
    /// there was no pending file, or if the journal cannot be replayed.
    std::optional<EngineCheckpoint> m_stateToWrite;
    QStringList m_notesForUser;
};

} // namespace flotilla
