#include "servers/link/client_key.h"

#include "formats/files/held_files.h"

#include <QStandardPaths>
#include <QTemporaryFile>

namespace flotilla {

namespace {

struct ClientKeyWords {
    Q_DECLARE_TR_FUNCTIONS(ClientKeyWords)
};

/// Returns the path of the user's default key file. It avoids QStandardPaths::AppLocalDataLocation,
/// because that location differs between flotilla and flotilla-cli.
QString usersOwnKeyPath()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
           + QStringLiteral("/Flotilla/client.key");
}

/// True if the permissions of `path` let its group or other users read it. Always false on Windows,
/// where the folder's access control list protects the file.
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
    // Check the permissions of the default file only. A file that the user has named may be shared
    // with a group on purpose.
    if (m_isUsersOwn && isReadableByOthers(m_path))
        return failure(ClientKeyWords::tr("can be read by other users"));
    return read();
}

Result<Done> ClientKeyFile::create() const
{
    const QString folder = QFileInfo(m_path).absolutePath();
    if (m_isUsersOwn)
        QDir().mkpath(folder); // If this fails, draft.open() fails below and reports the error.
    // QTemporaryFile creates a file that only its owner can read and write.
    QTemporaryFile draft(folder + QStringLiteral("/flotilla-key-XXXXXX"));
    const QByteArray line = randomBytes(RunKey::kSecretBytes).toHex() + '\n';
    if (!draft.open() || draft.write(line) != line.size() || !draft.flush())
        return failure(ClientKeyWords::tr("cannot be created (%1)").arg(whyUnwritten(draft)));
    syncPath(draft.fileName());
    // The rename is atomic, and fails if another program has created the key file meanwhile. In
    // that case, the other program's key is used.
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
