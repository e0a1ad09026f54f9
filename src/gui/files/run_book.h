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
    /// True if the most recently played run is open in a Flotilla window. In that case, lastRun()
    /// skips that run.
    [[nodiscard]] bool isLastRunInUse() const;
    /// Returns the runs that were played last and that no Flotilla has open, newest first.
    [[nodiscard]] std::vector<PastRun> pastRuns(std::size_t most) const;
    /// A folder for a new run, named after the time of day.
    [[nodiscard]] QString newFolder();
    /// Keeps forgetUnlived() from deleting the run in `folder`, even if the run was never played.
    void spare(const QString &folder);
    /// Deletes the folders of runs that were never played and have no action or bookmark. Keeps a
    /// folder that is in use, was named by the user, or has extra content such as the user's files.
    void forgetUnlived() const;

private:
    /// Returns the folders of all runs, beginning with the run that was played last.
    [[nodiscard]] QFileInfoList foldersByLastPlayed() const;

    QString m_root;
    QString m_spared; ///< The folder that forgetUnlived() must keep; "" until spare() is called.
    QStringList m_given; ///< folders for new runs, which may not be there yet
};

} // namespace flotilla
