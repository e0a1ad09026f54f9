// The functions of Database that deal with other programs: they inspect files of unknown origin,
// and find what other programs have added to Flotilla's databases.

#include "servers/sqlite/database.h"

#include <QFileInfo>

namespace flotilla {

namespace {

/// Returns the names of Flotilla's own tables in a file of this `kind`, as an SQL list for use
/// after IN.
QString sqlTableListOf(const FileKind &kind)
{
    return QStringLiteral("('owner', '%1')").arg(kind.tables.join(QStringLiteral("', '")));
}

/// True if `file` is a regular, non-empty file and not a symbolic link. An empty database is not
/// safe to open, because SQLite would delete the write-ahead log beside it.
bool isSafeToOpen(const QString &file)
{
    const QFileInfo info(file);
    return !info.isSymLink() && info.isFile() && info.size() > 0;
}

} // namespace

QVariantList Database::peek(const QString &file, const QString &statement, int columns)
{
    if (!isSafeToOpen(file))
        return {};
    Database database(file, {}, {});
    if (hasEmptyLog(file))
        database.setReadOnly();
    database.m_database.open(); // If opening fails, the query below fails too.
    database.setPatience(kShortLock);
    QSqlQuery query(database.m_database);
    QVariantList row;
    if (query.exec(statement) && query.next())
        for (int column = 0; column < columns; ++column)
            row << query.value(column);
    return row;
}

std::optional<FileOwner> Database::ownerOf(const QString &file)
{
    const QVariantList row = peek(file, QStringLiteral("SELECT cluster, server FROM owner"), 2);
    if (row.isEmpty())
        return std::nullopt;
    return FileOwner{row[0].toString(), row[1].toString()};
}

bool Database::hasAdditions(const QString &file, const FileKind &kind)
{
    const QString count = QStringLiteral("SELECT count(*) FROM sqlite_master WHERE name NOT IN ")
                          + sqlTableListOf(kind);
    return QFileInfo(file).size() > 0 && peek(file, count).value(0, 1).toInt() > 0;
}

bool Database::isBlank(const QString &file, const FileKind &kind, const QString &query)
{
    const auto isZero = [&](const QString &statement) {
        return peek(file, statement).value(0, 1).toLongLong() == 0;
    };
    const auto mark = WrittenMark(file).read();
    if (!mark || QFileInfo(file).isSymLink())
        return false;
    if (QFileInfo(file).size() == 0)
        return mark == 0U && QFileInfo(file + QStringLiteral("-wal")).size() == 0;
    if (isZero(QStringLiteral("SELECT count(*) FROM sqlite_master")))
        return mark == 0U;
    return isZero(query.arg(*mark)) && !isBeyondRepair(file) && !hasAdditions(file, kind);
}

void Database::setReadOnly()
{
    m_database.setConnectOptions(
        QStringLiteral("QSQLITE_OPEN_READONLY;QSQLITE_BUSY_TIMEOUT=%1").arg(kShortLock.count()));
}

bool Database::hasEmptyLog(const QString &file)
{
    const QFileInfo log(file + QStringLiteral("-wal"));
    return log.isFile() && log.size() == 0;
}

void Database::leaveEmptyLog(const QString &file)
{
    if (!isSafeToOpen(file))
        return;
    Database database(file, {}, {});
    database.setReadOnly();
    if (database.m_database.open())
        (void)database.value(QStringLiteral("SELECT count(*) FROM sqlite_master"));
}

/// Returns the error for a file that cannot be written because another program is reading it. A
/// reader can block only a file that is not in WAL mode, such as a ledger left by version 0.6.0.
Error Database::heldByReader() const
{
    return error(QStringLiteral("another program is reading it"),
                 QStringLiteral("End the query or transaction in that program, or close it"));
}

QStringList Database::texts(const QString &statement, std::initializer_list<QVariant> values) const
{
    QSqlQuery query = prepared(statement);
    for (const QVariant &value : values)
        query.addBindValue(value);
    QStringList found;
    if (query.exec())
        while (query.next())
            found << query.value(0).toString();
    return found;
}

QStringList Database::addedIndexes(const FileKind &kind) const
{
    return texts(QStringLiteral("SELECT sql FROM sqlite_master WHERE type = 'index' AND sql IS NOT "
                                "NULL AND tbl_name IN ")
                 + sqlTableListOf(kind));
}

/// Looks for a UNIQUE index that another program has added and that has rejected a row. Returns an
/// error that names the index, or nothing if no index matches SQLite's error message `sqliteSays`.
/// For an index on an expression, that message has the index's name. For other indexes it lists the
/// columns.
std::optional<Error> Database::refusalByIndex(const QString &sqliteSays) const
{
    const QStringList names = texts(
        QStringLiteral("SELECT name FROM sqlite_master AS m WHERE sql LIKE 'CREATE UNIQUE INDEX%' "
                       "AND substr(?, length('UNIQUE constraint failed: ') + 1) IN ('index ' || "
                       "quote(name), (SELECT group_concat(m.tbl_name || '.' || i.name, ', ') FROM "
                       "pragma_index_info(m.name) AS i))"),
        {sqliteSays});
    if (names.isEmpty())
        return std::nullopt;
    QStringList statements;
    for (QString name : names)
        statements
            << QStringLiteral("DROP INDEX \"%1\"").arg(name.replace(u'"', QStringLiteral("\"\"")));
    return error(QStringLiteral("the index %1, which another program has added, refuses a new row "
                                "(SQLite: %2)")
                     .arg(names.join(QStringLiteral(" or ")), sqliteSays),
                 QStringLiteral("Remove it there: ") + statements.join(QStringLiteral("; ")));
}

} // namespace flotilla
