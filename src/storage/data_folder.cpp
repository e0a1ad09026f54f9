#include "storage/data_folder.h"

#include "store/ledger_file.h"
#include "store/member_list.h"
#include "store/node_store.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSysInfo>
#include <QThread>
#include <QUuid>

namespace flotilla {

namespace {

constexpr auto kLockName = "flotilla.lock";

Error folderError(const QString &message)
{
    return {message.toStdString(), Fault::Environment};
}

/// With those above it; what is made is its owner's alone.
bool makeFolder(const QString &path)
{
    const QFileInfo info(path);
    if (info.isDir())
        return true;
    return QDir().mkpath(info.path())
           && QDir().mkdir(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}

/// A lock that names nobody was left by a power cut. Removing it fails while a program holds it.
bool take(QLockFile &lock)
{
    lock.setStaleLockTime(0);
    qint64 process = 0;
    QString machine;
    QString program;
    return lock.tryLock(0)
           || (lock.error() == QLockFile::LockFailedError
               && !lock.getLockInfo(&process, &machine, &program) && lock.removeStaleLockFile()
               && lock.tryLock(0));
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

QString lockOf(const QString &folder)
{
    return folder + u'/' + QLatin1String(kLockName);
}

} // namespace

/// Windows cannot delete a file while the window reads it, which takes some milliseconds.
DataFolder::~DataFolder()
{
    if (!m_temporary || !m_temporary->isValid())
        return;
    for (int tries = 0; tries < 50 && !QDir(m_temporary->path()).removeRecursively(); ++tries)
        QThread::msleep(10);
}

bool DataFolder::isFree(const QString &path)
{
    QLockFile lock(lockOf(path));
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
            return folderError(QStringLiteral("no temporary folder for the run's files: %1; free "
                                              "some space there, or name a folder with --data")
                                   .arg(folder->m_temporary->errorString()));
        folder->m_path = folder->m_temporary->path();
        return folder;
    }
    const QFileInfo info(path);
    folder->m_path = info.absoluteFilePath();
    const QString name = QDir::toNativeSeparators(path);
    if (info.exists() && !info.isDir())
        return folderError(
            QStringLiteral("%1 is not a folder; name a folder that is new or empty").arg(name));
    // Whether it can be written to, the lock finds out: Windows gives folders an attribute that says no and
    // forbids nothing.
    if (!makeFolder(folder->m_path) || !QFileInfo(folder->m_path).isReadable())
        return folderError(QStringLiteral("the folder %1 cannot be created or read; choose another "
                                          "folder, or change its permissions")
                               .arg(name));
    if (auto locked = folder->lock(name); !locked)
        return locked.error();
    QStringList there =
        QDir(folder->m_path)
            .entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot);
    there.removeAll(QLatin1String(kLockName));
    if (!resume && !there.isEmpty())
        return Error{QStringLiteral("the folder %1 is not empty (it has %2); add --resume to "
                                    "continue its run, or name a new or empty folder")
                         .arg(name, there.first())
                         .toStdString(),
                     Fault::BadInput};
    return folder;
}

Result<Done> DataFolder::lock(const QString &name)
{
    const QString file = lockOf(m_path);
    m_lock = std::make_unique<QLockFile>(file);
    if (take(*m_lock)) {
        QFile::setPermissions(file, QFile::ReadOwner | QFile::WriteOwner);
        return Done{};
    }
    qint64 process = 0;
    QString machine;
    QString program;
    m_lock->getLockInfo(&process, &machine, &program);
    switch (m_lock->error()) {
    case QLockFile::LockFailedError:
        if (!machine.isEmpty() && machine != machineName())
            return folderError(
                QStringLiteral("the folder %1 is in use by Flotilla on the machine %2; "
                               "close it there. If it no longer runs there, delete %3")
                    .arg(name, machine, QDir::toNativeSeparators(file)));
        return folderError(QStringLiteral("the folder %1 is in use by another Flotilla; close "
                                          "that, or choose another folder")
                               .arg(name));
    case QLockFile::PermissionError:
        return folderError(QStringLiteral("the folder %1 is not writable; change its permissions, "
                                          "or copy it to a writable folder")
                               .arg(name));
    case QLockFile::NoError:
    case QLockFile::UnknownError:
        break;
    }
    return folderError(QStringLiteral("nothing can be written to the folder %1: the disk is full "
                                      "or defective; free some space, or choose another folder")
                           .arg(name));
}

QString DataFolder::nodeFile(const Names &names, NodeId server) const
{
    return NodeStore::fileIn(m_path, names, server);
}

QString DataFolder::ledgerFile() const
{
    return m_path + u'/' + LedgerFile::fileName();
}

Result<RunSetup> DataFolder::resumed(RunSetup setup, Durability durability, bool isGuess)
{
    auto run = readStoredRun(m_path, std::move(setup), durability, isGuess);
    if (!run)
        return run.error();
    m_cluster = run->cluster;
    m_lost = std::move(run->lost);
    m_notes = std::move(run->notes);
    if (run->lostLedger) {
        const auto aside = putAside(ledgerFile());
        if (!aside)
            return aside.error();
        m_notes << QString::fromStdString(run->lostLedger->message)
                       + (aside->isEmpty()
                              ? QString()
                              : QStringLiteral("; this one is kept as %1").arg(*aside));
    }
    return std::move(run->setup);
}

void DataFolder::keepMembers(const Names &names, const NodeSet &voters) const
{
    if (m_temporary)
        return; // it can't be resumed
    MemberList::of(m_cluster, names, voters).write(m_path);
}

Result<QString> DataFolder::putAside(const QString &file)
{
    QString aside;
    for (int number = 1; aside.isEmpty() || QFileInfo::exists(aside); ++number)
        aside = QStringLiteral("%1.lost-%2").arg(file).arg(number);
    const bool isThere = QFileInfo::exists(file) || QFileInfo(file).isSymLink();
    // Nothing is to be taken for the new file's.
    for (const char *part : {"", "-wal", "-shm", "-mark", "-journal"}) {
        const QString from = file + QLatin1String(part);
        const QFileInfo there(from);
        if (!there.exists() && !there.isSymLink())
            continue;
        if (!QFile::rename(from, aside + QLatin1String(part)))
            return folderError(QStringLiteral("%1 cannot be renamed, so no new file can be "
                                              "created; move it to another folder")
                                   .arg(from));
    }
    return isThere ? aside : QString();
}

} // namespace flotilla
