#include "servers/sqlite/database.h"

#include "core/hash.h"

#include <QFile>
#include <QFileInfo>
#include <QSqlError>

#include <algorithm>
#include <atomic>

namespace flotilla {
namespace {

const QString kDriver = QStringLiteral("QSQLITE");

/// Those of SQLite's primary result codes that have words of their own here.
enum class SqliteCode {
    Busy = 5,
    Locked = 6,
    ReadOnly = 8,
    IoErr = 10,
    Corrupt = 11,
    Full = 13,
    CantOpen = 14,
    Constraint = 19,
    NotADb = 26,
};

/// A write-ahead log's shared memory can't grow (SQLITE_IOERR_SHMSIZE). It is a file too, and the first
/// one to need room.
constexpr int kNoRoomForSharedMemory = static_cast<int>(SqliteCode::IoErr) | 19 << 8;

SqliteCode codeOf(const QSqlError &error)
{
    const int code = error.nativeErrorCode().toInt();
    return code == kNoRoomForSharedMemory ? SqliteCode::Full
                                          : SqliteCode{code & 0xff}; // the rest tells details
}

/// A write-ahead log needs memory that connections share through a file. Network shares don't offer it:
/// there the log can't be used, and a file that has one can't even be read.
bool mayLackSharedMemory(const QSqlError &error)
{
    const SqliteCode code = codeOf(error);
    return code == SqliteCode::CantOpen || code == SqliteCode::IoErr;
}

QString nextConnectionName()
{
    static std::atomic<std::uint64_t> count{0};
    return QStringLiteral("flotilla-%1").arg(++count);
}

} // namespace

std::uint64_t sealOf(const FileOwner &owner, int version)
{
    return hashOf(hashOf(owner.cluster.toStdString()), hashOf(owner.server.toStdString()), version);
}

Result<std::unique_ptr<Database>> Database::open(const QString &file, Durability durability,
                                                 const FileKind &kind, const FileOwner &owner,
                                                 IfMissing ifMissing, FileUse use)
{
    if (!QSqlDatabase::isDriverAvailable(kDriver))
        return Error{"Qt's SQLite driver is missing, so nothing can be stored. Install it: on "
                     "Debian and Ubuntu it is the package libqt6sql6-sqlite",
                     Fault::Environment};
    std::unique_ptr<Database> database(new Database(file, kind, owner));
    if (auto done = database->setUp(durability, kind, ifMissing, use); !done)
        return done.error();
    database->beginWatch();
    return database;
}

QSqlError Database::tryWriting(const QString &file, int patienceMillis)
{
    if (QFileInfo(file).isSymLink() || QFileInfo(file).size() == 0)
        return {}; // nothing that SQLite should open
    Database database(file, {}, {});
    database.m_database.open(); // or the query says why not
    database.setPatience(std::chrono::milliseconds(patienceMillis));
    QSqlQuery query(database.m_database);
    query.exec(QStringLiteral("BEGIN IMMEDIATE"));
    return query.lastError();
}

bool Database::isObstructed(const QString &file)
{
    const SqliteCode code = codeOf(tryWriting(file, 0)); // who opened it has waited already
    return code == SqliteCode::Busy || code == SqliteCode::Locked || code == SqliteCode::ReadOnly
           || code == SqliteCode::Full;
}

bool Database::isLocked(const QString &file)
{
    constexpr int kClosingMillis = 20; // a reader locks the file while it closes it
    const SqliteCode code = codeOf(tryWriting(file, kClosingMillis));
    return code == SqliteCode::Busy || code == SqliteCode::Locked;
}

bool Database::isBeyondRepair(const QString &file)
{
    constexpr int kFamily = 0x466c6f; // "Flo"
    if (const QFileInfo info(file); info.isSymLink() || info.isDir() || info.size() == 0)
        return info.isSymLink() || info.isDir();
    Database database(file, {}, {});
    database.m_database.open();
    QSqlQuery query(database.m_database);
    if (query.exec(QStringLiteral("SELECT * FROM pragma_application_id, pragma_quick_check"))
        && query.next())
        return query.value(0).toInt() >> 8 != kFamily || query.value(1).toString() != u"ok";
    const SqliteCode code = codeOf(query.lastError());
    return code == SqliteCode::NotADb || code == SqliteCode::Corrupt;
}

Result<Done> Database::copy(const QString &file, const QString &to)
{
    Database database(file, {QStringLiteral("to be kept as ") + to, 0, 0, {},
                             QStringLiteral("Move it to another folder")}, {});
    if (auto done = database.connect(); !done)
        return done;
    static_cast<void>(QFile(to).open(QIODevice::WriteOnly | QIODevice::NewOnly,
                                     QFile::ReadOwner | QFile::WriteOwner));
    QSqlQuery query = database.prepared(QStringLiteral("VACUUM INTO ?"));
    auto done = database.run(query, {to});
    if (!done)
        QFile::remove(to);
    return done;
}

Database::Database(const QString &file, const FileKind &kind, const FileOwner &owner)
    : m_file(file), m_what(kind.what), m_wayOut(kind.wayOut), m_version(kind.version),
      m_owner(owner), m_mark(file), m_connection(nextConnectionName()),
      m_database(QSqlDatabase::addDatabase(kDriver, m_connection))
{
    m_database.setDatabaseName(file);
    m_database.setConnectOptions(QStringLiteral("QSQLITE_BUSY_TIMEOUT=%1").arg(m_patience.count()));
}

Database::~Database()
{
    m_begin = QSqlQuery();
    m_commit = QSqlQuery();
    m_askVersion = QSqlQuery();
    m_database.close();
    m_database = QSqlDatabase(); // a connection that is still held can't be removed
    QSqlDatabase::removeDatabase(m_connection);
}

Result<Done> Database::setUp(Durability durability, const FileKind &kind, IfMissing ifMissing,
                             FileUse use)
{
    m_durability = durability;
    if (QFileInfo(m_file).isSymLink())
        return error(
            QStringLiteral("it is a symbolic link, which Flotilla does not follow"),
            QStringLiteral("Replace the link with the file itself, or choose another folder"));
    if (ifMissing == IfMissing::Refuse) {
        if (auto done = checkContent(); !done)
            return done;
    } else {
        // Made here, so that it is nobody else's to read; SQLite gives its own files beside it the
        // same permissions. Where that fails, SQLite knows why.
        static_cast<void>(QFile(m_file).open(QIODevice::WriteOnly | QIODevice::NewOnly,
                                             QFile::ReadOwner | QFile::WriteOwner));
    }
    if (auto done = connect(); !done)
        return done;
    // Only a user's tables have such keys. They must neither lose rows nor prevent a write.
    if (auto done = run(QStringLiteral("PRAGMA foreign_keys=OFF")); !done)
        return done;
    const auto applicationId = value(QStringLiteral("PRAGMA application_id"));
    if (!applicationId)
        return applicationId.error();
    const auto tables = value(QStringLiteral("SELECT count(*) FROM sqlite_master"));
    if (!tables)
        return tables.error();
    const bool isNew = tables->toInt() == 0 && applicationId->toInt() == 0;
    if (isNew && ifMissing == IfMissing::Refuse)
        return error(QStringLiteral("it is empty"), m_wayOut);
    const auto version = value(QStringLiteral("PRAGMA user_version"));
    const bool isRenewed = use == FileUse::Renew && version && version->toInt() <= kind.newest;
    if (auto done = isNew || isRenewed ? createSchema(kind, use)
                                       : checkKind(kind, applicationId->toLongLong());
        !done)
        return done;
    if (auto done = checkOwner(); !done || use == FileUse::Read)
        return done;

    if (auto done = useWriteAheadLog(); !done)
        return done;

    const bool full = durability == Durability::Full;
    const QStringList pragmas{
        QStringLiteral("PRAGMA synchronous=%1")
            .arg(full ? QStringLiteral("FULL") : QStringLiteral("NORMAL")),
        // On macOS fsync() alone does not reach the disk; elsewhere these change nothing.
        QStringLiteral("PRAGMA fullfsync=%1").arg(full ? 1 : 0),
        QStringLiteral("PRAGMA checkpoint_fullfsync=%1").arg(full ? 1 : 0),
    };
    for (const QString &pragma : pragmas)
        if (auto done = run(pragma); !done)
            return done;
    m_begin = prepared(QStringLiteral("BEGIN IMMEDIATE"));
    m_commit = prepared(QStringLiteral("COMMIT"));
    return Done{};
}

/// Asked before SQLite opens the file: beside an empty one it deletes the write-ahead log.
Result<Done> Database::checkContent() const
{
    const QFileInfo info(m_file);
    if (!info.exists())
        return error(QStringLiteral("it is missing"), m_wayOut);
    if (info.size() == 0)
        return error(QStringLiteral("it is empty"), m_wayOut);
    return Done{};
}

Result<Done> Database::connect()
{
    if (!m_database.open())
        return error(m_database.lastError());
    QSqlQuery query(m_database);
    if (query.exec(QStringLiteral("SELECT count(*) FROM sqlite_master")))
        return Done{};
    const QSqlError why = query.lastError();
    query = QSqlQuery();
    if (mayLackSharedMemory(why) && useRollbackJournal())
        return Done{};
    return error(why);
}

/// Or the journal that works without shared memory, if the file system has none. A transaction is begun,
/// so that a read-only file is reported now.
Result<Done> Database::useWriteAheadLog()
{
    QSqlQuery query(m_database);
    const auto beginsTransaction = [&] {
        return query.exec(QStringLiteral("BEGIN IMMEDIATE"))
               && query.exec(QStringLiteral("ROLLBACK"));
    };
    bool isSet = query.exec(QStringLiteral("PRAGMA journal_mode=WAL")) && query.next();
    if (isSet && query.value(0).toString() != u"wal") // SQLite knows that there is no such memory
        isSet = query.exec(QStringLiteral("PRAGMA journal_mode=TRUNCATE"));
    if (isSet && beginsTransaction())
        return Done{};
    const QSqlError why = query.lastError();
    query = QSqlQuery();
    if (!isSet && codeOf(why) == SqliteCode::Busy && !isLocked(m_file))
        return heldByReader();
    if (!mayLackSharedMemory(why) || !useRollbackJournal())
        return error(why);
    query = QSqlQuery(m_database);
    return beginsTransaction() ? Result<Done>(Done{}) : error(query.lastError());
}

/// TRUNCATE is the mode whose commits outlive a power cut with synchronous=FULL. A new connection can
/// change it without shared memory if it locks the file first.
Result<Done> Database::useRollbackJournal()
{
    m_database.close();
    if (!m_database.open())
        return error(m_database.lastError());
    for (const char *pragma : {"PRAGMA locking_mode=EXCLUSIVE", "PRAGMA journal_mode=TRUNCATE",
                               "PRAGMA locking_mode=NORMAL", "SELECT count(*) FROM sqlite_master"})
        if (auto done = value(QLatin1StringView(pragma)); !done)
            return done.error();
    return Done{};
}

/// In one transaction: a file has all of it or is empty.
Result<Done> Database::createSchema(const FileKind &kind, FileUse use)
{
    const auto quoted = [](QString text) {
        return u'\'' + text.replace(u'\'', QStringLiteral("''")) + u'\'';
    };
    if (auto done = run(QStringLiteral("BEGIN IMMEDIATE")); !done)
        return done;
    const QStringList indexes = addedIndexes(kind);
    QStringList statements;
    if (use == FileUse::Renew) {
        if (auto done = lowerMark(1); !done)
            return done;
        for (const QString &table : kind.tables + QStringList{QStringLiteral("owner")})
            statements << QStringLiteral("DROP TABLE IF EXISTS ") + table;
    } else {
        m_mark.write(0);
    }
    statements += QStringList{
        QStringLiteral("CREATE TABLE owner(cluster TEXT NOT NULL, server TEXT NOT NULL)"),
        QStringLiteral("INSERT INTO owner VALUES(%1, %2)")
            .arg(quoted(m_owner.cluster), quoted(m_owner.server))};
    statements += kind.schema;
    statements << QStringLiteral("PRAGMA application_id=%1").arg(kind.applicationId)
               << QStringLiteral("PRAGMA user_version=%1").arg(kind.version);
    for (const QString &statement : statements)
        if (auto done = run(statement); !done)
            return done;
    for (const QString &index : indexes)
        (void)run(index); // its table or column may be gone
    QSqlQuery last = prepared(QStringLiteral("COMMIT"));
    const auto done = run(last);
    return codeOf(last.lastError()) == SqliteCode::Busy ? heldByReader() : done;
}

Result<Done> Database::checkKind(const FileKind &kind, qint64 applicationId) const
{
    if (applicationId != kind.applicationId)
        return error(QStringLiteral("it belongs to another program"), m_wayOut);
    const auto version = value(QStringLiteral("PRAGMA user_version"));
    if (!version)
        return version.error();
    if (version->toInt() > kind.newest)
        return error(QStringLiteral(
                         "a newer version of Flotilla wrote it (format %1, this version reads %2)")
                         .arg(version->toInt())
                         .arg(kind.newest),
                     QStringLiteral("Use the newer version, or choose another folder"));
    if (version->toInt() < kind.version)
        return error(QStringLiteral("a version from before the first release wrote it (format %1, "
                                    "this version reads %2)")
                         .arg(version->toInt())
                         .arg(kind.version),
                     QStringLiteral("Begin a new run in an empty folder"));
    const auto check = value(QStringLiteral("PRAGMA quick_check(1)"));
    if (!check)
        return check.error();
    if (check->toString() != u"ok")
        return damaged(QStringLiteral("SQLite finds: %1").arg(check->toString().simplified()));
    return Done{};
}

Result<Done> Database::checkOwner()
{
    const auto server = value(QStringLiteral("SELECT server FROM owner"));
    if (!server)
        return server.error();
    if (server->toString() != m_owner.server)
        return error(QStringLiteral("it belongs to server %1, not to %2")
                         .arg(server->toString(), m_owner.server),
                     m_wayOut);
    const auto cluster = value(QStringLiteral("SELECT cluster FROM owner"));
    if (!cluster)
        return cluster.error();
    if (m_owner.cluster.isEmpty())
        m_owner.cluster = cluster->toString();
    if (cluster->toString() != m_owner.cluster)
        return error(QStringLiteral("it belongs to another cluster (%1, not %2)")
                         .arg(cluster->toString(), m_owner.cluster),
                     m_wayOut);
    return Done{};
}

Result<Done> Database::checkWritten(std::uint64_t written)
{
    const auto mark = m_mark.read();
    if (!mark)
        return error(
            QStringLiteral("%1, the file with the number of its last saved row, is damaged")
                .arg(m_mark.fileName()),
            QStringLiteral(
                "Delete that file if you are sure that no row is missing. Otherwise %1%2")
                .arg(m_wayOut.first(1).toLower(), m_wayOut.sliced(1)));
    if (written < *mark)
        return damaged(
            QStringLiteral(
                "the last saved rows are missing (it ends with row %1, but row %2 was saved)")
                .arg(written)
                .arg(*mark));
    return Done{};
}

QSqlQuery Database::prepared(const QString &statement) const
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    query.prepare(statement); // where that fails, run() tells it
    return query;
}

