#include "gui/panels/disk_file.h"

#include <QFileInfo>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QUrl>

namespace flotilla {

namespace {

/// Of SQLite's primary result codes, those that have words of their own here.
enum class SqliteCode {
    Busy = 5,
    Locked = 6,
    IoErr = 10,
    Corrupt = 11,
    CantOpen = 14,
    NotADb = 26
};

/// A frame is not to be missed because of a lock.
constexpr int kBusyMillis = 5;

QString nextConnectionName()
{
    static std::uint64_t count = 0;
    return QStringLiteral("flotilla-look-%1").arg(++count);
}

} // namespace

QString sqliteAddress(const QString &path)
{
    const QString root = path.startsWith(u'/') ? QString() : QStringLiteral("/"); // before "C:"
    return QStringLiteral("file://") + root
           + QString::fromLatin1(QUrl::toPercentEncoding(path, QByteArrayLiteral("/:")));
}

DiskFile::DiskFile(const QString &file)
    : m_file(QFileInfo(file).absoluteFilePath()), m_connection(nextConnectionName())
{
    open();
}

DiskFile::~DiskFile()
{
    QSqlDatabase::database(m_connection, false).close();
    QSqlDatabase::removeDatabase(m_connection);
}

void DiskFile::open()
{
    QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), m_connection);
    if (!QFileInfo::exists(m_file)) {
        m_problem = tr("%1 is missing. It was created when the run began. If it was moved, put it "
                       "back; otherwise create a new cluster.")
                        .arg(QFileInfo(m_file).fileName());
        return;
    }
    // SQLite creates a missing write-ahead log, and only a connection that may write deletes it again.
    const bool hasLog = QFileInfo::exists(m_file + QStringLiteral("-wal"));
    database.setDatabaseName(sqliteAddress(m_file)
                             + (hasLog ? QStringLiteral("?mode=ro") : QStringLiteral("?mode=rw")));
    database.setConnectOptions(
        QStringLiteral("QSQLITE_OPEN_URI;QSQLITE_BUSY_TIMEOUT=%1").arg(kBusyMillis));
    if (!database.open() || !QSqlQuery(database).exec(QStringLiteral("PRAGMA query_only=ON"))
        || !database.transaction())
        explain(database.lastError());
}

QList<QVariantList> DiskFile::rows(const QString &sql, const QVariantList &values)
{
    if (!m_problem.isEmpty())
        return {};
    QSqlQuery query(QSqlDatabase::database(m_connection, false));
    query.setForwardOnly(true);
    const bool prepared = query.prepare(sql);
    for (const QVariant &value : values)
        query.addBindValue(value);
    if (!prepared || !query.exec()) {
        explain(query.lastError());
        return {};
    }
    QList<QVariantList> rows;
    const int columns = query.record().count();
    while (query.next()) {
        QVariantList row;
        for (int column = 0; column < columns; ++column)
            row.append(query.value(column));
        rows.append(row);
    }
    if (query.lastError().isValid())
        explain(query.lastError());
    return m_problem.isEmpty() ? rows : QList<QVariantList>();
}

QVariant DiskFile::value(const QString &sql)
{
    const QList<QVariantList> found = rows(sql);
    return found.isEmpty() ? QVariant() : found.front().value(0);
}

void DiskFile::refuse(const QString &why)
{
    m_problem = tr("%1 cannot be read: %2. Restore a good copy, or create a new cluster; it gets a "
                   "new folder.")
                    .arg(QFileInfo(m_file).fileName(), why);
}

void DiskFile::explain(const QSqlError &error)
{
    const QString reason = QStringLiteral(" (SQLite: %1)").arg(error.databaseText());
    const auto because = [this, &reason](const QString &sentence) {
        m_problem = sentence.arg(QFileInfo(m_file).fileName(), reason);
    };
    switch (SqliteCode{error.nativeErrorCode().toInt() & 0xff}) {
    case SqliteCode::Busy:
    case SqliteCode::Locked:
        m_busy = true;
        return because(tr("%1 is locked by another program%2. Close the file there. This panel "
                          "then shows it again."));
    case SqliteCode::IoErr:
        return because(tr("%1 cannot be read: the disk reports an error%2. Check the disk, or "
                          "create a new cluster on another disk."));
    case SqliteCode::CantOpen:
        return because(tr("%1 cannot be opened%2. Check the permissions of the file and its "
                          "folder, and that %1 is not a folder."));
    case SqliteCode::Corrupt:
        return refuse(tr("it is damaged") + reason);
    case SqliteCode::NotADb:
        return refuse(tr("it is not an SQLite file, or it is damaged") + reason);
    }
    refuse(tr("SQLite reports an error") + reason);
}

} // namespace flotilla
