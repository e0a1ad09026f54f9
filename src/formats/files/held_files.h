#pragma once

// This file is header-only, so that the library flotilla_picture can use it without linking the
// library flotilla_run.

#include "core/result.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSaveFile>
#include <QSettings>
#include <QTemporaryDir>
#include <QThread>

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <functional>

#ifdef Q_OS_UNIX
#include <fcntl.h>
#include <unistd.h>
#endif

namespace flotilla {

/// How long to wait for a file that a virus scanner, an indexer or OneDrive has locked. These
/// programs often open a newly written file, and on Windows that can prevent replacing, renaming or
/// deleting it. On other systems there is no wait.
#ifdef Q_OS_WIN
inline constexpr std::chrono::milliseconds kFileLockTimeout{1500};
#else
inline constexpr std::chrono::milliseconds kFileLockTimeout{0};
#endif

/// Calls `attempt` until it returns true. Gives up and returns false once `timeout` has passed
/// since the first failure.
inline bool retryWhileLocked(const std::function<bool()> &attempt,
                             std::chrono::milliseconds timeout = kFileLockTimeout)
{
    constexpr unsigned long kPauseMillis = 25;
    if (attempt())
        return true;
    for (const QDeadlineTimer deadline(timeout); !deadline.hasExpired();) {
        QThread::msleep(kPauseMillis);
        if (attempt())
            return true;
    }
    return false;
}

[[nodiscard]] inline Error fileError(const QString &why)
{
    return {why.toStdString(), Fault::Environment};
}

[[nodiscard]] inline Error inputError(const QString &why)
{
    return {why.toStdString(), Fault::BadInput};
}

/// Flushes a file, or the entries of a folder, to disk (fsync), and ignores errors. Call this for a
/// new copy of a file before deleting the only old copy. Does nothing except on Unix.
inline void syncPath([[maybe_unused]] const QString &path)
{
#ifdef Q_OS_UNIX
    if (const int handle = ::open(QFile::encodeName(path).constData(), O_RDONLY); handle >= 0) {
        ::fsync(handle);
        ::close(handle);
    }
#endif
}

/// Returns the reason why writing `file` failed, as a clause without a full stop.
[[nodiscard]] inline QString whyUnwritten(const QFileDevice &file)
{
#ifdef Q_OS_WIN // Windows only reports "Access is denied", although file and folder are writable.
    if (file.error() == QFileDevice::RenameError && QFileInfo::exists(file.fileName()))
        return QCoreApplication::translate(
            "Files", "another program probably has it open, and would have to close it first");
#endif
    const QString why = file.errorString();
    return why.endsWith(u'.') ? why.chopped(1) : why;
}

/// Returns the reason why a write to the open `file` has failed. Qt has no reason if the system took
/// a part of the bytes, as it does when the disk fills. So this function writes once more.
[[nodiscard]] inline QString whyWriteFailed(QFileDevice &file)
{
    const QString why = whyUnwritten(file);
    return !file.isWritable() || (file.write("\n") == 1 && file.flush()) ? why : whyUnwritten(file);
}

/// Writes the file `name` atomically: after a failure, the old file is unchanged. `write` produces
/// the content and returns false if it fails. `write` may be called several times if another
/// program has locked the file. The error message is just the reason, without the file name.
[[nodiscard]] inline Result<Done> saveFile(const QString &name,
                                           const std::function<bool(QSaveFile &)> &write)
{
    Result<Done> saved = Done{};
    retryWhileLocked([&] {
        QSaveFile file(name);
        // Before Qt 6.8.2, commit() ignores a failed flush (QTBUG-132332).
        const bool isWritten = file.open(QIODevice::WriteOnly) && write(file) && file.flush();
#ifdef Q_OS_UNIX // commit() ignores a failed fsync, which is how a network share says it is full.
        if (isWritten && ::fsync(file.handle()) != 0
            && (errno == ENOSPC || errno == EDQUOT || errno == EIO)) {
            saved = fileError(qt_error_string(errno));
            return true;
        }
#endif
        saved = isWritten && file.commit()
                    ? Result<Done>(Done{})
                    : fileError(isWritten ? whyUnwritten(file) : whyWriteFailed(file));
        return file.error() != QFileDevice::RenameError;
    });
    return saved;
}

[[nodiscard]] inline Result<Done> saveFile(const QString &name, const QByteArray &content)
{
    return saveFile(name, [&](QSaveFile &file) { return file.write(content) == content.size(); });
}

/// Returns the file descriptor that `name` refers to, or -1 if there is none. "-" means standard
/// output. On Unix, names such as /dev/stdout and /dev/fd/3 are recognized too. The shell may have
/// redirected the descriptor to a file, so callers must write to it in place, and not replace it.
[[nodiscard]] inline int fileDescriptorForName(const QString &name)
{
    if (name == u"-")
        return 1;
#ifdef Q_OS_UNIX
    const QString path = QDir::cleanPath(QFileInfo(name).absoluteFilePath());
    if (path == u"/dev/stdout" || path == u"/dev/stderr")
        return path == u"/dev/stdout" ? 1 : 2;
    bool isNumber = false;
    const int number = path.section(u'/', -1).toInt(&isNumber);
    if (const QString folder = path.section(u'/', 0, -2);
        isNumber && (folder == u"/dev/fd" || folder == u"/proc/self/fd"))
        return number;
#endif
    return -1;
}

/// Returns the Windows device path for `name` if it is NUL, CON or a named pipe. Returns "" for
/// other names, and on other systems.
[[nodiscard]] inline QString windowsDevicePathFor([[maybe_unused]] const QString &name)
{
#ifdef Q_OS_WIN
    const QString devices = QStringLiteral("//./");
    const QString upper = QDir::fromNativeSeparators(name).toUpper();
    for (const QStringView device : {u"NUL", u"CON"})
        if (const QString path = devices + device.toString(); upper == device || upper == path)
            return path;
    if (upper.startsWith(devices + QStringLiteral("PIPE/")))
        return name;
#endif
    return {};
}

/// True if `name` stands for a file descriptor, a pipe or a device. Whether the descriptor is open
/// is not checked. For the names of Windows devices, see windowsDevicePathFor().
[[nodiscard]] inline bool isStream(const QString &name)
{
    const QFileInfo file(name);
    return fileDescriptorForName(name) >= 0 || !windowsDevicePathFor(name).isEmpty()
           || (file.exists() && !file.isFile() && !file.isDir());
}

/// Opens `file` for writing in place. If its name refers to an open file descriptor, such as
/// /dev/stdout, writing continues on that descriptor.
[[nodiscard]] inline bool openOutput(QFile &file)
{
    if (const QString device = windowsDevicePathFor(file.fileName()); !device.isEmpty())
        file.setFileName(device);
    const int descriptor = fileDescriptorForName(file.fileName());
    if (descriptor == 1)
        return file.open(stdout, QIODevice::WriteOnly);
    return descriptor < 0 ? file.open(QIODevice::WriteOnly)
                          : file.open(descriptor, QIODevice::WriteOnly);
}

/// Calls `write` to fill the output `name`, which the user has chosen. A stream (see isStream()) is
/// written directly. Anything else is saved atomically with saveFile().
[[nodiscard]] inline Result<Done> saveOrStream(const QString &name,
                                               const std::function<bool(QFileDevice &)> &write)
{
    if (!isStream(name))
        return saveFile(name, write);
    QFile stream(name);
    if (openOutput(stream) && write(stream) && stream.flush())
        return Done{};
    return fileError(whyWriteFailed(stream));
}

[[nodiscard]] inline Result<Done> saveOrStream(const QString &name, const QByteArray &content)
{
    return saveOrStream(name, [&](QFileDevice &to) { return to.write(content) == content.size(); });
}

/// Returns the error message of a failed saveFile().
[[nodiscard]] inline QString whyUnsaved(const Result<Done> &saved)
{
    return QString::fromStdString(saved.error().message);
}

/// Copies the file `from` to `to`, atomically like saveFile(). If possible, the copy gets the
/// original's permissions, plus write permission for its owner. QFile::copy() is not used because
/// it ignores a failed flush.
[[nodiscard]] inline Result<Done> saveCopy(const QString &from, const QString &to)
{
    constexpr qint64 kCopyChunkBytes = qint64{1} << 20;
    QFile source(from);
    if (!retryWhileLocked([&] { return source.open(QIODevice::ReadOnly); }))
        return fileError(source.errorString());
    return saveFile(to, [&](QSaveFile &copy) {
        bool ok = source.seek(0);
        while (ok && !source.atEnd())
            ok = copy.write(source.read(kCopyChunkBytes)) > 0;
        // The result of setPermissions() is ignored, since some file systems have no permissions.
        if (ok && copy.flush())
            copy.setPermissions(source.permissions() | QFile::WriteOwner);
        return ok;
    });
}

/// Returns the content of the file `name`, or an empty array if it cannot be opened. A read error
/// is not reported.
[[nodiscard]] inline QByteArray bytesOfFile(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Applies `edit` to the INI file `name` atomically: after a failure, the old file is unchanged.
/// The error message is just the reason, without `name`.
[[nodiscard]] inline Result<Done> editIniFile(const QString &name,
                                              const std::function<void(QSettings &)> &edit)
{
    const QTemporaryDir folder;
    if (!folder.isValid())
        return fileError(QDir::tempPath() + QStringLiteral(": ") + folder.errorString());
    const QString draft = folder.filePath(QStringLiteral("draft.ini"));
    if (auto copied = QFile::exists(name) ? saveCopy(name, draft) : Done{}; !copied)
        return copied;
    QSettings ini(draft, QSettings::IniFormat);
    edit(ini);
    const qsizetype keys = ini.allKeys().size();
    const bool isSynced = retryWhileLocked([&] {
        // Each attempt needs a new QSettings object, because an error status is never cleared.
        QSettings attempt(draft, QSettings::IniFormat);
        attempt.sync();
        return attempt.status() != QSettings::AccessError;
    });
    const QByteArray content = bytesOfFile(draft);
    // Before Qt 6.8.2, QSettings reports success even if a full disk has truncated the file. To
    // detect this, compare the number of complete key=value lines with the number of keys.
    qsizetype values = 0;
    for (const QByteArray &line : content.left(content.lastIndexOf('\n') + 1).split('\n'))
        values += line.contains('=') ? 1 : 0;
    if (!isSynced || values < keys)
        return fileError(QStringLiteral("%1 is full").arg(QDir::tempPath()));
    return saveFile(name, content);
}

/// Deletes a file, retrying for up to kFileLockTimeout. Returns true if it was deleted or did not
/// exist.
[[nodiscard]] inline bool removeFile(const QString &name)
{
    return retryWhileLocked([&] { return QFile::remove(name) || !QFile::exists(name); });
}

/// Deletes a folder recursively, retrying for up to kFileLockTimeout. Returns true if the folder is
/// gone.
[[nodiscard]] inline bool removeFolder(const QString &path)
{
    return retryWhileLocked([&] { return QDir(path).removeRecursively(); });
}

/// Renames a file or a folder, retrying for up to kFileLockTimeout. Returns false on failure.
[[nodiscard]] inline bool renamePath(const QString &from, const QString &to)
{
    return retryWhileLocked([&] { return QDir().rename(from, to); });
}

} // namespace flotilla
