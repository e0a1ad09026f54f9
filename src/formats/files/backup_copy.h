#pragma once

#include "formats/files/held_files.h"

#include <QStandardPaths>

#include <cstdint>

namespace flotilla {

/// Where the name of a backup copy gets its `.earlier-N`.
enum class BackupName : std::uint8_t {
    BeforeSuffix, ///< As in `talk.earlier-1.flotilla`, which opens like the original.
    AfterSuffix,  ///< As in `flotilla.go.earlier-1`, which a compiler ignores.
};

/// Returns the path from which the names of the copies of the file `name` are made. It is `name`
/// itself, except in a Flatpak, whose portal discards new files beside the chosen one.
[[nodiscard]] inline QString basePathOfCopies(const QString &name)
{
    if (!qEnvironmentVariableIsSet("FLATPAK_ID"))
        return name;
    const QDir folder(QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation));
    (void)folder.mkpath(QStringLiteral(".")); // A failure shows when the copy is created.
    return folder.filePath(QFileInfo(name).fileName());
}

/// Copies a file such as `talk.flotilla` to `talk.earlier-N.flotilla`, with the first unused N.
/// Returns the path of the copy.
[[nodiscard]] inline Result<QString> makeBackupCopy(const QString &name,
                                                    BackupName form = BackupName::BeforeSuffix)
{
    const QString suffix = form == BackupName::BeforeSuffix ? QFileInfo(name).suffix() : QString();
    const QString ending = suffix.isEmpty() ? QString() : u'.' + suffix;
    const QString stem = basePathOfCopies(name).chopped(ending.size());
    for (int number = 1;; ++number) {
        QFile copy(stem + QStringLiteral(".earlier-%1").arg(number) + ending);
        // Creating the file reserves its name, so that no other program can take it.
        const bool isReserved = copy.open(QIODevice::WriteOnly | QIODevice::NewOnly);
        if (const QFileInfo taken(copy); !isReserved && (taken.exists() || taken.isSymLink()))
            continue;
        const QString whyNotCreated = whyUnwritten(copy);
        copy.close();
        const auto copied = isReserved ? saveCopy(name, copy.fileName()) : fileError(whyNotCreated);
        if (copied) {
            syncPath(QFileInfo(copy).absolutePath());
            return copy.fileName();
        }
        if (isReserved)
            (void)removeFile(copy.fileName());
        return fileError(QCoreApplication::translate(
                             "Files", "%1 is not replaced, because its copy %2 cannot be "
                                      "written: %3. Choose another name or place.")
                             .arg(QDir::toNativeSeparators(name), QFileInfo(copy).fileName(),
                                  whyUnsaved(copied)));
    }
}

} // namespace flotilla