Result<Done> Database::run(QSqlQuery &query, std::initializer_list<QVariant> values) const
{
    for (int place = 0; const QVariant &value : values)
        query.bindValue(place++, value);
    if (query.exec())
        return Done{};
    return error(query.lastError());
}

Result<Done> Database::run(const QString &statement) const
{
    QSqlQuery query(m_database);
    if (query.exec(statement))
        return Done{};
    return error(query.lastError());
}

Result<Done> Database::finish(QSqlQuery &query) const
{
    if (query.lastError().isValid())
        return error(query.lastError());
    query.finish();
    return Done{};
}

Result<QVariant> Database::value(const QString &statement) const
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    if (!query.exec(statement))
        return error(query.lastError());
    if (!query.next())
        return query.lastError().isValid() ? error(query.lastError())
                                           : damaged(QStringLiteral("a value is missing"));
    return query.value(0);
}

Result<Done> Database::begin()
{
    return run(m_begin);
}

Result<Done> Database::commit(std::uint64_t written)
{
    auto done = run(m_commit);
    m_hasWritten = true;
    m_isFlushed = false;
    if (!done)
        return done;
    if (m_durability == Durability::Full)
        m_mark.flushDrive();
    m_mark.write(written);
    return done;
}

void Database::rollback()
{
    // SQLite may have rolled back by itself; then there is nothing left to do.
    QSqlQuery(m_database).exec(QStringLiteral("ROLLBACK"));
}

