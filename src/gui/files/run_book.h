#pragma once

#include "model/setup.h"
#include "servers/data_folder/run_directory.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace flotilla {

/// A cluster of so many servers S1, S2 … and clients C1, C2 …, with the options of the window's new clusters.
[[nodiscard]] RunSetup plainSetup(std::size_t servers, std::uint64_t seed, std::size_t clients = 1);

/// So many servers of a cluster, with its seed, clients, options and common network, and all else as
/// a run begins; those that are more than it had are like its newest ones.
[[nodiscard]] RunSetup resized(const RunSetup &setup, std::size_t servers);

/// The window's runs on the disk, one RunDirectory each.
class RunBook {
public:
    /// root: the folder that holds the runs' folders.
    explicit RunBook(QString root);
    /// In the user's data on this machine. Windows copies the other data, the roaming profile, to each
    /// machine that the user logs in to.
    [[nodiscard]] static QString usualRoot();

    /// Returns the run that was played last, if any.
    [[nodiscard]] std::optional<PastRun> lastRun() const;
    /// True if a Flotilla has the run open that was played last. lastRun() skips that run.
    [[nodiscard]] bool isLastRunInUse() const;
    /// Returns the runs that were played last and that no Flotilla has open, newest first.
    [[nodiscard]] std::vector<PastRun> pastRuns(std::size_t most) const;
    /// A folder for a new run, named after the time of day.
    [[nodiscard]] QString newFolder();
    /// Protects the run in `folder` from forgetUnlived(), even if nothing has happened in it.
    void spare(const QString &folder);
    /// Removes the folders of runs in which nothing ever happened and that nobody has open. A folder
    /// that the user has named, or has added to, stays, and so does a run with a bookmark.
    void forgetUnlived() const;

private:
    /// Returns the folders of all runs, beginning with the run that was played last.
    [[nodiscard]] QFileInfoList foldersByLastPlayed() const;

    QString m_root;
    QString m_spared; ///< The folder given to spare(), or "".
    QStringList m_given; ///< folders for new runs, which may not be there yet
};

} // namespace flotilla
