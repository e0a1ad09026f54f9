#pragma once

#include <utility>

#include "core/result.h"
#include "model/action.h"
#include "model/setup.h"
#include "servers/data_folder/run_directory.h"
#include "servers/data_folder/stored_run.h"
#include "servers/sqlite/durability.h"

#include <QLockFile>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

class Engine;

/// The folder where a run keeps its files, for as long as it runs: one run a folder at a time, and
/// nobody else's to read.
class DataFolder {
public:
    /// Opens and locks the folder `path`, and creates it if necessary. An empty `path` creates a
    /// temporary folder instead, which is deleted with the returned object.
    ///
    /// Unless `resume` is true, the folder must be empty. If RunDirectory::holdsNothing() is true,
    /// the folder counts as empty, and its blank files are deleted.
    static Result<std::unique_ptr<DataFolder>> open(const QString &path, bool resume);
    ~DataFolder();
    /// True if no run uses the folder now.
    [[nodiscard]] static bool isFree(const QString &path);

    [[nodiscard]] const RunDirectory &directory() const { return m_directory; }
    /// Which stands in each of its files: they belong together.
    [[nodiscard]] QString cluster() const { return m_cluster; }
    /// Takes the cluster that the files name, for a run that writes them again.
    void adoptCluster();
    /// Notes that servers write the databases from now on. Returns true the first time.
    bool beginWriting() { return !std::exchange(m_isWritten, true); }
    /// Creates and locks the folder again if it was deleted; returns true if it was. Fails if another
    /// run has taken it meanwhile.
    [[nodiscard]] Result<bool> reclaim();

    /// Returns the setup with every server's state and the ledger's rows as the files have them. Refuses
    /// what readStoredRun() refuses.
    [[nodiscard]] Result<RunSetup> resumed(RunSetup setup, Durability durability, bool isGuess);
    /// Returns the servers that begin down, since their files can't be used.
    [[nodiscard]] const std::vector<StoredRun::Lost> &lost() const { return m_lost; }
    /// Returns what other programs had done to the ledger when the run was resumed.
    [[nodiscard]] FileChange ledgerChange() const { return m_ledgerChange; }
    /// Returns what else was found when the run was resumed, in sentences.
    [[nodiscard]] const QStringList &notes() const { return m_notes; }
    /// Returns the actions that give the network and the disks of a resumed run their options.
    [[nodiscard]] const std::vector<Action> &resumingActions() const { return m_resumingActions; }
    /// Writes down the options of the disks, for the run that resumes this one. Returns a note for
    /// the user, which is usually empty.
    [[nodiscard]] Result<QString> keepDisks(const Engine &run) const;
    /// Stores the options of servers and network, for the run that resumes this one. Does nothing
    /// in a temporary folder. Returns a note for the user, which is usually empty.
    [[nodiscard]] Result<QString> keepOptions(const Engine &run) const;
    /// Writes down who takes part, so that it is known even if a server's file is lost.
    [[nodiscard]] Result<Done> keepMembers(const Names &names, const NodeSet &voters) const;

private:
    DataFolder() = default;
    [[nodiscard]] Result<Done> lock(const QString &name);

    RunDirectory m_directory;
    QString m_cluster;
    std::vector<StoredRun::Lost> m_lost;
    FileChange m_ledgerChange = FileChange::None;
    bool m_isWritten = false;
    bool m_hadEmptyLog = false; ///< the ledger, when the folder was opened
    QStringList m_notes;
    std::vector<Action> m_resumingActions;
    std::optional<QTemporaryDir> m_temporary;
    std::unique_ptr<QLockFile> m_lock;
    FileStamp m_lockStamp;
};

} // namespace flotilla
