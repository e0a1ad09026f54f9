#pragma once

#include <utility>

#include "core/result.h"
#include "servers/sqlite/durability.h"
#include "servers/sqlite/file_stamp.h"
#include "servers/sqlite/written_mark.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QString>
#include <QStringList>
#include <QVariant>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace flotilla {

/// What makes a file one of ours, and of which kind.
struct FileKind {
    QString what;                ///< "the store of server S1": for messages
    std::uint32_t applicationId; ///< stands in the file's header
    int version;                 ///< of the schema
    QStringList schema;          ///< what makes an empty file one of this kind
    QString wayOut;              ///< for a file that can't be used any more
    int newest = version; ///< up to which it is read: what it adds is there only where it is needed
    QStringList tables = {}; ///< all that it can have, but for its owner
};

/// Whose a file is.
struct FileOwner {
    QString cluster; ///< "" where a file is opened: whichever it is
    QString server;  ///< "": all of the cluster's
};

/// What opening does if a file is missing or empty.
enum class IfMissing { Create, Refuse };

/// How long a run with a window waits for a lock before it says so.
inline constexpr std::chrono::milliseconds kShortLock{200};

/// What a file is opened for.
enum class FileUse {
    Write,
    Read, ///< another program may be writing
    /// It is emptied in place, so that other programs can keep it open. Their tables and indexes
    /// stay. It counts as damaged until the first commit.
    Renew,
};

/// What the seals of a file's rows begin with: no other file's, be that of another server, cluster or
/// version.
[[nodiscard]] std::uint64_t sealOf(const FileOwner &owner, int version);

/// A connection to one SQLite file, of the thread that opened it.
///
/// SQLite sees to its pages and not to what stands in them, so the rows are sealed: each has a number,
/// in the order of writing, and a checksum over its fields, that number and the seal of a row before
/// it. The first one's hangs on sealOf() the file.
///
/// All its errors name the file, SQLite's reason in plain words, and the way out.
class Database {
public:
    /// Opens a file of that kind; if it is missing or empty, creates it or refuses. Also refused: what
    /// is not SQLite, damaged, of another kind, of another version, someone else's, a link, or can't
    /// be written.
    [[nodiscard]] static Result<std::unique_ptr<Database>>
    open(const QString &file, Durability durability, const FileKind &kind, const FileOwner &owner,
         IfMissing ifMissing = IfMissing::Create, FileUse use = FileUse::Write);
    /// True if a file can't be written now, whatever it holds: another program has locked it, it is
    /// read-only, or the disk is full. What it holds may be as good as ever.
    [[nodiscard]] static bool isObstructed(const QString &file);
    /// True if another program has locked a file against writing.
    [[nodiscard]] static bool isLocked(const QString &file);
    /// True if a file is known to be no database of Flotilla, or to have damaged pages.
    [[nodiscard]] static bool isBeyondRepair(const QString &file);
    /// Writes the content of a database to a new file.
    [[nodiscard]] static Result<Done> copy(const QString &file, const QString &to);
    ~Database();
    Database(const Database &) = delete;
    Database &operator=(const Database &) = delete;

    /// A statement to keep; it has to go before the database does.
    [[nodiscard]] QSqlQuery prepared(const QString &statement) const;
    /// Carries out a prepared statement, with these values in the places of its question marks.
    [[nodiscard]] Result<Done> run(QSqlQuery &query,
                                   std::initializer_list<QVariant> values = {}) const;
    [[nodiscard]] Result<Done> run(const QString &statement) const;
    /// After a query's last row: whether it was the last one, or something broke.
    [[nodiscard]] Result<Done> finish(QSqlQuery &query) const;
    /// The first field of the first row.
    [[nodiscard]] Result<QVariant> value(const QString &statement) const;

    [[nodiscard]] Result<Done> begin();
    /// written: the highest number of a row.
    [[nodiscard]] Result<Done> commit(std::uint64_t written);
    /// Leaves nothing of the transaction; nothing where there is none.
    void rollback();
    /// To be called before the commit that deletes the rows after this number.
    [[nodiscard]] Result<Done> lowerMark(std::uint64_t written);
    /// Sets how long another program's lock is waited for.
    void setPatience(std::chrono::milliseconds patience);

    // database_others.cpp

    /// Returns the first row of a statement's result, for any file; empty if that fails.
    [[nodiscard]] static QVariantList peek(const QString &file, const QString &statement,
                                           int columns = 1);
    /// Returns the owner that a file names; empty if it names none, or cannot be read.
    [[nodiscard]] static std::optional<FileOwner> ownerOf(const QString &file);
    /// True if `file` is missing, or is an intact database with no saved data and no additions by
    /// other programs. Returns false in case of doubt.
    ///
    /// `query` is an SQL query that must return 0 only if the tables of `kind` have no saved data
    /// and have lost none. Its %1 is replaced by the number in the file's WrittenMark.
    [[nodiscard]] static bool isBlank(const QString &file, const FileKind &kind,
                                      const QString &query);
    /// True if a file has tables, views or indexes that its kind has not, or cannot be read.
    [[nodiscard]] static bool hasAdditions(const QString &file, const FileKind &kind);
    /// Leaves an empty write-ahead log and its index beside a closed file. SQLite needs them to
    /// read it where nothing can be created.
    static void leaveEmptyLog(const QString &file);
    [[nodiscard]] static bool hasEmptyLog(const QString &file);

