#include "servers/sqlite/database.h"

namespace flotilla {

namespace {

FileStamp stampOfWalFile(const QString &database)
{
    return FileStamp::of(database + QStringLiteral("-wal"));
}

} // namespace

void Database::beginWatch()
{
    m_askVersion = prepared(QStringLiteral("PRAGMA data_version"));
    m_dataVersion = dataVersion();
    m_stamp = FileStamp::of(m_file);
    m_logStamp = stampOfWalFile(m_file);
}

/// Returns SQLite's `PRAGMA data_version`, which changes when another connection commits. Returns
/// -1 if the file cannot be read.
qint64 Database::dataVersion()
{
    const bool isRead = m_askVersion.exec() && m_askVersion.next();
    const qint64 version = isRead ? m_askVersion.value(0).toLongLong() : -1;
    m_askVersion.finish();
    return version;
}

void Database::noteOwnWrite()
{
    if (const FileStamp now = FileStamp::of(m_file); now.isSameFile(m_stamp))
        m_stamp = now;
    m_hasWritten = false;
}

bool Database::flush()
{
    if (m_isFlushed)
        return true;
    if (const FileStamp now = FileStamp::of(m_file);
        !m_hasWritten && now.isSameFile(m_stamp) && now != m_stamp)
        return false; // Another program may have overwritten the file.
    const auto patience = m_patience;
    setPatience({});
    QSqlQuery query(m_database);
    if (query.exec(QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)")) && query.next()) {
        const bool isBlocked = query.value(0).toBool();
        const int pages = query.value(1).toInt();
        m_isFlushed = !isBlocked || (pages >= 0 && query.value(2).toInt() == pages);
    }
    query.finish();
    setPatience(patience);
    noteOwnWrite();
    return m_isFlushed;
}

Result<FileChange> Database::outsideChange(const std::function<bool()> &isAsWritten)
{
    const FileStamp now = FileStamp::of(m_file);
    if (!now.isSameFile(m_stamp)) {
        // The file was deleted or replaced. Try to empty the write-ahead log, whose pages belong to
        // the old file.
        flush();
        return now.exists ? FileChange::Replaced : FileChange::Deleted;
    }
    if (m_logStamp.exists && !stampOfWalFile(m_file).isSameFile(m_logStamp))
        return FileChange::Edited;
    const qint64 version = dataVersion();
    if (version != m_dataVersion || (!m_hasWritten && now != m_stamp)) {
        // Drop SQLite's page cache, so that it reads the file again.
        (void)run(QStringLiteral("PRAGMA shrink_memory"));
        const bool isOurs = hasOwner();
        if (!isOurs && isLocked(m_file))
            return error(QStringLiteral("another program has locked it"),
                         QStringLiteral("Close that program"));
        if (!isOurs)
            return FileChange::Replaced;
        if (!isAsWritten())
            return FileChange::Edited;
    }
    m_stamp = now;
    m_dataVersion = version;
    m_hasWritten = false;
    return FileChange::None;
}

} // namespace flotilla
