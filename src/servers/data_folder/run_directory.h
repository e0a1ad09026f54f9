#pragma once

#include <utility>

#include "core/result.h"
#include "formats/scenario/recording.h"
#include "model/setup.h"
#include "servers/data_folder/branches.h"
#include "servers/sqlite/file_stamp.h"
#include "servers/sqlite/member_list.h"

#include <QDateTime>
#include <QDir>
#include <QPointF>
#include <QString>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

class QSettings;

namespace flotilla {

/// The servers, clients and options of a stored run. The servers' state is in their files.
struct StoredSetup {
    RunSetup setup;
    bool isGuess = false; ///< some servers are known by the names of their files only
};

/// The description of a stored run, for listing and opening it.
struct PastRun {
    QString root;   ///< the run's directory
    QString folder; ///< has the servers' files: the root, or an earlier version's branch folder
    RunSetup setup; ///< without the servers' state
    bool guessesServers;  ///< for ClusterOptions, if the run is resumed from the servers' files
    Instant end;          ///< the time that the run has reached; 0 if it was never played
    QString title;        ///< empty if it has none
    QDateTime lastPlayed; ///< invalid if the window has never opened it
    std::vector<RunBookmark> bookmarks;
};

/// How the user has left the window of a run.
struct StoredView {
    std::optional<double> speed = {};                   ///< empty if the user has chosen none
    std::vector<std::pair<NodeId, QPointF>> moved = {}; ///< as of LayoutWishes
};

/// The content of a journal.
struct JournalledRun {
    RunRecord run;
    bool endIsMissing = false;    ///< its last piece is incomplete, and is left out
    bool isOfEarlierRaft = false; ///< it was written before the latest corrections of Raft
};

/// The directory of a stored run: knows the names of all its files, and reads and writes the small
/// ones. Earlier versions made a branch folder for the servers' files whenever these started again.
///
/// It is a value that holds only a path. DataFolder locks the directory while a run uses it.
class RunDirectory {
public:
    /// An empty path means that the run is not stored: create() and run.ini's setters do nothing.
    explicit RunDirectory(QString path = {}) : m_path(std::move(path)) {}

    [[nodiscard]] const QString &path() const { return m_path; }

    /// Returns the run as the window lists it; empty if the directory holds no run.
    [[nodiscard]] std::optional<PastRun> describe() const;
    /// Returns the setup for the servers' files in this very directory, ignoring run.ini and branch
    /// folders. Empty if the directory holds no run.
    [[nodiscard]] std::optional<StoredSetup> storedSetup() const;
    /// Returns the record of the current branch. A journal that has lost an action is refused.
    [[nodiscard]] Result<JournalledRun> readJournal() const;
    /// Returns the branches, except those whose journal cannot be read. If branches.ini is lost,
    /// they have no names.
    [[nodiscard]] PastBranches readBranches() const;
    [[nodiscard]] std::vector<RunBookmark> bookmarks() const;
    [[nodiscard]] StoredView view() const;
    /// True if a run was recorded here, even if only a part of its record is left.
    [[nodiscard]] bool wasRecorded() const { return !recordFileNames().isEmpty(); }
    /// True if the directory has a recorded run of empty servers in which nothing has happened.
    [[nodiscard]] bool isUnplayed() const;

    /// Creates the directory if necessary, and writes the setup to run.ini. The next three
    /// functions do nothing until run.ini exists. All four return why it cannot be written.
    std::optional<Error> create(const RunSetup &setup) const;
    std::optional<Error> setTitle(const QString &title) const;
    std::optional<Error> setBookmarks(const std::vector<RunBookmark> &bookmarks) const;
    /// Stores the time that was reached, and the view.
    std::optional<Error> setProgress(Instant end, const StoredView &view = {}) const;
    /// Returns when run.ini was last written; invalid if there is none.
    [[nodiscard]] QDateTime lastPlayed() const;

    /// Returns the content of servers.txt; empty if it is missing or damaged.
    [[nodiscard]] std::optional<MemberList> memberList() const;
    /// Replaces servers.txt. A failure is ignored, since each server's file has a copy.
    void setMemberList(const MemberList &list) const;

