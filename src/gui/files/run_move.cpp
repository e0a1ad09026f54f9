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

/// Beside the folder of runs rather than in it, where they would be taken for runs. They are deleted
/// by their names, so these must be unlike a user's.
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

/// Locks a run and each branch in it, as Flotilla does while it has one open. Returns false if one is.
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

/// Returns a path in a folder that is not taken.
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
    return QDir().rename(
        runFolder, unusedPathIn(to, QFileInfo(runFolder).fileName())); // fails between volumes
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
    // The original is renamed first, so that what a power failure leaves of it is not taken for a run.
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
        return; // another window moves them
    // An interrupted move left them.
    QDir(incompleteCopiesFolder(to)).removeRecursively();
    QDir(movedOriginalsFolder(from)).removeRecursively();
    const QStringList names =
        QDir(from).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name | QDir::Reversed);
    for (const QString &name : names) {
        const QString runFolder = QDir(from).filePath(name);
        if (const RunDirectory directory(runFolder);
            !directory.lastPlayed().isValid() && !directory.describe())
            continue; // a user's own folder
        if (!moveRunByRename(runFolder, to) && !deadline.hasExpired())
            moveRunByCopy(runFolder, to);
    }
    QDir(incompleteCopiesFolder(to)).removeRecursively();
    QDir().rmdir(from); // if it is empty
}

} // namespace flotilla
