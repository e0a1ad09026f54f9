#pragma once

#include <utility>

#include "model/ledger_row.h"
#include "servers/sqlite/database.h"

#include <memory>
#include <vector>

namespace flotilla {

/// The ledger on disk: leader_logs.db, what leaders committed, one row an index, for people to read
/// with any SQLite tool.
///
/// Made, used and destroyed in its one writer's thread.
class LedgerFile {
public:
    /// cluster: whose it is; "": whichever, which cluster() then tells.
    [[nodiscard]] static Result<std::unique_ptr<LedgerFile>>
    open(const QString &file, Durability durability, const QString &cluster,
         IfMissing ifMissing = IfMissing::Create, FileUse use = FileUse::Write);
    /// Returns the rows of a file by index, also while another program is writing it.
    [[nodiscard]] static Result<std::vector<LedgerRow>> read(const QString &file,
                                                             const QString &cluster = {});
    /// Returns those rows of a file whose checksums fit, by index, whatever else was changed.
    [[nodiscard]] static std::vector<LedgerRow> soundRows(const QString &file,
                                                          const QString &cluster);
    /// Returns what other programs have done to a file that is closed. Fails if it cannot be
    /// written now (Database::isObstructed).
    [[nodiscard]] static Result<FileChange> changeOf(const QString &file, const QString &cluster);
    /// True if a file has tables, views or indexes of another program, or cannot be read.
    [[nodiscard]] static bool hasAdditions(const QString &file);
    /// True if `file` is missing, or is an intact ledger with no rows and no additions by other
    /// programs (see hasAdditions()).
    [[nodiscard]] static bool isBlank(const QString &file);
    /// True if another program has added an index that can refuse a row.
    [[nodiscard]] static bool hasUniqueIndex(const QString &file);
    /// Opens or creates a file, and makes it hold exactly these rows. A sound file of this cluster
    /// changes in one transaction, and keeps the rows that it shares with them.
    [[nodiscard]] static Result<std::unique_ptr<LedgerFile>>
    rewrite(const QString &file, Durability durability, const QString &cluster,
            std::vector<LedgerRow> rows);
    [[nodiscard]] Database &database() { return *m_database; }
    [[nodiscard]] const QString &cluster() const { return m_database->owner().cluster; }

    /// All rows, by index.
    [[nodiscard]] Result<std::vector<LedgerRow>> load() const;
    /// Writes all of the rows or, on an error, none. A row is never changed: an equal one (index
    /// and entry) is skipped, from any term. Refused: a different one, and a new one from a leader
    /// below the highest term that wrote.
    [[nodiscard]] Result<Done> append(const std::vector<LedgerRow> &rows);
    /// Returns what other programs have done to the file.
    [[nodiscard]] Result<FileChange> outsideChange();
    /// Returns the rows of a changed file whose checksums still fit.
    [[nodiscard]] std::vector<LedgerRow> salvage();

private:
    /// Where the ledger ends.
    struct End {
        Index lastIndex;
        Term leaderTerm;           ///< the highest that wrote
        std::uint64_t written = 0; ///< the last row's number and seal, by the order of writing
        std::uint64_t seal = 0;
    };

    explicit LedgerFile(std::unique_ptr<Database> database);
    [[nodiscard]] Result<End> readEnd() const;
    /// In the order of writing.
    [[nodiscard]] Result<std::vector<LedgerRow>> readRows(bool skipsChanged) const;
    [[nodiscard]] Result<Done> replace(std::vector<LedgerRow> rows);
    /// Adds rows behind `end`, and ends the transaction.
    [[nodiscard]] Result<Done> commitRows(const std::vector<LedgerRow> &rows, End end);
    [[nodiscard]] Result<Done> appendRow(const LedgerRow &row, End &end);
    /// Whether a row is there already; an error where a different one is.
    [[nodiscard]] Result<bool> has(const LedgerRow &row);
    [[nodiscard]] Result<Done> insert(const LedgerRow &row, End &end);
    [[nodiscard]] Error refused(const LedgerRow &row, const QString &why) const;

    std::unique_ptr<Database> m_database; ///< outlives the statements
    QSqlQuery m_find;
    QSqlQuery m_insert;
    End m_end;
};

} // namespace flotilla
