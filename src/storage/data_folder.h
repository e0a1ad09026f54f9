#pragma once

#include <utility>

#include "core/result.h"
#include "schedule/setup.h"
#include "storage/stored_run.h"
#include "store/durability.h"

#include <QLockFile>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// The folder where a run keeps its files, for as long as it runs: one run a folder at a time, and
/// nobody else's to read.
class DataFolder {
public:
    /// "": a temporary one that goes with this object. Else one that is new or empty or, to resume,
    /// one that holds an earlier run.
    static Result<std::unique_ptr<DataFolder>> open(const QString &path, bool resume);
    ~DataFolder();
    /// True if no run uses the folder now.
    [[nodiscard]] static bool isFree(const QString &path);

    [[nodiscard]] QString path() const { return m_path; }
    /// Which stands in each of its files: they belong together.
    [[nodiscard]] QString cluster() const { return m_cluster; }
    [[nodiscard]] QString nodeFile(const Names &names, NodeId server) const;
    [[nodiscard]] QString ledgerFile() const;

    /// Returns the setup with every server's state and the ledger's rows as the files have them. Refuses
    /// what readStoredRun() refuses.
    [[nodiscard]] Result<RunSetup> resumed(RunSetup setup, Durability durability, bool isGuess);
    /// Returns the servers that begin down, since their files can't be used.
    [[nodiscard]] const std::vector<StoredRun::Lost> &lost() const { return m_lost; }
    /// Returns what else was found when the run was resumed, in sentences.
    [[nodiscard]] const QStringList &notes() const { return m_notes; }
    /// Writes down who takes part, so that it is known even if a server's file is lost.
    void keepMembers(const Names &names, const NodeSet &voters) const;
    /// Gives a database and what belongs to it another name, so that a new one can be made. Returns that
    /// name; empty if there was no database.
    [[nodiscard]] static Result<QString> putAside(const QString &file);

private:
    DataFolder() = default;
    [[nodiscard]] Result<Done> lock(const QString &name);

    QString m_path;
    QString m_cluster;
    std::vector<StoredRun::Lost> m_lost;
    QStringList m_notes;
    std::optional<QTemporaryDir> m_temporary;
    std::unique_ptr<QLockFile> m_lock;
};

} // namespace flotilla
