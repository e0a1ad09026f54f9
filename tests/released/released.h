#pragma once

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QString>
#include <QTemporaryDir>

/// Files that earlier versions wrote, in tests/released/VERSION: they open whole, for ever.
namespace flotilla::test {

inline QString releasedRoot()
{
    return QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/released");
}

/// Returns the versions that have this file or folder. A version leaves out formats that it did not change.
inline QStringList releasedVersions(const char *entry)
{
    QStringList versions = QDir(releasedRoot()).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    versions.removeIf([entry](const QString &version) {
        return !QFile::exists(releasedRoot() + u'/' + version + u'/' + QLatin1StringView(entry));
    });
    if (versions.size() < 2)
        qFatal("%s is missing in tests/released", entry);
    return versions;
}

inline QByteArray bytesOf(const QString &name)
{
    QFile file(name);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s: %s", qPrintable(name), qPrintable(file.errorString()));
    return file.readAll();
}

/// A copy to work on, which goes with this object.
class ReleasedFolder {
public:
    ReleasedFolder(const QString &version, const QString &name)
    {
        const QDir from(QStringLiteral("%1/%2/%3").arg(releasedRoot(), version, name));
        QDirIterator files(from.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            const QString source = files.next();
            const QString target = path() + u'/' + from.relativeFilePath(source);
            if (!QDir().mkpath(QFileInfo(target).path()) || !QFile::copy(source, target))
                qFatal("%s can't be copied", qPrintable(source));
            QFile::setPermissions(target, QFile::ReadOwner | QFile::WriteOwner);
        }
    }
    [[nodiscard]] QString path() const { return m_copy.filePath(QStringLiteral("run")); }

private:
    QTemporaryDir m_copy;
};

} // namespace flotilla::test
