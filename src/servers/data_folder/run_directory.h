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

/// The servers, clients and options of a stored run, without the servers' state, which is in their
/// databases.
struct StoredSetup {
    RunSetup setup;
    /// True if a server has a file, but is missing from the setup that run.ini or the journal
    /// records. If no setup is recorded, every server counts as missing.
    bool isGuess = false;
};

/// The description of a stored run, for listing and opening it.
struct PastRun {
    QString root; ///< The run's directory.
    /// The folder with the servers' files: `root`, or a branch folder of an earlier version.
    QString folder;
    RunSetup setup; ///< The setup, without the servers' state.
    /// The value for ClusterOptions::guessesServers when the run is resumed from the servers'
    /// files.
    bool guessesServers;
    Instant end;   ///< The virtual time that the run has reached; 0 if it was never played.
    QString title; ///< Empty if the run has no title.
    /// When run.ini was last written. Invalid if there is no run.ini, as for a run that the GUI has
    /// never opened.
    QDateTime lastPlayed;
    std::vector<RunBookmark> bookmarks;
    /// True if `title` comes from a `title` line. Otherwise it is a substitute, such as a file name.
    /// Empty if run.ini does not say so, as in folders of version 0.11.0 and earlier.
    std::optional<bool> hasOwnTitle = {};
};

/// The view settings that the window restores when it reopens a run.
struct StoredView {
    /// The playback speed; empty if no valid speed is stored.
    std::optional<double> speed = {};
    /// The positions of the servers and clients that the user has dragged; see LayoutWishes::moved.
    std::vector<std::pair<NodeId, QPointF>> moved = {};
};

/// The content of a journal, the file in which a run is recorded while it is played.
struct JournalledRun {
    RunRecord run;
    /// True if the last block of the file was incomplete, and was ignored.
    bool endIsMissing = false;
    /// True if the journal is of an older revision of Flotilla's Raft than kRaftRevision. A replay
    /// may then differ from the recorded run.
    bool isOfEarlierRaft = false;
};

/// The directory of a stored run. This class knows the names of the files in the directory, and
/// reads and writes the small files. It holds only a path; DataFolder locks the directory while a
/// run uses it.
///
/// Earlier versions of Flotilla put the servers' files into a new subfolder, a "branch folder",
/// each time the servers were started again.
class RunDirectory {
public:
    /// An empty `path` means that the run is not stored. Then create() and the functions that write
    /// run.ini do nothing.
    explicit RunDirectory(QString path = {}) : m_path(std::move(path)) {}

    [[nodiscard]] const QString &path() const { return m_path; }

    /// Returns the description of the run for listing and opening it. Returns nothing if the files
    /// name no server, or more than kMaxServers.
    [[nodiscard]] std::optional<PastRun> describe() const;
    /// Returns the setup that matches the servers' files in this directory, ignoring run.ini and
    /// branch folders. Returns nothing if the files name no server, or more than kMaxServers.
    [[nodiscard]] std::optional<StoredSetup> storedSetup() const;
    /// Reads the journal of the current branch. Fails if the journal cannot be read, is damaged, or
    /// has lost an action.
    [[nodiscard]] Result<JournalledRun> readJournal() const;
    /// Reads the run's branches. The journal says which one is current. Any other branch is
    /// skipped if its journal cannot be read. If branches.ini is lost, the branches are recovered
    /// from their journals, without names.
    [[nodiscard]] PastBranches readBranches() const;
    [[nodiscard]] std::vector<RunBookmark> bookmarks() const;
    [[nodiscard]] StoredView view() const;
    /// True if a run was recorded here: the directory still has a journal, run.ini or branches.ini.
    [[nodiscard]] bool wasRecorded() const { return !recordFileNames().isEmpty(); }
    /// True if the directory has a recorded run in which nothing has happened yet, and whose
    /// servers start without any state.
    [[nodiscard]] bool isUnplayed() const;
    /// True if the journal is readable and has an action.
    [[nodiscard]] bool hasActions() const;
    /// True if servers have begun to create their files here, but have stored nothing: no term,
    /// entry, ledger row or action. The directory has no damaged database, no run.ini, and no file
    /// of the user.
    [[nodiscard]] bool holdsNothing() const;
    /// True if holdsNothing(), and the start was interrupted before it had listed the servers. Such
    /// a directory has no run that could be described or resumed.
    [[nodiscard]] bool isUnfinishedStart() const;
    /// Deletes the databases and the other files of the run. Requires that holdsNothing() is true.
    [[nodiscard]] Result<Done> removeBlankFiles() const;
    /// True if `name` looks like a temporary file that QSaveFile leaves behind when the program is
    /// killed while saving servers.txt, options.txt or the journal.
    [[nodiscard]] static bool isInterruptedSave(const QString &name);

