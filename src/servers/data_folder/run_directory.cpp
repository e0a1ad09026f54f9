#include "servers/data_folder/run_directory.h"

#include "core/hash.h"
#include "formats/files/held_files.h"
#include "formats/files/system_files.h"
#include "servers/data_folder/journal.h"
#include "servers/data_folder/settings_file.h"
#include "servers/sqlite/ledger_file.h"
#include "servers/sqlite/node_store.h"
#include "servers/sqlite/written_mark.h"

#include <QFileInfo>
#include <QSaveFile>
#include <QSettings>

#include <algorithm>
#include <array>

namespace flotilla {

namespace {

/// The names of the files and folders in a run's directory. The manual describes most of them, in
/// resources/docs/data-folder.md.
namespace stored_name {
constexpr QLatin1StringView kLock("flotilla.lock");
constexpr QLatin1StringView kRunIni("run.ini");
constexpr QLatin1StringView kBranchesIni("branches.ini");
constexpr QLatin1StringView kJournal("run.flotilla");
constexpr QLatin1StringView kPending("pending.flotilla");
constexpr QLatin1StringView kBranchJournal("left-%1.flotilla");
constexpr QLatin1StringView kMemberList("servers.txt");
constexpr QLatin1StringView kDisks("disks.txt");
constexpr QLatin1StringView kServerOptions("options.txt");
constexpr QLatin1StringView kLedger("leader_logs.db");
constexpr QLatin1StringView kServer("node-%1.db");
constexpr QLatin1StringView kSetAsideDatabase("%1.lost-%2");
constexpr QLatin1StringView kBranchFolder("branch-%1");
constexpr QLatin1StringView kEarlierFolder("earlier-%1");
constexpr QLatin1StringView kArchivedBranches("branches");
/// The file name suffixes of a database and its companion files.
constexpr std::array kDatabaseSuffixes{"", "-wal", "-shm", "-mark", "-journal"};
} // namespace stored_name

namespace run_ini {
constexpr QLatin1StringView kSetup("setup");
constexpr QLatin1StringView kTitle("title");
constexpr QLatin1StringView kHasOwnTitle("hasOwnTitle");
constexpr QLatin1StringView kBranchFolderKey("branch");
} // namespace run_ini

/// Returns the part of `name` that matches the %1 in `pattern`, or "" if `name` does not match.
QString placeholderValueIn(const QString &name, QLatin1StringView pattern)
{
    const QString part = name.mid(pattern.indexOf(u'%'), name.size() - pattern.size() + 2);
    return pattern.arg(part) == name ? part : QString();
}

/// Returns the positive number in `name` that matches the %1 in `pattern`. Returns 0 if `name` does
/// not match, or if the number is spelled unusually, such as with leading zeros.
int placeholderNumberIn(const QString &name, QLatin1StringView pattern)
{
    const int number = placeholderValueIn(name, pattern).toInt();
    return number > 0 && pattern.arg(QString::number(number)) == name ? number : 0;
}

/// True if `file` is the database of `server`, and not a copy or an unrelated file with that name.
///
/// A server in the member list `list` always counts. The list may lack the newest server. So an
/// unlisted file counts if it has a -mark file, and stores this server and the list's cluster as
/// its owner. Without a list, the stored owner alone decides. If the owner cannot be read either,
/// an empty file or a -mark file is enough. An unlisted name with a space never counts.
bool isDatabaseOf(const std::string &server, const QString &file,
                  const std::optional<MemberList> &list)
{
    if (list && std::ranges::contains(list->servers, server, &MemberList::Member::name))
        return true;
    const bool hasMark = QFileInfo::exists(WrittenMark(file).fileName());
    if ((list && !hasMark) || server.contains(' '))
        return false;
    if (const auto owner = Database::ownerOf(file))
        return owner->server.toStdString() == server && (!list || owner->cluster == list->cluster);
    return !list && (hasMark || QFileInfo(file).size() == 0);
}

int numberOfBranchFolder(const QString &name)
{
    return placeholderNumberIn(name, stored_name::kBranchFolder);
}

QString unusedSetAsideName(const QString &database)
{
    for (int number = 1;; ++number) {
        QString name = stored_name::kSetAsideDatabase.arg(database, QString::number(number));
        if (std::ranges::none_of(stored_name::kDatabaseSuffixes, [&](const char *part) {
                return QFileInfo::exists(name + QLatin1StringView(part));
            }))
            return name;
    }
}

/// Returns the existing files of `databases`, including their companion files except -shm, and the
/// servers.txt, disks.txt and options.txt of `folder`.
QFileInfoList filesToCopy(const RunDirectory &folder, const QStringList &databases)
{
    QFileInfoList files{QFileInfo(QDir(folder.path()), stored_name::kMemberList),
                        QFileInfo(folder.diskOptionsFile()), QFileInfo(folder.serverOptionsFile())};
    for (const QString &database : databases)
        for (const char *companion : {"", "-mark", "-wal", "-journal"})
            files << QFileInfo(database + QLatin1StringView(companion));
    files.removeIf([](const QFileInfo &file) { return !file.isFile(); });
    return files;
}

Result<Done> copyFilesInto(const QDir &folder, const QFileInfoList &sources)
{
    for (const QFileInfo &source : sources)
        if (const auto copied = saveCopy(source.filePath(), folder.filePath(source.fileName()));
            !copied)
            return fileError(QStringLiteral("%1 cannot be copied to %2 (%3)")
                                 .arg(source.fileName(), QDir::toNativeSeparators(folder.path()),
                                      whyUnsaved(copied)));
    syncPath(folder.path());
    return Done{};
}

} // namespace

QString RunDirectory::ledgerName()
{
    return stored_name::kLedger;
}

QString RunDirectory::memberListFileName()
{
    return stored_name::kMemberList;
}

QString RunDirectory::diskOptionsFile() const
{
    return filePath(stored_name::kDisks);
}

QString RunDirectory::serverOptionsFile() const
{
    return filePath(stored_name::kServerOptions);
}

QString RunDirectory::lockName()
{
    return stored_name::kLock;
}

QString RunDirectory::filePath(const QString &name) const
{
    return QDir(m_path).filePath(name);
}

QString RunDirectory::journalFile() const
{
    return filePath(stored_name::kJournal);
}

QString RunDirectory::journalFile(int branch) const
{
    return filePath(stored_name::kBranchJournal.arg(QString::number(branch)));
}

QString RunDirectory::pendingFile() const
{
    return filePath(stored_name::kPending);
}

QString RunDirectory::branchesFile() const
{
    return filePath(stored_name::kBranchesIni);
}

std::map<int, QString> RunDirectory::branchJournals() const
{
    std::map<int, QString> files;
    for (const QString &name : QDir(m_path).entryList(QDir::Files))
        if (const int id = placeholderNumberIn(name, stored_name::kBranchJournal); id > 0)
            files[id] = filePath(name);
    return files;
}

QString RunDirectory::serverFile(const Names &names, NodeId server) const
{
    const std::string &own = names.of(server);
    const QString name = QString::fromStdString(own);
    const QString plain = stored_name::kServer.arg(name);
    const auto &all = names.servers;
    const auto similar = std::find_if(all.begin(), all.end(), [&](const std::string &other) {
        return other != own
               && name.compare(QString::fromStdString(other), Qt::CaseInsensitive) == 0;
    });
    if (similar == all.end())
        return filePath(plain);
    const QString hash = QString::number(static_cast<std::uint32_t>(hashOf(own)), 16);
    // The result cannot collide with another server's file, because no server name contains a ~.
    const QString distinct = stored_name::kServer.arg(name + u'~' + hash);
    // Among names that differ only in letter case, the first server gets the file name without a
    // hash. But a server keeps a file that already exists, because a resumed run may list its
    // servers in another order.
    const QStringList existing = QDir(m_path).entryList(QDir::Files);
    const bool isFirst = similar - all.begin() > server.value;
    return filePath(
        existing.contains(plain) || (isFirst && !existing.contains(distinct)) ? plain : distinct);
}

std::vector<std::string> RunDirectory::serversWithFiles() const
{
    const std::optional<MemberList> list = memberList();
    std::vector<std::string> servers;
    for (QString file : QDir(m_path).entryList(QDir::Files | QDir::Hidden | QDir::System)) {
        if (file.endsWith(u"-mark") || file.endsWith(u"-wal"))
            file.truncate(file.lastIndexOf(u'-'));
        std::string name =
            placeholderValueIn(file, stored_name::kServer).section(u'~', 0, 0).toStdString();
        if (!name.empty() && !std::ranges::contains(servers, name)
            && isDatabaseOf(name, filePath(file), list))
            servers.push_back(std::move(name));
    }
    return servers;
}

QStringList RunDirectory::serverFiles() const
{
    Names names;
    names.servers = serversWithFiles();
    names.servers.resize(std::min(names.servers.size(), kMaxServers));
    QStringList files;
    for (const NodeId id : names.serverIds())
        files << serverFile(names, id);
    return files;
}

QString RunDirectory::lockedDatabase() const
{
    for (const QString &file : QStringList{ledgerFile()} + serverFiles())
        if (Database::isLocked(file))
            return file;
    return {};
}

QStringList RunDirectory::branchFolders() const
{
    // Branch folders came only from the GUI, which would have left run.ini or a journal here.
    if (!lastPlayed().isValid() && !QFileInfo::exists(journalFile()))
        return {};
    // A subfolder branch-N is a branch folder if it has servers' databases or a member list. With
    // simulated servers it has neither, so it also counts if it holds no foreign files. A subfolder
    // with a run.ini is a user's copy of a run, and does not count.
    const auto isBranchFolder = [this](const QString &name) {
        const RunDirectory branch(filePath(name));
        return numberOfBranchFolder(name) > 0 && !branch.lastPlayed().isValid()
               && (!branch.serversWithFiles().empty() || branch.memberList()
                   || branch.extraDirEntryNames().isEmpty());
    };
    QStringList names = QDir(m_path).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    names.removeIf(std::not_fn(isBranchFolder));
    std::ranges::sort(names, {}, numberOfBranchFolder);
    return names;
}

Result<QString> RunDirectory::moveBranchFolders(const QString &earlier) const
{
    const QDir to(QDir(earlier).filePath(stored_name::kArchivedBranches));
    QDir().mkpath(to.path());
    // Move the oldest folder first. If the program is killed halfway, the newest folder is then
    // still in place.
    for (const QString &name : branchFolders())
        if (!renamePath(filePath(name), to.filePath(name)))
            return fileError(QStringLiteral("%1 cannot be moved to %2; close the programs that "
                                            "have its files open")
                                 .arg(filePath(name), to.path()));
    syncPath(m_path);
    return to.path();
}

/// Picks the newest branch folder that qualifies, or else this directory. A folder qualifies if its
/// servers were started, or if run.ini names it. The name in run.ini is not enough on its own,
/// because it may be outdated, or refer to a deleted folder or to another run.
QString RunDirectory::latestServerFolder() const
{
    const QString noted = QSettings(filePath(stored_name::kRunIni), QSettings::IniFormat)
                              .value(run_ini::kBranchFolderKey)
                              .toString();
    // A member list or a non-empty ledger shows that the servers were started, because both are
    // written afterwards. The ledger is checked too, because the oldest versions of Flotilla wrote
    // no member list.
    const auto wasStarted = [](const RunDirectory &branch) {
        return branch.memberList() || QFileInfo(branch.ledgerFile()).size() > 0;
    };
    QString live = QStringLiteral(".");
    for (const QString &name : branchFolders())
        if (name == noted || wasStarted(RunDirectory(filePath(name))))
            live = name;
    return QDir::cleanPath(filePath(live));
}

std::optional<PastRun> RunDirectory::describe() const
{
    QSettings ini(filePath(stored_name::kRunIni), QSettings::IniFormat);
    const RunDirectory live(latestServerFolder());
    auto stored = findSetup(live, ini.value(run_ini::kSetup).toString());
    if (!stored)
        return std::nullopt;
    // An end time of 0 would mean that the run was never played. So if the ledger's -mark file
    // shows commits, the end time is at least 1 µs, even if the stored time is lost. A damaged
    // -mark file also counts as a sign of commits.
    const bool hasCommitted = WrittenMark(live.ledgerFile()).read().value_or(1) > 0;
    const QDateTime played = lastPlayed();
    return PastRun{m_path,
                   live.path(),
                   std::move(stored->setup),
                   stored->isGuess && !played.isValid(),
                   std::max({storedEndTime(), endOfJournalFile(journalFile()).value_or(Instant{}),
                             Instant{hasCommitted ? 1 : 0}}),
                   ini.value(run_ini::kTitle).toString(),
                   played,
                   bookmarks(),
                   ini.contains(run_ini::kHasOwnTitle)
                       ? std::optional(ini.value(run_ini::kHasOwnTitle).toBool())
                       : std::nullopt};
}

QString RunDirectory::runIniFile() const
{
    return filePath(stored_name::kRunIni);
}

QDateTime RunDirectory::lastPlayed() const
{
    return m_path.isEmpty() ? QDateTime()
                            : QFileInfo(filePath(stored_name::kRunIni)).lastModified();
}

Result<Done> RunDirectory::editIni(const QString &file,
                                   const std::function<void(QSettings &)> &edit)
{
    const auto saved = editIniFile(file, edit);
    if (saved)
        return Done{};
    return fileError(QStringLiteral("%1 cannot be written (%2)")
                         .arg(QDir::toNativeSeparators(file), whyUnsaved(saved)));
}

Result<Done> RunDirectory::create(const RunSetup &setup) const
{
    if (m_path.isEmpty())
        return Done{};
    QDir().mkpath(m_path);
    return editIni(filePath(stored_name::kRunIni),
                   [&](QSettings &ini) { ini.setValue(run_ini::kSetup, setUpLinesOf(setup)); });
}

Result<Done> RunDirectory::setTitle(const QString &title, bool isOwn) const
{
    if (!lastPlayed().isValid())
        return Done{};
    return editIni(filePath(stored_name::kRunIni), [&](QSettings &ini) {
        ini.setValue(run_ini::kTitle, title);
        ini.setValue(run_ini::kHasOwnTitle, isOwn);
    });
}

std::optional<MemberList> RunDirectory::memberList() const
{
    constexpr qint64 kMostBytes = 65'536; // No valid member list is this large.
    QFile file(filePath(stored_name::kMemberList));
    if (file.size() > kMostBytes || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    return MemberList::parse(file.readAll().toStdString());
}

Result<Done> RunDirectory::setMemberList(const MemberList &list) const
{
    const auto replaced =
        replaceSettingsFile(filePath(stored_name::kMemberList),
                            QByteArray::fromStdString(list.text()), memberList().has_value());
    return replaced ? Result<Done>(Done{}) : replaced.error();
}

Result<JournalledRun> RunDirectory::readJournal() const
{
    return readJournalFile(journalFile());
}

/// Returns the names of the files in which the run, its branches and its bookmarks are recorded.
QStringList RunDirectory::recordFileNames() const
{
    QStringList names = QDir(m_path).entryList({stored_name::kJournal,
                                                WrittenMark(stored_name::kJournal).fileName(),
                                                stored_name::kRunIni, stored_name::kBranchesIni},
                                               QDir::Files);
    // A left-N.flotilla without a journal's end time may be a user's scenario, and is skipped.
    for (const auto &[id, file] : branchJournals())
        if (endOfJournalFile(file))
            names << QFileInfo(file).fileName();
    return names;
}

/// Returns the names of the directory's entries, except the files of the current branch and files
/// that the operating system has added.
QStringList RunDirectory::extraDirEntryNames() const
{
    QStringList own{stored_name::kLock,        stored_name::kRunIni,
                    stored_name::kBranchesIni, stored_name::kJournal,
                    stored_name::kMemberList,  stored_name::kPending,
                    stored_name::kDisks,       WrittenMark(stored_name::kJournal).fileName()};
    own << stored_name::kServerOptions;
    for (const QString &database : QStringList{ledgerFile()} + serverFiles())
        for (const char *part : stored_name::kDatabaseSuffixes)
            own << QFileInfo(database).fileName() + QLatin1StringView(part);
    QStringList names = QDir(m_path).entryList(QDir::AllEntries | QDir::Hidden | QDir::System
                                               | QDir::NoDotAndDotDot);
    names.removeIf(
        [&](const QString &name) { return own.contains(name) || isSystemClutter(name); });
    return names;
}

bool RunDirectory::hasAdditions() const
{
    return QFileInfo(m_path).isSymLink() || !extraDirEntryNames().isEmpty()
           || LedgerFile::hasAdditions(ledgerFile())
           || std::ranges::any_of(serverFiles(), NodeStore::hasAdditions);
}

QDir RunDirectory::makeEarlierFolder() const
{
    QString folder;
    for (int number = 1; folder.isEmpty() || QFileInfo::exists(folder); ++number)
        folder = filePath(stored_name::kEarlierFolder.arg(QString::number(number)));
    QDir().mkdir(folder);
    return {folder};
}

std::optional<RunSetup> RunDirectory::setupIfNothingHappened() const
{
    if (endOfJournalFile(journalFile()) != Instant{} || !branchJournals().empty()
        || !bookmarks().empty())
        return std::nullopt;
    auto journal = readJournal();
    if (!journal || journal->run.end.turnsFirst > 0 || !journal->run.actions.empty())
        return std::nullopt;
    return std::move(journal->run.begun);
}

bool RunDirectory::hasActions() const
{
    const auto journal = readJournal();
    return journal && !journal->run.actions.empty();
}

bool RunDirectory::holdsNothing() const
{
    const QStringList servers = serverFiles();
    if (servers.isEmpty() || lastPlayed().isValid() || !LedgerFile::isBlank(ledgerFile())
        || !std::ranges::all_of(servers, NodeStore::isBlank)
        || !std::ranges::all_of(extraDirEntryNames(), isInterruptedSave))
        return false;
    if (!wasRecorded())
        return true;
    // The journal's mark file is created before the journal. So an interrupted start can leave a
    // mark of 0 without a journal, which still counts as nothing stored.
    if (!QFile::exists(journalFile()))
        return WrittenMark(journalFile()).read() == 0U && !QFile::exists(branchesFile());
    const auto journal = readJournal();
    return journal && journal->run.actions.empty();
}

bool RunDirectory::isUnfinishedStart() const
{
    return !m_path.isEmpty() && !QFile::exists(filePath(stored_name::kMemberList)) && !wasRecorded()
           && holdsNothing();
}

Result<Done> RunDirectory::removeBlankFiles() const
{
    // Delete the servers' files last. A new run takes over this folder only if holdsNothing() is
    // true, which requires a blank server file. If those files went first and the program were
    // killed halfway, the next start would refuse the folder.
    const QStringList files = QStringList{journalFile(),
                                          pendingFile(),
                                          diskOptionsFile(),
                                          serverOptionsFile(),
                                          filePath(stored_name::kMemberList),
                                          ledgerFile()}
                              + serverFiles();
    for (const QString &file : files)
        if (!removeDatabase(file))
            return fileError(
                QStringLiteral("%1 cannot be replaced; close the program that has it open")
                    .arg(QDir::toNativeSeparators(file)));
    return Done{};
}

bool RunDirectory::isInterruptedSave(const QString &name)
{
    // QSaveFile names its temporary file after the target, plus a dot and six random characters.
    constexpr qsizetype kRandomCharacters = 6;
    const QString saved = name.section(u'.', 0, -2);
    return name.size() == saved.size() + 1 + kRandomCharacters
           && QStringList{stored_name::kMemberList, stored_name::kServerOptions,
                          stored_name::kJournal}
                  .contains(saved);
}

bool RunDirectory::isUnplayed() const
{
    const auto isEmpty = [](const ServerSetup &server) {
        return server.state == PersistentState{} && !server.isLost;
    };
    const auto setup = setupIfNothingHappened();
    const auto run = setup ? describe() : std::nullopt;
    return setup && run && run->end == Instant{} && branchFolders().isEmpty()
           && std::ranges::all_of(setup->servers, isEmpty);
}

Result<QString> RunDirectory::moveRecordToEarlierFolder() const
{
    if (!wasRecorded() || setupIfNothingHappened())
        return QString();
    const QDir earlier = makeEarlierFolder();
    QStringList moved;
    for (const QString &name : recordFileNames()) {
        if (renamePath(filePath(name), earlier.filePath(name))) {
            moved << name;
            continue;
        }
        for (const QString &back : std::as_const(moved))
            // If moving a file back fails, that file stays in `earlier`.
            (void)renamePath(earlier.filePath(back), filePath(back));
        QDir().rmdir(earlier.path());
        return fileError(QStringLiteral("%1 cannot be moved to %2, and a new run would replace it; "
                                        "free some space, or close the program that has it open")
                             .arg(QDir::toNativeSeparators(filePath(name)),
                                  QDir::toNativeSeparators(earlier.path())));
    }
    syncPath(earlier.path());
    syncPath(m_path);
    return earlier.path();
}

Result<QString> RunDirectory::copyToEarlierFolder() const
{
    QFileInfoList sources = filesToCopy(*this, serverFiles() << ledgerFile());
    for (const QString &name : recordFileNames())
        sources << QFileInfo(filePath(name));
    const QDir earlier = makeEarlierFolder();
    if (const auto copied = copyFilesInto(earlier, sources); !copied) {
        (void)removeFolder(earlier.path());
        return copied.error();
    }
    syncPath(m_path);
    return earlier.path();
}

Result<Done> RunDirectory::copyServerFilesFrom(const RunDirectory &from) const
{
    const QStringList lists{filePath(stored_name::kMemberList), diskOptionsFile(),
                            serverOptionsFile()};
    for (const QString &file : serverFiles() + lists)
        if (!removeDatabase(file))
            return fileError(
                QStringLiteral("%1 cannot be replaced; close the program that has it open")
                    .arg(file));
    // Move aside any file here that has the name of a database to be copied. It may be a user's
    // file.
    for (const QString &file : from.serverFiles())
        if (const auto aside = moveDatabaseAside(filePath(QFileInfo(file).fileName())); !aside)
            return aside.error();
    return copyFilesInto(QDir(m_path), filesToCopy(from, from.serverFiles()));
}

bool RunDirectory::removeDatabase(const QString &file)
{
    return std::ranges::all_of(stored_name::kDatabaseSuffixes, [&](const char *part) {
        return removeFile(file + QLatin1StringView(part));
    });
}

Result<QString> RunDirectory::preserveChangedFile(const QString &file, FileChange change)
{
    if (change == FileChange::Deleted && QFileInfo(file).size() == 0 && removeDatabase(file))
        return QString();
    if (change != FileChange::Edited || Database::isBeyondRepair(file))
        return moveDatabaseAside(file);
    // Copy the file instead of moving it, because the program that edited it may still have it
    // open.
    QString copy = unusedSetAsideName(file);
    if (const auto copied = Database::copy(file, copy); !copied)
        return copied.error();
    syncPath(copy);
    syncPath(QFileInfo(copy).path());
    return copy;
}

Result<QString> RunDirectory::moveDatabaseAside(const QString &file)
{
    const auto exists = [](const QString &path) {
        return QFileInfo::exists(path) || QFileInfo(path).isSymLink();
    };
    const QString aside = unusedSetAsideName(file);
    const bool hadDatabase = exists(file);
    // Rename the companion files too, or they would be mistaken for those of the new database.
    for (const char *companion : stored_name::kDatabaseSuffixes)
        if (const QString from = file + QLatin1StringView(companion);
            exists(from) && !renamePath(from, aside + QLatin1StringView(companion)))
            return fileError(
                QStringLiteral("%1 cannot be renamed, so no new file can be created; move "
                               "it to another folder")
                    .arg(from));
    return hadDatabase ? aside : QString();
}

} // namespace flotilla
