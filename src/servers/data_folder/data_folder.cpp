#include "servers/data_folder/data_folder.h"

#include "formats/files/held_files.h"
#include "formats/files/system_files.h"
#include "servers/data_folder/stored_disks.h"
#include "servers/data_folder/stored_options.h"
#include "servers/sqlite/database.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSysInfo>
#include <QUuid>

namespace flotilla {

namespace {

/// With those above it; what is made is its owner's alone.
bool makeFolder(const QString &path)
{
    const QFileInfo info(path);
    if (info.isDir())
        return true;
    return QDir().mkpath(info.path())
           && QDir().mkdir(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}

/// Returns the name of this machine as QLockFile writes it into its files.
QString machineName()
{
#ifdef Q_OS_WIN // there it has capital letters, other than the host name
    return qEnvironmentVariable("COMPUTERNAME");
#else
    return QSysInfo::machineHostName();
#endif
}

/// A lock of this machine counts while a program holds the file, and removing it fails for that long.
/// The process that it names says less: that may have the original of a copied folder. A lock that
/// names nobody was left by a power cut.
bool take(QLockFile &lock)
{
    lock.setStaleLockTime(0);
    if (lock.tryLock(0) || lock.error() != QLockFile::LockFailedError)
        return lock.isLocked();
    qint64 process = 0;
    QString machine;
    QString program;
    const bool namesSomebody = lock.getLockInfo(&process, &machine, &program);
#ifdef Q_OS_WASM // a browser does not know who holds a file
    const bool mayBeLeft = !namesSomebody;
#else
    const bool mayBeLeft = !namesSomebody || machine == machineName();
#endif
    return mayBeLeft && lock.removeStaleLockFile() && lock.tryLock(0);
}

} // namespace

DataFolder::~DataFolder()
{
    if (m_temporary && m_temporary->isValid())
        // Use removeFolder(), which retries, because the window may still be reading a file.
        (void)removeFolder(m_temporary->path());
    if ((m_isWritten || m_hadEmptyLog) && m_lock
        && FileStamp::of(m_directory.lockFile()).isSameFile(m_lockStamp))
        Database::leaveEmptyLog(m_directory.ledgerFile());
}

bool DataFolder::isFree(const QString &path)
{
    QLockFile lock(RunDirectory(path).lockFile());
    return take(lock);
}

Result<std::unique_ptr<DataFolder>> DataFolder::open(const QString &path, bool resume)
{
    std::unique_ptr<DataFolder> folder(new DataFolder);
    if (!resume)
        folder->m_cluster = QUuid::createUuid().toString(QUuid::Id128);
    if (path.isEmpty()) {
        folder->m_temporary.emplace();
        if (!folder->m_temporary->isValid())
            return fileError(QStringLiteral("no temporary folder for the run's files: %1; free "
                                            "some space there, or name a folder with --data")
                                 .arg(folder->m_temporary->errorString()));
        folder->m_directory = RunDirectory(folder->m_temporary->path());
        return folder;
    }
    const QFileInfo info(path);
    const QString absolute = info.absoluteFilePath();
    folder->m_directory = RunDirectory(absolute);
    const QString name = QDir::toNativeSeparators(path);
    if (info.exists() && !info.isDir())
        return fileError(
            QStringLiteral("%1 is not a folder; name a folder that is new or empty").arg(name));
    // Whether it can be written to, the lock finds out: Windows gives folders an attribute that says no and
    // forbids nothing.
    if (!makeFolder(absolute) || !QFileInfo(absolute).isReadable())
        return fileError(QStringLiteral("the folder %1 cannot be created or read; choose another "
                                        "folder, or change its permissions")
                             .arg(name));
    if (auto locked = folder->lock(name); !locked)
        return locked.error();
    const bool isBlank = !resume && folder->m_directory.holdsNothing();
    if (auto removed = isBlank ? folder->m_directory.removeBlankFiles() : Done{}; !removed)
        return removed.error();
    folder->m_hadEmptyLog = resume && Database::hasEmptyLog(folder->m_directory.ledgerFile());
    QStringList there = QDir(absolute).entryList(QDir::AllEntries | QDir::Hidden | QDir::System
                                                 | QDir::NoDotAndDotDot);
    there.removeAll(RunDirectory::lockName());
    there.removeIf(isSystemClutter);
    if (isBlank)
        there.removeIf(RunDirectory::isInterruptedSave);
    if (const QString ledger = folder->m_directory.ledgerFile(); Database::hasEmptyLog(ledger))
        for (const char *ending : {"-wal", "-shm"}) // alone, they hold nothing
            there.removeAll(QFileInfo(ledger).fileName() + QLatin1StringView(ending));
    for (const QString &entry : std::as_const(there))
        if (const QString file = fileInCloud(entry); !file.isEmpty()) // it would count as lost
            return fileError(QStringLiteral("%1 of the folder %2 is only in iCloud; choose "
                                            "\"Download Now\" for the folder in the Finder")
                                 .arg(file, name));
    if (resume || there.isEmpty())
        return folder;
    const RunDirectory &directory = folder->m_directory;
    const bool hasRun = directory.wasRecorded() || !directory.serversWithFiles().empty();
    return inputError(
        QStringLiteral("the folder %1 is not empty (it has %2); %3name a new or empty folder")
            .arg(name, there.first(),
                 hasRun ? QStringLiteral("add --resume to continue its run, or ") : QString()));
}

Result<Done> DataFolder::lock(const QString &name)
{
    const QString file = m_directory.lockFile();
    m_lock.reset();
    m_lock = std::make_unique<QLockFile>(file);
    if (take(*m_lock)) {
        m_lockStamp = FileStamp::of(file);
        QFile::setPermissions(file, QFile::ReadOwner | QFile::WriteOwner);
        return Done{};
    }
    qint64 process = 0;
    QString machine;
    QString program;
    m_lock->getLockInfo(&process, &machine, &program);
    QLockFile::LockError why = m_lock->error();
#ifdef Q_OS_UNIX // there, even a lock that nobody holds cannot be removed
    if (!QFileInfo(m_directory.path()).isWritable())
        why = QLockFile::PermissionError;
#endif
    switch (why) {
    case QLockFile::LockFailedError:
        if (!machine.isEmpty() && machine != machineName())
            return fileError(
                QStringLiteral("the folder %1 is in use by Flotilla on the machine %2; "
                               "close it there. If it no longer runs there, delete %3")
                    .arg(name, machine, QDir::toNativeSeparators(file)));
        return fileError(QStringLiteral("the folder %1 is in use by another Flotilla; close "
                                        "that, or choose another folder. If none is running, "
                                        "delete %2")
                             .arg(name, QDir::toNativeSeparators(file)));
    case QLockFile::PermissionError:
        return fileError(QStringLiteral("the folder %1 is not writable; change its permissions, "
                                        "or copy it to a writable folder")
                             .arg(name));
    case QLockFile::NoError:
    case QLockFile::UnknownError:
        break;
    }
    return fileError(QStringLiteral("nothing can be written to the folder %1: the disk is full "
                                    "or defective; free some space, or choose another folder")
                         .arg(name));
}

void DataFolder::adoptCluster()
{
    if (const auto list = storedMembers(m_directory))
        m_cluster = list->cluster;
    else if (const auto owner = Database::ownerOf(m_directory.ledgerFile()))
        m_cluster = owner->cluster;
    if (m_cluster.isEmpty())
        m_cluster = QUuid::createUuid().toString(QUuid::Id128);
}

Result<bool> DataFolder::reclaim()
{
    const QString &path = m_directory.path();
    const FileStamp now = FileStamp::of(m_directory.lockFile());
    if (m_temporary ? QFileInfo::exists(path) : m_lock->isLocked() && now.isSameFile(m_lockStamp))
        return false;
    const QString name = QDir::toNativeSeparators(path);
    const auto list = m_directory.memberList();
    if (now.exists || (list && list->cluster != m_cluster))
        return fileError(QStringLiteral("the folder %1 now has the files of another run; move "
                                        "them to another folder")
                             .arg(name));
    // The folder above it may be a drive that was unplugged.
    if (!QFileInfo::exists(QFileInfo(path).path()) || !makeFolder(path))
        return fileError(QStringLiteral("the folder %1 is gone; create it again").arg(name));
    if (auto locked = m_temporary ? Done{} : lock(name); !locked)
        return locked.error();
    return !list;
}

Result<RunSetup> DataFolder::resumed(RunSetup setup, Durability durability, bool isGuess)
{
    auto run = readStoredRun(m_directory, std::move(setup), durability, isGuess);
    if (!run)
        return run.error();
    m_cluster = run->cluster;
    m_lost = std::move(run->lost);
    m_notes = std::move(run->notes);
    m_ledgerChange = run->ledgerChange;
    m_resumingActions.clear();
    if (const auto network = storedNetwork(m_directory))
        m_resumingActions.emplace_back(*network);
    if (const auto disks = storedDisks(m_directory, run->setup.names()))
        m_resumingActions.insert(m_resumingActions.end(), disks->begin(), disks->end());
    else
        m_notes << QString::fromStdString(disks.error().message);
    return std::move(run->setup);
}

Result<QString> DataFolder::keepDisks(const Engine &run) const
{
    return m_temporary ? QString() : storeDisks(m_directory, run);
}

Result<QString> DataFolder::keepOptions(const Engine &run) const
{
    return m_temporary ? QString() : storeOptions(m_directory, run);
}

Result<Done> DataFolder::keepMembers(const Names &names, const NodeSet &voters) const
{
    if (m_temporary)
        return Done{}; // it can't be resumed
    return m_directory.setMemberList(MemberList::of(m_cluster, names, voters));
}

} // namespace flotilla
