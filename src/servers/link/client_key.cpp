#include "servers/link/client_key.h"

#include "formats/files/held_files.h"
#include "formats/input/text_input.h"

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

constexpr QFile::Permissions kOthersRead = QFile::ReadGroup | QFile::ReadOther;
constexpr QFile::Permissions kOthersWrite = QFile::WriteGroup | QFile::WriteOther;

/// True if `path` has one of `permissions`. Always false on Windows, where the folder's access
/// control list protects the file.
bool hasAnyPermission([[maybe_unused]] const QString &path,
                      [[maybe_unused]] QFile::Permissions permissions)
{
#ifdef Q_OS_UNIX
    return QFile::permissions(path).testAnyFlags(permissions);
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
    return QDir::toNativeSeparators(QFileInfo(m_path).absoluteFilePath());
}

Result<RunKey> ClientKeyFile::read() const
{
    constexpr qint64 kMostBytes = 1024;
    if (!QFileInfo::exists(m_path))
        return failure(ClientKeyWords::tr("does not exist."));
    const QFileInfo info(m_path);
    const bool mayBeKey = info.isFile() && info.size() <= kMostBytes;
    QFile file(m_path);
    if (mayBeKey && !file.open(QIODevice::ReadOnly))
        return failure(ClientKeyWords::tr("cannot be read (%1). Check its owner and permissions.")
                           .arg(file.errorString()));
    const QByteArray digits =
        mayBeKey ? TextInput().decode(file.read(kMostBytes)).trimmed().toLower() : QByteArray();
    QByteArray secret = QByteArray::fromHex(digits);
    if (secret.size() != RunKey::kSecretBytes || secret.toHex() != digits)
        return failure(ClientKeyWords::tr("does not hold a key of 64 hexadecimal digits. %1")
                           .arg(adviceForBadKey()));
    if (hasAnyPermission(m_path, kOthersWrite))
        return failure(
            ClientKeyWords::tr("can be changed by other users. %1")
                .arg(m_isUsersOwn ? adviceForBadKey()
                                  : ClientKeyWords::tr("Run chmod go-w on it, or keep it on a file "
                                                       "system that has permissions.")));
    return RunKey::forClients(std::move(secret));
}

Result<RunKey> ClientKeyFile::readOrCreate() const
{
    if (const auto created = QFileInfo::exists(m_path) ? Done{} : create(); !created)
        return created.error();
    // A file that the user has named may be shared with a group on purpose.
    if (m_isUsersOwn && hasAnyPermission(m_path, kOthersRead))
        return failure(ClientKeyWords::tr("can be read by other users. %1").arg(adviceForBadKey()));
    return read();
}

Result<Done> ClientKeyFile::create() const
{
    const QString folder = QFileInfo(m_path).absolutePath();
    if (m_isUsersOwn)
        QDir().mkpath(folder); // If this fails, draft.open() fails below and reports the error.
    // QTemporaryFile creates a file that only its owner can read and write.
    QTemporaryFile draft(folder + QStringLiteral("/flotilla-key-XXXXXX"));
    const auto cannotCreate = [&](const QString &cause) {
        return failure(
            ClientKeyWords::tr("cannot be created (%1). %2").arg(cause, adviceForBadPlace()));
    };
    const QByteArray line = randomBytes(RunKey::kSecretBytes).toHex() + '\n';
    if (!draft.open() || draft.write(line) != line.size() || !draft.flush())
        return cannotCreate(m_isUsersOwn && !QFileInfo::exists(folder)
                                ? ClientKeyWords::tr("its folder cannot be made")
                                : whyUnwritten(draft));
    if (hasAnyPermission(draft.fileName(),
                         m_isUsersOwn ? kOthersRead | kOthersWrite : kOthersWrite))
        return cannotCreate(ClientKeyWords::tr("its file system opens every file to other users"));
    syncPath(draft.fileName());
    // The rename is atomic, and fails if another program has created the key file meanwhile. In
    // that case, the other program's key is used.
    if (draft.rename(m_path))
        draft.setAutoRemove(false);
    else if (!QFileInfo::exists(m_path))
        return cannotCreate(whyUnwritten(draft));
    return Done{};
}

QString ClientKeyFile::adviceForBadKey() const
{
    return m_isUsersOwn
               ? ClientKeyWords::tr("Delete that file, and a cluster will create a new key.")
               : ClientKeyWords::tr("Give --key another file; serve creates a missing one.");
}

QString ClientKeyFile::adviceForBadPlace() const
{
    if (!m_isUsersOwn)
        return ClientKeyWords::tr("Give --key a file in another folder, which must exist.");
    if (QDir::homePath() == QDir::rootPath())
        return ClientKeyWords::tr("Set HOME to your home folder, or start serve with --key FILE.");
#ifdef Q_OS_LINUX
    return ClientKeyWords::tr(
        "Set XDG_DATA_HOME to another folder of yours, or start serve with --key FILE.");
#else
    return ClientKeyWords::tr("Check that folder, or start serve with --key FILE.");
#endif
}

Error ClientKeyFile::failure(const QString &why) const
{
    return fileError(ClientKeyWords::tr("the key file %1 %2").arg(name(), why));
}

} // namespace flotilla