    /// Creates the directory if necessary, and writes `setup` to run.ini. setTitle(),
    /// setBookmarks(), setProgress() and setView() do nothing until run.ini exists. All five
    /// functions return an error if run.ini cannot be written.
    [[nodiscard]] Result<Done> create(const RunSetup &setup) const;
    [[nodiscard]] Result<Done> setTitle(const QString &title, bool isOwn) const;
    [[nodiscard]] Result<Done> setBookmarks(const std::vector<RunBookmark> &bookmarks) const;
    /// Stores the virtual time `end` that the run has reached, and the view settings, in run.ini.
    [[nodiscard]] Result<Done> setProgress(Instant end, const StoredView &view = {}) const;
    /// Stores only the view settings, so that a run that was never played stays so.
    [[nodiscard]] Result<Done> setView(const StoredView &view) const;
    /// Returns when run.ini was last written, or an invalid time if that file does not exist.
    [[nodiscard]] QDateTime lastPlayed() const;

    /// Returns the content of servers.txt; empty if it is missing, unreadable or damaged.
    [[nodiscard]] std::optional<MemberList> memberList() const;
    /// Replaces servers.txt.
    [[nodiscard]] Result<Done> setMemberList(const MemberList &list) const;

    /// Replaces branches.ini, but does not create it for a single branch. Then deletes or renames
    /// the left-N.flotilla journals of deleted branches and of the branch that is now current. If
    /// branches.ini cannot be written, returns the error and keeps the journals.
    [[nodiscard]] Result<Done> setBranches(const Branches &branches) const;
    /// Appends to branches.ini each of `branches` that the file does not list yet. Existing entries
    /// stay unchanged. Does nothing if there is only one branch.
    [[nodiscard]] Result<Done> addBranches(const Branches &branches) const;
    /// Renames the file left-N.flotilla of `branch`, unless it is an intact journal of that branch.
    /// This keeps a user's file of that name from being overwritten or deleted.
    [[nodiscard]] Result<Done> moveForeignJournalAside(int branch) const;
    /// Recovers the branch that was being left when Flotilla 0.12.0 or earlier was killed during a
    /// branch switch. That branch, N, is already saved as left-N.flotilla. But branches.ini still
    /// lists N as current, and those versions' journals do not name their branch, so the file would
    /// be ignored. If it differs from the current journal, it is renamed to an unused branch number.
    [[nodiscard]] Result<Done> preserveOutgoingBranch() const;
    /// Returns the names of the branch folders, oldest first.
    [[nodiscard]] QStringList branchFolders() const;
    /// Returns the folder with the newest servers' files: the branch folder that an earlier version
    /// used last, or else this directory.
    [[nodiscard]] QString latestServerFolder() const;
    /// Moves the branch folders into a new subfolder of the folder `earlier`. Returns the
    /// subfolder's path.
    [[nodiscard]] Result<QString> moveBranchFolders(const QString &earlier) const;
    /// Replaces the servers' databases, servers.txt, disks.txt and options.txt by copies of those
    /// in `from`. The ledger is not changed.
    [[nodiscard]] Result<Done> copyServerFilesFrom(const RunDirectory &from) const;

