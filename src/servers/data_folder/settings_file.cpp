#include "servers/data_folder/settings_file.h"

#include "formats/files/held_files.h"
#include "servers/data_folder/run_directory.h"

#include <QDir>
#include <QFileInfo>
#include <QSaveFile>

namespace flotilla {

Result<QString> replaceSettingsFile(const QString &name, const QByteArray &lines, bool isOwn)
{
    QString note;
    if (const QFileInfo file(name); !isOwn && file.isFile() && file.size() > 0) {
        const auto kept = RunDirectory::moveDatabaseAside(name);
        if (!kept)
            return kept.error();
        note = QStringLiteral("%1 is not as Flotilla wrote it, so it is kept as %2.")
                   .arg(QDir::toNativeSeparators(name), QFileInfo(*kept).fileName());
    }
    if (lines.isEmpty() ? removeFile(name) : bytesOfFile(name) == lines)
        return note;
    const auto saved = saveFile(name, [&](QSaveFile &file) {
        return file.setPermissions(QFile::ReadOwner | QFile::WriteOwner)
               && file.write(lines) == lines.size();
    });
    if (saved)
        return note;
    return fileError(QStringLiteral("%1 cannot be written (%2)")
                         .arg(QDir::toNativeSeparators(name), whyUnsaved(saved)));
}

} // namespace flotilla