Result<Done> Database::lowerMark(std::uint64_t written)
{
    if (!m_mark.lower(written))
        return error(QStringLiteral("%1 cannot be written").arg(m_mark.fileName()),
                     QStringLiteral("Free some space, or check the permissions of that file"));
    if (m_durability == Durability::Full)
        m_mark.sync();
    return Done{};
}

void Database::setPatience(std::chrono::milliseconds patience)
{
    m_patience = patience;
    (void)run(QStringLiteral("PRAGMA busy_timeout=%1").arg(patience.count()));
}

Error Database::damaged(const QString &why) const
{
    return error(QStringLiteral("it is damaged; %1").arg(why), m_wayOut);
}

Error Database::error(const QString &why, const QString &wayOut) const
{
    return Error{QStringLiteral("%1 (%2) cannot be used: %3. %4")
                     .arg(m_file, m_what, why, wayOut)
                     .toStdString(),
                 Fault::Environment};
}

Error Database::error(const QSqlError &sqlError) const
{
    const QString said = QStringLiteral(" (SQLite: %1)").arg(sqlError.databaseText());
    switch (codeOf(sqlError)) {
    case SqliteCode::Full:
        return error(QStringLiteral("the disk is full") + said, QStringLiteral("Free some space"));
    case SqliteCode::ReadOnly:
        return error(QStringLiteral("it is read-only") + said,
                     QStringLiteral("Allow writing to the file, to its -wal and -shm files and to "
                                    "its folder, or choose another folder"));
    case SqliteCode::CantOpen:
        return error(QStringLiteral("it cannot be opened") + said,
                     QStringLiteral("Check that its folder exists and is writable, and that no "
                                    "folder has the name of the file"));
    case SqliteCode::IoErr:
        return error(
            QStringLiteral("the disk reported an error in reading or writing") + said,
            QStringLiteral("Check the disk and its quota, or choose a folder on another one"));
    case SqliteCode::Busy:
    case SqliteCode::Locked:
        return error(QStringLiteral("another program has locked it") + said,
                     QStringLiteral("Write or revert the changes in that program, or close it"));
    case SqliteCode::NotADb:
        return error(QStringLiteral("it is not an SQLite file") + said, m_wayOut);
    case SqliteCode::Corrupt:
        return error(QStringLiteral("it is damaged") + said, m_wayOut);
    case SqliteCode::Constraint:
        if (auto refusal = refusalByIndex(sqlError.databaseText()))
            return *std::move(refusal);
        break;
    }
    return error(QStringLiteral("SQLite reports an error: ") + sqlError.text(), m_wayOut);
}

QVariant textOrBytes(const std::string &bytes)
{
    const auto isPlain = [](char c) { return c != '\0' && static_cast<unsigned char>(c) < 0x80; };
    if (std::all_of(bytes.begin(), bytes.end(), isPlain))
        return QString::fromLatin1(bytes.data(), static_cast<qsizetype>(bytes.size()));
    const QByteArray whole = QByteArray::fromStdString(bytes);
    const QString text = QString::fromUtf8(whole);
    if (!text.contains(QChar::Null) && text.toUtf8() == whole)
        return text;
    return whole;
}

QVariant bytesOnly(const std::string &bytes)
{
    return QByteArray::fromRawData(bytes.data(), static_cast<qsizetype>(bytes.size()));
}

std::string bytesAt(const QSqlQuery &query, int column)
{
    return query.value(column).toByteArray().toStdString();
}

std::uint64_t numberAt(const QSqlQuery &query, int column)
{
    return static_cast<std::uint64_t>(query.value(column).toLongLong());
}

} // namespace flotilla
