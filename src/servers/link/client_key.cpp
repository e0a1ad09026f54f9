#include "servers/link/client_key.h"

#include "formats/files/held_files.h"

#include <QStandardPaths>
#include <QTemporaryFile>

namespace flotilla {

namespace {

struct ClientKeyWords {
    Q_DECLARE_TR_FUNCTIONS(ClientKeyWords)
};

/// QStandardPaths::AppLocalDataLocation would depend on the name of the program.
QString usersOwnKeyPath()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
           + QStringLiteral("/Flotilla/client.key");
}

/// True if other users can read `path`. On Windows, the folder's access list keeps them out.
bool isReadableByOthers([[maybe_unused]] const QString &path)
{
#ifdef Q_OS_UNIX
    return QFile::permissions(path).testAnyFlags(QFile::ReadGroup | QFile::ReadOther);
#else
    return false;
#endif
}

} // namespace

ClientKeyFile::ClientKeyFile(const QString &path)
    : m_path(path.isEmpty() ? usersOwnKeyPath() : path), m_isUsersOwn(path.isEmpty())
{
}

QString ClientKeyFile::name() const
{
    return QDir::toNativeSeparators(m_path);
}

Result<RunKey> ClientKeyFile::read() const
{
    constexpr qint64 kMostBytes = 256;
    if (!QFileInfo::exists(m_path))
        return failure(ClientKeyWords::tr("does not exist"));
    const QFileInfo info(m_path);
    const bool mayBeKey = info.isFile() && info.size() <= kMostBytes;
    QFile file(m_path);
    if (mayBeKey && !file.open(QIODevice::ReadOnly))
        return failure(ClientKeyWords::tr("cannot be read (%1)").arg(file.errorString()));
    const QByteArray digits = mayBeKey ? file.read(kMostBytes).trimmed().toLower() : QByteArray();
    QByteArray secret = QByteArray::fromHex(digits);
    if (secret.size() != RunKey::kSecretBytes || secret.toHex() != digits)
        return failure(ClientKeyWords::tr("does not hold a key of 64 hexadecimal digits"));
    return RunKey::forClients(std::move(secret));
}

Result<RunKey> ClientKeyFile::readOrCreate() const
{
    if (const auto created = QFileInfo::exists(m_path) ? Done{} : create(); !created)
        return created.error();
    // A file that the user names may be meant for a group. The user's own file is not.
    if (m_isUsersOwn && isReadableByOthers(m_path))
        return failure(ClientKeyWords::tr("can be read by other users"));
    return read();
}

Result<Done> ClientKeyFile::create() const
{
    const QString folder = QFileInfo(m_path).absolutePath();
    if (m_isUsersOwn)
        QDir().mkpath(folder); // A failure shows when the file is opened.
    QTemporaryFile draft(folder + QStringLiteral("/flotilla-key-XXXXXX")); // only its owner's
    const QByteArray line = randomBytes(RunKey::kSecretBytes).toHex() + '\n';
    if (!draft.open() || draft.write(line) != line.size() || !draft.flush())
        return failure(ClientKeyWords::tr("cannot be created (%1)").arg(whyUnwritten(draft)));
    syncPath(draft.fileName());
    // This is atomic, and fails if another program has created the file meanwhile.
    if (draft.rename(m_path))
        draft.setAutoRemove(false);
    else if (!QFileInfo::exists(m_path))
        return failure(ClientKeyWords::tr("cannot be created (%1)").arg(whyUnwritten(draft)));
    return Done{};
}

Error ClientKeyFile::failure(const QString &why) const
{
    return fileError(ClientKeyWords::tr("the key file %1 %2").arg(name(), why));
}

} // namespace flotilla