    /// Replaces branches.ini, and deletes the journals of branches that were deleted or resumed.
    /// Returns why it cannot be written; then all files stay.
    [[nodiscard]] std::optional<Error> setBranches(const Branches &branches) const;
    /// After a kill during a change of branch: keeps the branch that was being left as another one.
    void preserveOutgoingBranch() const;
    /// Returns the names of the branch folders, oldest first.
    [[nodiscard]] QStringList branchFolders() const;
    /// Returns the branch folder that an earlier version has used last, or else this directory.
    [[nodiscard]] QString latestServerFolder() const;
    /// Moves the branch folders to a new folder in `earlier`. Returns its path.
    [[nodiscard]] Result<QString> moveBranchFolders(const QString &earlier) const;
    /// Replaces the servers' files, but not the ledger, by copies of those in another directory.
    [[nodiscard]] Result<Done> copyServerFilesFrom(const RunDirectory &from) const;

    /// Moves the record, with its branches and bookmarks, to a new folder earlier-N. Returns its
    /// path; empty if the record has only a setup. After an error, all files are where they were.
    [[nodiscard]] Result<QString> moveRecordToEarlierFolder() const;
    /// Copies them, and the databases, to a new folder earlier-N. Returns its path.
    [[nodiscard]] Result<QString> copyToEarlierFolder() const;
    /// Renames a database and its companion files, so that a new one can be created. Returns the
    /// new path; empty if there was no database.
    [[nodiscard]] static Result<QString> moveDatabaseAside(const QString &file);
    /// Keeps what another program has made of a database, so that it can be written again. Returns
    /// the path of what was kept; empty if nothing was there.
    [[nodiscard]] static Result<QString> preserveChangedFile(const QString &file,
                                                             FileChange change);
    /// Deletes a database and its companion files. Returns false if one stays.
    static bool removeDatabase(const QString &file);
    /// Returns the paths of the servers' databases, also of those of which only companions are left.
    [[nodiscard]] QStringList serverFiles() const;
    /// True if deleting the directory would lose more than the current branch: other branches, earlier
    /// runs, or files and tables that Flotilla has not written.
    [[nodiscard]] bool hasAdditions() const;
    /// Returns the path of a database that another program has locked; empty if there is none.
    [[nodiscard]] QString lockedDatabase() const;

    [[nodiscard]] static QString ledgerName();
    [[nodiscard]] static QString memberListFileName();
    [[nodiscard]] static QString lockName();
    [[nodiscard]] QString ledgerFile() const { return filePath(ledgerName()); }
    [[nodiscard]] QString diskOptionsFile() const;
    [[nodiscard]] QString lockFile() const { return filePath(lockName()); }
    /// Returns the path of the current branch's journal.
    [[nodiscard]] QString journalFile() const;
    /// Returns the path of a file that exists while the databases may differ from the journal. During
    /// a change of branch, it has the next journal.
    [[nodiscard]] QString pendingFile() const;
    /// Returns the path of a branch's journal while another branch is the current one.
    [[nodiscard]] QString journalFile(int branch) const;
    /// Returns the path of a server's database. If names differ in letter case only, all but the
    /// first get a suffix, since many file systems would keep one file for them.
    [[nodiscard]] QString serverFile(const Names &names, NodeId server) const;
    /// Returns the servers that have a database here, or the mark or write-ahead log of a lost one.
    /// A copy, or another file with such a name, is no server.
    [[nodiscard]] std::vector<std::string> serversWithFiles() const;

private:
    [[nodiscard]] QString filePath(const QString &name) const;
    [[nodiscard]] Instant storedEndTime() const;
    [[nodiscard]] QString runIniFile() const;
    [[nodiscard]] QString branchesFile() const;
    [[nodiscard]] static std::optional<Error> editIni(const QString &file,
                                                      const std::function<void(QSettings &)> &edit);
    [[nodiscard]] std::map<int, QString> branchJournals() const;
    [[nodiscard]] QStringList recordFileNames() const;
    /// Returns the setup of a record that has no time, action, branch or bookmark; else nothing.
    [[nodiscard]] std::optional<RunSetup> setupIfNothingHappened() const;
    [[nodiscard]] QDir makeEarlierFolder() const;
    [[nodiscard]] QStringList extraDirEntryNames() const;
    [[nodiscard]] std::optional<StoredSetup> findSetup(const RunDirectory &files,
                                                       const QString &setupLines) const;

    QString m_path;
};

} // namespace flotilla