    // database_watch.cpp

    /// Moves all commits from the write-ahead log into the file itself, so that a copy of it has
    /// them. Returns false if that has to be tried again.
    bool flush();
    /// Returns what other programs have done to the file. isAsWritten: compares the content; it is
    /// called only if the file was touched. Fails if the file is locked against reading.
    [[nodiscard]] Result<FileChange> outsideChange(const std::function<bool()> &isAsWritten);
    /// Takes the file's size and time for the result of the last commit. Otherwise outsideChange()
    /// misses a file that was overwritten in place since.
    void noteOwnWrite();
    /// True if the file still names its owner.
    [[nodiscard]] bool hasOwner() { return checkOwner().ok(); }

    /// What stands in the file can't be true.
    [[nodiscard]] Error damaged(const QString &why) const;
    [[nodiscard]] const QString &file() const { return m_file; }
    [[nodiscard]] const FileOwner &owner() const { return m_owner; }
    [[nodiscard]] std::uint64_t seal() const { return sealOf(m_owner, m_version); }
    /// Refused where the file had been written further than to this number.
    [[nodiscard]] Result<Done> checkWritten(std::uint64_t written);

private:
    Database(const QString &file, const FileKind &kind, const FileOwner &owner);
    [[nodiscard]] Result<Done> setUp(Durability durability, const FileKind &kind,
                                     IfMissing ifMissing, FileUse use);
    [[nodiscard]] static QSqlError tryWriting(const QString &file, int patienceMillis);
    /// Such a connection creates the write-ahead log like any other, but never deletes it.
    void setReadOnly();
    [[nodiscard]] Error heldByReader() const;
    void beginWatch();
    [[nodiscard]] qint64 dataVersion();
    [[nodiscard]] Result<Done> checkContent() const;
    [[nodiscard]] Result<Done> connect();
    [[nodiscard]] Result<Done> useWriteAheadLog();
    [[nodiscard]] Result<Done> useRollbackJournal();
    [[nodiscard]] Result<Done> createSchema(const FileKind &kind, FileUse use);
    [[nodiscard]] Result<Done> checkKind(const FileKind &kind, qint64 applicationId) const;
    [[nodiscard]] Result<Done> checkOwner();
    /// Returns the first field of each row; nothing if the statement fails.
    [[nodiscard]] QStringList texts(const QString &statement,
                                    std::initializer_list<QVariant> values = {}) const;
    /// Returns the statements that create other programs' indexes on the tables of this kind.
    [[nodiscard]] QStringList addedIndexes(const FileKind &kind) const;
    [[nodiscard]] std::optional<Error> refusalByIndex(const QString &sqliteSays) const;
    [[nodiscard]] Error error(const QString &why, const QString &wayOut) const;
    [[nodiscard]] Error error(const QSqlError &sqlError) const;

    QString m_file;
    QString m_what;
    QString m_wayOut;
    int m_version;
    FileOwner m_owner;
    Durability m_durability = Durability::Full;
    WrittenMark m_mark;
    QString m_connection;
    QSqlDatabase m_database;
    QSqlQuery m_begin;
    QSqlQuery m_commit;
    QSqlQuery m_askVersion;
    std::chrono::milliseconds m_patience{2000};
    FileStamp m_stamp;
    FileStamp m_logStamp;     ///< of the write-ahead log
    qint64 m_dataVersion = 0; ///< changes when another connection commits
    bool m_hasWritten = false; ///< since m_stamp
    bool m_isFlushed = false;
};

/// To be bound to a column: text where the bytes are UTF-8 without NUL, which SQLite's shell can
/// show, and else the bytes themselves. QVariant::toByteArray() gives either back unchanged.
[[nodiscard]] QVariant textOrBytes(const std::string &bytes);
/// To be bound to a column; the string has to stay until the statement has run.
[[nodiscard]] QVariant bytesOnly(const std::string &bytes);

/// To be bound to a column: SQLite's integers are signed. numberAt() gives it back.
[[nodiscard]] inline qint64 sqlNumber(std::uint64_t number)
{
    return static_cast<qint64>(number);
}

/// Of the row that a query stands at.
[[nodiscard]] std::string bytesAt(const QSqlQuery &query, int column);
[[nodiscard]] std::uint64_t numberAt(const QSqlQuery &query, int column);

} // namespace flotilla
