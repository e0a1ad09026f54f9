#pragma once

// Only a header, so that the library of pictures can use it too.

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

/// How long a file may be held by a virus scanner, an indexer or OneDrive. They open each file that
/// was just written, and Windows cannot replace, rename or delete a file while it is open.
#ifdef Q_OS_WIN
inline constexpr std::chrono::milliseconds kFileLockTimeout{1500};
#else
inline constexpr std::chrono::milliseconds kFileLockTimeout{0};
#endif

/// Calls `attempt` until it returns true. Returns false if `patience` has passed since it first failed.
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

/// Waits until a file, or the names in a folder, are on the disk. Call it for a new copy before the
/// only old one is deleted. Windows cannot sync a folder, and keeps the order of such changes.
inline void syncPath([[maybe_unused]] const QString &path)
{
#ifdef Q_OS_UNIX
    if (const int handle = ::open(QFile::encodeName(path).constData(), O_RDONLY); handle >= 0) {
        ::fsync(handle);
        ::close(handle);
    }
#endif
}

/// Returns why a file was not written, as a clause without a full stop.
[[nodiscard]] inline QString whyUnwritten(const QFileDevice &file)
{
#ifdef Q_OS_WIN // It says only "Access is denied", although the file and its folder are writable.
    if (file.error() == QFileDevice::RenameError && QFileInfo::exists(file.fileName()))
        return QCoreApplication::translate(
            "Files", "another program probably has it open, and would have to close it first");
#endif
    const QString why = file.errorString();
    return why.endsWith(u'.') ? why.chopped(1) : why;
}

/// Writes a file whole, or leaves it as it was. `write` returns false if it fails, and is called
/// again if the file was held. The error has only the system's reason.
[[nodiscard]] inline Result<Done> saveFile(const QString &name,
                                           const std::function<bool(QSaveFile &)> &write)
{
    Result<Done> saved = Done{};
    retryWhileLocked([&] {
        QSaveFile file(name);
        // Before Qt 6.8.2, commit() ignores a failed flush (QTBUG-132332).
        const bool isWritten = file.open(QIODevice::WriteOnly) && write(file) && file.flush();
#ifdef Q_OS_UNIX // It also ignores a failed sync, which is how a network share says that it is full.
        if (isWritten && ::fsync(file.handle()) != 0
            && (errno == ENOSPC || errno == EDQUOT || errno == EIO)) {
            saved = fileError(qt_error_string(errno));
            return true;
        }
#endif
        saved = isWritten && file.commit() ? Result<Done>(Done{}) : fileError(whyUnwritten(file));
        return file.error() != QFileDevice::RenameError;
    });
    return saved;
}

[[nodiscard]] inline Result<Done> saveFile(const QString &name, const QByteArray &content)
{
    return saveFile(name, [&](QSaveFile &file) { return file.write(content) == content.size(); });
}

/// Returns the number of the open file that a name such as "-", /dev/stdout or /dev/fd/3 means; else
/// -1. The shell may have redirected it to a file, which must not be replaced.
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

/// Returns the path of the Windows device or pipe that a name such as NUL means; else "".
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

/// True for the names of open files, and for pipes and devices.
[[nodiscard]] inline bool isStream(const QString &name)
{
    const QFileInfo file(name);
    return fileDescriptorForName(name) >= 0 || !windowsDevicePathFor(name).isEmpty()
           || (file.exists() && !file.isFile() && !file.isDir());
}

/// Opens a file for writing in place. One that is open already is continued.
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

/// The same as saveFile() for a name that the user has given, which can be a stream.
[[nodiscard]] inline Result<Done> saveOrStream(const QString &name,
                                               const std::function<bool(QFileDevice &)> &write)
{
    if (!isStream(name))
        return saveFile(name, write);
    QFile stream(name);
    if (openOutput(stream) && write(stream) && stream.flush())
        return Done{};
    return fileError(whyUnwritten(stream));
}

[[nodiscard]] inline Result<Done> saveOrStream(const QString &name, const QByteArray &content)
{
    return saveOrStream(name, [&](QFileDevice &to) { return to.write(content) == content.size(); });
}

/// Returns the reason of a saveFile() that has failed.
[[nodiscard]] inline QString whyUnsaved(const Result<Done> &saved)
{
    return QString::fromStdString(saved.error().message);
}

/// Copies a file with its permissions, as saveFile() does. QFile::copy() ignores a failed flush.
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
        if (ok && copy.flush()) // some file systems have no permissions
            copy.setPermissions(source.permissions() | QFile::WriteOwner);
        return ok;
    });
}

/// Returns the content of a file; nothing if it cannot be read.
[[nodiscard]] inline QByteArray bytesOfFile(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Changes an INI file whole, or leaves it as it was. The error has only the reason.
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
        QSettings attempt(draft, QSettings::IniFormat); // the status of an object never recovers
        attempt.sync();
        return attempt.status() != QSettings::AccessError;
    });
    const QByteArray content = bytesOfFile(draft);
    // Before Qt 6.8.2, QSettings takes a file that a full disk has shortened for a success.
    qsizetype values = 0;
    for (const QByteArray &line : content.left(content.lastIndexOf('\n') + 1).split('\n'))
        values += line.contains('=') ? 1 : 0;
    if (!isSynced || values < keys)
        return fileError(QStringLiteral("%1 is full").arg(QDir::tempPath()));
    return saveFile(name, content);
}

/// Returns true if the file is gone, also if there was none.
inline bool removeFile(const QString &name)
{
    return retryWhileLocked([&] { return QFile::remove(name) || !QFile::exists(name); });
}

/// Returns true if the folder is gone with all its content.
inline bool removeFolder(const QString &path)
{
    return retryWhileLocked([&] { return QDir(path).removeRecursively(); });
}

/// Renames a file or a folder. Returns false if that fails.
inline bool renamePath(const QString &from, const QString &to)
{
    return retryWhileLocked([&] { return QDir().rename(from, to); });
}

} // namespace flotilla
