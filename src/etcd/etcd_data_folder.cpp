#include "etcd/etcd_data_folder.h"

#include "formats/files/held_files.h"
#include "model/text/phrases.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QTemporaryDir>

namespace flotilla {

namespace {

/// A shell script that deletes a folder when standard input is closed. It tries up to ten times,
/// because etcd servers that have not exited yet may still create files in the folder.
constexpr const char *kFolderCleanupScript = R"(trap "" INT HUP TERM
read -r _
for try in 1 2 3 4 5 6 7 8 9 10; do
    rm -rf -- "$1"
    [ -e "$1" ] || exit 0
    sleep 0.2
done)";

Error cannotWrite(const QString &path, const QString &why)
{
    return {"cannot write \"" + path.toStdString() + "\": " + why.toStdString(),
            Fault::Environment};
}

Result<Done> copySparseFile(const QString &from, const QString &to)
{
    constexpr qint64 kBlock = 64LL * 1024;
    QFile source(from);
    QFile target(to);
    if (!source.open(QIODevice::ReadOnly))
        return Error{"cannot read \"" + from.toStdString()
                         + "\": " + source.errorString().toStdString(),
                     Fault::Environment};
    if (!target.open(QIODevice::WriteOnly))
        return cannotWrite(to, target.errorString());
    const QByteArray zeros(kBlock, '\0');
    while (!source.atEnd()) {
        const QByteArray block = source.read(kBlock);
        if (block == zeros)
            target.seek(source.pos());
        else if (target.write(block) != block.size())
            return cannotWrite(to, target.errorString());
    }
    if (!target.resize(source.size()))
        return cannotWrite(to, target.errorString());
    return Done{};
}

} // namespace

Result<std::unique_ptr<EtcdDataFolder>> EtcdDataFolder::make(const QString &folder)
{
    if (folder.isEmpty()) {
        QTemporaryDir made(QDir::tempPath() + QStringLiteral("/flotilla-etcd-XXXXXX"));
        if (!made.isValid())
            return cannotWrite(QDir::tempPath(), made.errorString());
        made.setAutoRemove(false);
        std::unique_ptr<EtcdDataFolder> files(new EtcdDataFolder(made.path()));
        files->m_cleanupShell.start(QStringLiteral("/bin/sh"),
                                    {QStringLiteral("-c"),
                                     QString::fromLatin1(kFolderCleanupScript),
                                     QStringLiteral("sh"), made.path()});
        return files;
    }
    const QDir wanted(folder);
    if (wanted.exists() && !wanted.isEmpty())
        return Error{
            phrase("Etcd", "the folder \"%1\" is not empty; choose a new one for the members' data")
                .arg(folder.toStdString()),
            Fault::BadInput};
    if (!wanted.mkpath(QStringLiteral(".")))
        return cannotWrite(folder, QStringLiteral("the folder cannot be created"));
    return std::unique_ptr<EtcdDataFolder>(new EtcdDataFolder(wanted.absolutePath()));
}

EtcdDataFolder::~EtcdDataFolder()
{
    m_cleanupShell.closeWriteChannel();
    if (m_cleanupShell.state() != QProcess::NotRunning)
        m_cleanupShell.waitForFinished();
}

Result<Done> EtcdDataFolder::copy(const QString &from, const QString &to)
{
    // Remove the destination first, so that no old files get mixed with the copy.
    if (!removeFolder(to))
        return cannotWrite(to, QStringLiteral("the folder cannot be emptied"));
    QDirIterator each(from, QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot | QDir::Hidden,
                      QDirIterator::Subdirectories);
    QDir().mkpath(to);
    const QDir source(from);
    while (each.hasNext()) {
        const QString path = each.next();
        const QString copy = to + u'/' + source.relativeFilePath(path);
        if (each.fileInfo().isDir()) {
            QDir().mkpath(copy);
            // etcd checks the permissions of its folders.
            QFile::setPermissions(copy, each.fileInfo().permissions());
            continue;
        }
        QDir().mkpath(QFileInfo(copy).path());
        if (auto copied = copySparseFile(path, copy); !copied)
            return copied;
        QFile::setPermissions(copy, each.fileInfo().permissions());
    }
    return Done{};
}

} // namespace flotilla
