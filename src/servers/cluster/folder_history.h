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

/// Leaves one history in a data folder before a run continues there. Earlier versions may have left
/// several, and so may a program that ended while its databases differed from its record.
class FolderHistory {
    Q_DECLARE_TR_FUNCTIONS(FolderHistory)

public:
    explicit FolderHistory(std::shared_ptr<DataFolder> folder) : m_folder(std::move(folder)) {}

    /// True if settleFiles() has something to do.
    [[nodiscard]] static bool isUnsettled(const RunDirectory &directory);
    /// Returns the state itself if it has all these rows, or else the one that gets them without
    /// another action: a record lacks the last moments before a kill. Empty if they are of another history.
    [[nodiscard]] static std::optional<EngineCheckpoint>
    advanceToIncludeRows(const EngineCheckpoint &state, const std::vector<LedgerRow> &rows);

    /// Prepares the folder for a run that continues the record.
    [[nodiscard]] Result<Done> prepareForReplay();
    /// Prepares it for a run that begins with the servers' files.
    [[nodiscard]] Result<Done> settleFiles();
    /// Keeps a copy of the stored run, which another one is about to replace.
    [[nodiscard]] Result<Done> backUpStoredRun();
    /// Returns the sound rows of leader_logs.db.
    [[nodiscard]] std::vector<LedgerRow> intactLedgerRows() const;
    /// Returns what the user has to know, in sentences.
    [[nodiscard]] const QStringList &notes() const { return m_notesForUser; }

private:
    [[nodiscard]] const RunDirectory &directory() const { return m_folder->directory(); }
    [[nodiscard]] Result<Done> migrateBranchFolders();
    [[nodiscard]] Result<Done> adoptDatabasesOf(const RunDirectory &branch);
    [[nodiscard]] Result<Done> recoverBranchSwitch();
    [[nodiscard]] Result<Done> checkUnlocked() const;
    void noteOtherHistory(const QString &folder);

    std::shared_ptr<DataFolder> m_folder;
    std::optional<EngineCheckpoint> m_stateToWrite; ///< what the databases have yet to hold
    QStringList m_notesForUser;
};

} // namespace flotilla