    /// Moves the recorded run (journals, branches and bookmarks) to a new folder earlier-N, and
    /// returns that folder's path. Returns "" and moves nothing if there is no run worth keeping;
    /// see wasRecorded() and setupIfNothingHappened(). After an error, tries to move the files
    /// back.
    [[nodiscard]] Result<QString> moveRecordToEarlierFolder() const;
    /// Copies the recorded run and the databases to a new folder earlier-N. Returns that folder's
    /// path.
    [[nodiscard]] Result<QString> copyToEarlierFolder() const;
    /// Renames a database and its companion files (such as -wal and -mark), so that a new database
    /// can be created. Returns the new path, or "" if there was no database.
    [[nodiscard]] static Result<QString> moveDatabaseAside(const QString &file);
    /// Moves or copies a database that another program has changed to NAME.lost-N, so that `file`
    /// can be rewritten. Returns the new path, or "" if there was nothing to preserve.
    [[nodiscard]] static Result<QString> preserveChangedFile(const QString &file,
                                                             FileChange change);
    /// Deletes a database and its companion files. Returns false if one of them cannot be deleted.
    [[nodiscard]] static bool removeDatabase(const QString &file);
    /// Returns the paths of the servers' databases, at most kMaxServers of them. The servers come
    /// from serversWithFiles(), so a listed database may no longer exist.
    [[nodiscard]] QStringList serverFiles() const;
    /// True if deleting the directory would lose more than the current branch: other branches,
    /// earlier runs, or files and tables that Flotilla has not written. Also true if the directory
    /// is a symbolic link.
    [[nodiscard]] bool hasAdditions() const;
    /// Returns the path of a database that another program has locked, or "" if no database is
    /// locked.
    [[nodiscard]] QString lockedDatabase() const;

    [[nodiscard]] static QString ledgerName();
    [[nodiscard]] static QString memberListFileName();
    [[nodiscard]] static QString lockName();
    [[nodiscard]] QString ledgerFile() const { return filePath(ledgerName()); }
    [[nodiscard]] QString diskOptionsFile() const;
    [[nodiscard]] QString serverOptionsFile() const;
    [[nodiscard]] QString lockFile() const { return filePath(lockName()); }
    /// Returns the path of the current branch's journal.
    [[nodiscard]] QString journalFile() const;
    /// Returns the path of a marker file. If it exists, the databases may differ from the journal.
    /// While real servers switch branches, the file holds the journal of the new branch.
    [[nodiscard]] QString pendingFile() const;
    /// Returns the path left-N.flotilla, which holds the journal of `branch` while that branch is
    /// not the current one.
    [[nodiscard]] QString journalFile(int branch) const;
    /// Returns the path of a server's database. Many file systems ignore letter case. So if server
    /// names differ only in case, one server gets the plain file name, and the others get a suffix.
    [[nodiscard]] QString serverFile(const Names &names, NodeId server) const;
    /// Returns the names of the servers that have a database here, or the -mark or -wal file of a
    /// lost database. Tries to ignore files that are merely named like a server's database, such as
    /// a user's copies; see isDatabaseOf() in run_directory.cpp.
    [[nodiscard]] std::vector<std::string> serversWithFiles() const;

private:
    [[nodiscard]] QString filePath(const QString &name) const;
    [[nodiscard]] Instant storedEndTime() const;
    [[nodiscard]] QString runIniFile() const;
    [[nodiscard]] QString branchesFile() const;
    [[nodiscard]] static Result<Done> editIni(const QString &file,
                                              const std::function<void(QSettings &)> &edit);
    [[nodiscard]] std::map<int, QString> branchJournals() const;
    [[nodiscard]] QStringList recordFileNames() const;
    /// Returns the journal's setup if nothing has happened in the run. That means that no time has
    /// passed, no event was handled, and there are no other branches and no bookmarks. Network and
    /// disk settings are the only actions allowed. Otherwise, or if the journal cannot be read,
    /// returns nothing.
    [[nodiscard]] std::optional<RunSetup> setupIfNothingHappened() const;
    [[nodiscard]] QDir makeEarlierFolder() const;
    [[nodiscard]] QStringList extraDirEntryNames() const;
    [[nodiscard]] std::optional<StoredSetup> findSetup(const RunDirectory &files,
                                                       const QString &setupLines) const;

    QString m_path;
};

} // namespace flotilla
