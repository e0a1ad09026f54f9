#include "gui/files/run_move.h"

#include "formats/files/held_files.h"
#include "servers/data_folder/run_directory.h"

#include <QDir>
#include <QFileInfo>
#include <QLockFile>

#include <memory>
#include <vector>

namespace flotilla {

namespace {

using LockFileList = std::vector<std::unique_ptr<QLockFile>>;

/// incompleteCopiesFolder() and movedOriginalsFolder() return the paths of temporary folders. Each
/// lies beside a folder of runs, to keep partial runs out of that folder. moveRuns() deletes any
/// folder at these paths, so the names are ones that a user would not choose.
QString incompleteCopiesFolder(const QString &to)
{
    return to + QStringLiteral(".flotilla-incomplete");
}
QString movedOriginalsFolder(const QString &from)
{
    return from + QStringLiteral(".flotilla-moved");
}

std::unique_ptr<QLockFile> tryLockFile(const QString &file)
{
    auto lock = std::make_unique<QLockFile>(file);
    lock->setStaleLockTime(0);
    return lock->tryLock(0) ? std::move(lock) : nullptr;
}

QFileInfoList folderEntries(const QString &folder, QDir::Filters which)
{
    return QDir(folder).entryInfoList(which | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot);
}

/// Locks `folder` and all folders below it, with the lock file that marks an open run. Adds the
/// locks to `locks`. Returns false if a lock cannot be taken.
bool lockRun(const QString &folder, LockFileList &locks)
{
    locks.push_back(tryLockFile(RunDirectory(folder).lockFile()));
    if (!locks.back())
        return false;
    for (const QFileInfo &branch : folderEntries(folder, QDir::Dirs))
        if (!lockRun(branch.filePath(), locks))
            return false;
    return true;
}

bool copyFolder(const QString &from, const QString &to)
{
    if (!QDir().mkpath(to))
        return false;
    for (const QFileInfo &entry : folderEntries(from, QDir::AllEntries)) {
        const QString copy = QDir(to).filePath(entry.fileName());
        if (entry.fileName() == RunDirectory::lockName())
            continue;
        if (!(entry.isDir() ? copyFolder(entry.filePath(), copy)
                            : saveCopy(entry.filePath(), copy).ok()))
            return false;
    }
    syncPath(to);
    return true;
}

/// Returns the path for `name` in `folder`, with a number appended if that name is taken.
QString unusedPathIn(const QString &folder, const QString &name)
{
    QString place = QDir(folder).filePath(name);
    for (int number = 2; QFileInfo::exists(place); ++number)
        place = QDir(folder).filePath(QStringLiteral("%1 %2").arg(name, QString::number(number)));
    return place;
}

bool moveRunByRename(const QString &runFolder, const QString &to)
{
    if (LockFileList locks; !lockRun(runFolder, locks))
        return false;
    // Renaming fails between volumes.
    return QDir().rename(runFolder, unusedPathIn(to, QFileInfo(runFolder).fileName()));
}

} // namespace

bool moveRunByCopy(const QString &runFolder, const QString &to)
{
    const QString name = QFileInfo(runFolder).fileName();
    const QString copy = QDir(incompleteCopiesFolder(to)).filePath(name);
    const QString place = unusedPathIn(to, name);
    {
        LockFileList locks;
        if (!lockRun(runFolder, locks) || !copyFolder(runFolder, copy) || !QDir().mkpath(to)
            || !renamePath(copy, place)) {
            QDir(copy).removeRecursively();
            return false;
        }
    }
    syncPath(to);
    syncPath(QFileInfo(to).path());
    // Move the original aside before deleting it, so that a power failure cannot leave a
    // half-deleted folder that looks like a run.
    const QString old = movedOriginalsFolder(QFileInfo(runFolder).path());
    const bool isMoved = QDir().mkpath(old) && QDir().rename(runFolder, QDir(old).filePath(name));
    QDir(isMoved ? old : place).removeRecursively();
    return isMoved;
}

void moveRuns(const QString &from, const QString &to, QDeadlineTimer deadline)
{
    if (QDir(from) == QDir(to) || !QFileInfo(from).isDir() || !QDir().mkpath(to))
        return;
    const auto onlyOne = tryLockFile(to + QStringLiteral(".lock"));
    if (!onlyOne)
        return; // Another Flotilla process is probably moving the runs.
    // Remove the leftovers of an interrupted move.
    QDir(incompleteCopiesFolder(to)).removeRecursively();
    QDir(movedOriginalsFolder(from)).removeRecursively();
    const QStringList names =
        QDir(from).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name | QDir::Reversed);
    for (const QString &name : names) {
        const QString runFolder = QDir(from).filePath(name);
        if (const RunDirectory directory(runFolder);
            !directory.lastPlayed().isValid() && !directory.describe())
            continue; // This folder is not a run.
        if (!moveRunByRename(runFolder, to) && !deadline.hasExpired())
            moveRunByCopy(runFolder, to);
    }
    QDir(incompleteCopiesFolder(to)).removeRecursively();
    QDir().rmdir(from); // Succeeds only if the folder is empty.
}

} // namespace flotilla
