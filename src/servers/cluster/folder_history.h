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
/// A folder can hold several histories for two reasons. Earlier versions of Flotilla kept branches
/// in subfolders. Or the program ended while the databases differed from the journal.
class FolderHistory {
    Q_DECLARE_TR_FUNCTIONS(FolderHistory)

public:
    explicit FolderHistory(std::shared_ptr<DataFolder> folder) : m_folder(std::move(folder)) {}

    /// True if settleFiles() has work to do: `directory` has a pending file
    /// (RunDirectory::pendingFile()) or branch folders of an earlier version.
    [[nodiscard]] static bool isUnsettled(const RunDirectory &directory);
    /// Advances `state`, without further actions, until its ledger contains all the given rows, and
    /// returns the result. This is needed because a journal lacks the last moments before the
    /// program was killed. Returns nothing if the rows belong to another history.
    [[nodiscard]] static std::optional<EngineCheckpoint>
    advanceToIncludeRows(const EngineCheckpoint &state, const std::vector<LedgerRow> &rows);

    /// Prepares the folder for a run that replays the journal and continues from its end.
    [[nodiscard]] Result<Done> prepareForReplay();
    /// Prepares the folder for a run that starts from the servers' files. If these files may differ
    /// from the journal, rewrites them with the state at the journal's end.
    [[nodiscard]] Result<Done> settleFiles();
    /// Copies the stored run to a new folder earlier-N before another run replaces it, and adds a
    /// note for the user.
    [[nodiscard]] Result<Done> backUpStoredRun();
    /// Returns the rows of leader_logs.db whose checksums are valid.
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
    /// The state at the end of the journal, which still has to be written to the databases. Empty
    /// if no write is pending, or if the journal cannot be replayed.
    std::optional<EngineCheckpoint> m_stateToWrite;
    QStringList m_notesForUser;
};

} // namespace flotilla
