#include "servers/sqlite/ledger_file.h"

#include "core/hash.h"

#include <QFileInfo>

#include <algorithm>
#include <map>

namespace flotilla {
namespace {

constexpr int kLedgerVersion = 2;

FileKind kind()
{
    return {
        QStringLiteral("the ledger"),
        0x466c6f4c, // "FloL"
        kLedgerVersion,
        // No type for command: it is text, or bytes where they are no text.
        {QStringLiteral("CREATE TABLE commits(log_index INTEGER PRIMARY KEY, term INTEGER NOT "
                        "NULL, command NOT NULL, client TEXT NOT NULL, leader TEXT NOT NULL, "
                        "committed_at INTEGER NOT NULL, op INTEGER NOT NULL, "
                        "leader_term INTEGER NOT NULL, written INTEGER NOT NULL, "
                        "seal INTEGER NOT NULL)")},
        QStringLiteral("Move it to another folder, so that Flotilla writes a new one"),
        kLedgerVersion,
        {QStringLiteral("commits")},
    };
}

std::uint64_t sealOfRow(std::uint64_t before, std::uint64_t written, const LedgerRow &row)
{
    return hashOf(before, written, row.index.value, row.entry.hash(), hashOf(row.leader),
                  row.leaderTerm.value, row.committedAt.micros);
}

QString describe(const Entry &entry)
{
    const QByteArray text(entry.value().data(), static_cast<qsizetype>(entry.value().size()));
    QString words = QStringLiteral("\"%1\" of term %2")
                        .arg(QString::fromUtf8(text.first(std::min<qsizetype>(text.size(), 80))))
                        .arg(entry.term.value);
    if (entry.fromClient())
        words += QStringLiteral(" (client %1, command %2)")
                     .arg(QString::fromStdString(entry.command->client))
                     .arg(entry.command->op);
    return words;
}

} // namespace

Result<std::unique_ptr<LedgerFile>> LedgerFile::open(const QString &file, Durability durability,
                                                     const QString &cluster, IfMissing ifMissing,
                                                     FileUse use)
{
    auto database = Database::open(file, durability, kind(), {cluster, {}}, ifMissing, use);
    if (!database)
        return database.error();
    std::unique_ptr<LedgerFile> ledger(new LedgerFile(std::move(*database)));
    const auto end = ledger->readEnd();
    if (!end)
        return end.error();
    ledger->m_end = *end;
    if (auto done = ledger->m_database->checkWritten(end->written); !done && use != FileUse::Renew)
        return done.error();
    return ledger;
}

Result<std::vector<LedgerRow>> LedgerFile::read(const QString &file, const QString &cluster)
{
    const auto ledger = open(file, Durability::Full, cluster, IfMissing::Refuse, FileUse::Read);
    return ledger ? (*ledger)->load() : ledger.error();
}

std::vector<LedgerRow> LedgerFile::soundRows(const QString &file, const QString &cluster)
{
    auto database = Database::open(file, Durability::Full, kind(), {cluster, {}}, IfMissing::Refuse,
                                   FileUse::Read);
    if (!database)
        return {};
    std::vector<LedgerRow> rows = LedgerFile(*std::move(database)).salvage();
    std::ranges::sort(rows, {}, &LedgerRow::index);
    return rows;
}

Result<FileChange> LedgerFile::changeOf(const QString &file, const QString &cluster)
{
    if (const QFileInfo info(file); info.size() == 0 && !info.isSymLink())
        return FileChange::Deleted;
    if (Database::isObstructed(file)) // opening waits for a lock, and says what is wrong
        if (const auto opened = open(file, Durability::Full, {}, IfMissing::Refuse);
            !opened && Database::isObstructed(file))
            return opened.error();
    if (read(file, cluster))
        return FileChange::None;
    const QVariantList header = Database::peek(
        file, QStringLiteral("SELECT * FROM pragma_application_id, pragma_user_version"), 2);
    const bool isLedger = header.value(0).toUInt() == kind().applicationId
                          && header.value(1).toInt() <= kLedgerVersion;
    return isLedger ? FileChange::Edited : FileChange::Replaced;
}

bool LedgerFile::hasAdditions(const QString &file)
{
    return Database::hasAdditions(file, kind());
}

bool LedgerFile::isBlank(const QString &file)
{
    return Database::isBlank(file, kind(), QStringLiteral("SELECT count(*) + %1 FROM commits"));
}

bool LedgerFile::hasUniqueIndex(const QString &file)
{
    const QString find = QStringLiteral("SELECT 1 FROM pragma_index_list('commits') WHERE [unique]");
    return !Database::peek(file, find).isEmpty();
}

Result<std::unique_ptr<LedgerFile>> LedgerFile::rewrite(const QString &file, Durability durability,
                                                        const QString &cluster,
                                                        std::vector<LedgerRow> rows)
{
    auto ledger = open(file, durability, cluster, IfMissing::Create,
                       read(file, cluster) ? FileUse::Write : FileUse::Renew);
    if (ledger)
        if (auto done = (*ledger)->replace(std::move(rows)); !done)
            return done.error(); // closing the file ends its transaction
    return ledger;
}

LedgerFile::LedgerFile(std::unique_ptr<Database> database)
    : m_database(std::move(database)),
      m_find(m_database->prepared(
          QStringLiteral("SELECT term, command, client, op FROM commits WHERE log_index = ?"))),
      m_insert(m_database->prepared(
          QStringLiteral("INSERT INTO commits VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")))
{
}

Result<LedgerFile::End> LedgerFile::readEnd() const
{
    const auto index =
        m_database->value(QStringLiteral("SELECT coalesce(max(log_index), 0) FROM commits"));
    if (!index)
        return index.error();
    const auto term =
        m_database->value(QStringLiteral("SELECT coalesce(max(leader_term), 0) FROM commits"));
    if (!term)
        return term.error();
    End end{{index->toUInt()}, {static_cast<std::uint64_t>(term->toLongLong())}};
    end.seal = m_database->seal();
    QSqlQuery last = m_database->prepared(
        QStringLiteral("SELECT written, seal FROM commits ORDER BY written DESC LIMIT 1"));
    if (auto done = m_database->run(last); !done)
        return done.error();
    if (last.next()) {
        end.written = numberAt(last, 0);
        end.seal = numberAt(last, 1);
    }
    if (auto done = m_database->finish(last); !done)
        return done.error();
    return end;
}

Result<std::vector<LedgerRow>> LedgerFile::load() const
{
    const auto hasShape = m_database->value(QStringLiteral(
        "SELECT (SELECT count(*) FROM pragma_table_info('commits')) = 10 AND NOT EXISTS (SELECT * "
        "FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'commits')"));
    if (!hasShape)
        return hasShape.error();
    if (!hasShape->toBool())
        return m_database->damaged(QStringLiteral("its table commits was changed"));
    auto rows = readRows(false);
    if (rows)
        std::ranges::sort(*rows, {}, &LedgerRow::index);
    return rows;
}

std::vector<LedgerRow> LedgerFile::salvage()
{
    auto rows = readRows(true);
    return rows && m_database->hasOwner() ? *std::move(rows) : std::vector<LedgerRow>();
}

Result<FileChange> LedgerFile::outsideChange()
{
    return m_database->outsideChange([this] {
        const auto end = readEnd();
        return end && end->seal == m_end.seal && load();
    });
}

Result<std::vector<LedgerRow>> LedgerFile::readRows(bool skipsChanged) const
{
    QSqlQuery query = m_database->prepared(
        QStringLiteral("SELECT log_index, term, command, client, leader, committed_at, op, "
                       "leader_term, written, seal FROM commits ORDER BY written"));
    if (auto done = m_database->run(query); !done)
        return done.error();
    std::vector<LedgerRow> rows;
    std::uint64_t seal = m_database->seal();
    while (query.next()) {
        LedgerRow row;
        row.index = {query.value(0).toUInt()};
        row.entry.term = {numberAt(query, 1)};
        row.entry.command = makeCommand(bytesAt(query, 2), bytesAt(query, 3), numberAt(query, 6));
        row.leader = bytesAt(query, 4);
        row.committedAt = {query.value(5).toLongLong()};
        row.leaderTerm = {numberAt(query, 7)};
        const std::uint64_t before = std::exchange(seal, numberAt(query, 9));
        if (seal == sealOfRow(before, numberAt(query, 8), row))
            rows.push_back(std::move(row));
        else if (!skipsChanged)
            return m_database->damaged(
                QStringLiteral("row %1 or an earlier row was changed after it was saved")
                    .arg(row.index.value));
    }
    if (auto done = m_database->finish(query); !done)
        return done.error();
    return rows;
}

Result<Done> LedgerFile::append(const std::vector<LedgerRow> &rows)
{
    if (rows.empty())
        return Done{};
    if (auto done = m_database->begin(); !done)
        return done;
    return commitRows(rows, m_end);
}

Result<Done> LedgerFile::replace(std::vector<LedgerRow> rows)
{
    if (auto done = m_database->begin(); !done)
        return done;
    const auto held = readRows(false);
    if (!held)
        return held.error();
    std::map<Index, LedgerRow *> wanted;
    for (LedgerRow &row : rows)
        wanted[row.index] = &row;
    std::size_t shared = held->size();
    for (std::size_t i = 0; i < held->size(); ++i) {
        const LedgerRow &old = (*held)[i];
        LedgerRow *row = wanted[old.index];
        // A record does not say who has committed the rows of an earlier run, and when.
        if (row && row->leader.empty() && row->entry == old.entry
            && row->leaderTerm == old.leaderTerm)
            *row = old;
        if (!row || sealOfRow(0, 0, *row) != sealOfRow(0, 0, old))
            shared = std::min(shared, i);
    }
    if (auto done = shared < held->size() ? m_database->lowerMark(shared) : Done{}; !done)
        return done;
    if (auto done =
            m_database->run(QStringLiteral("DELETE FROM commits WHERE written > %1").arg(shared));
        !done)
        return done;
    auto end = readEnd();
    if (!end)
        return end.error();
    for (std::size_t i = 0; i < shared; ++i)
        wanted.erase((*held)[i].index);
    std::erase_if(rows, [&](const LedgerRow &row) { return !wanted.contains(row.index); });
    std::ranges::stable_sort(rows, {}, &LedgerRow::leaderTerm);
    const Term highest = std::exchange(end->leaderTerm, {}); // the rows may fill a gap
    auto done = commitRows(rows, *end);
    m_end.leaderTerm = std::max(m_end.leaderTerm, highest);
    return done;
}

Result<Done> LedgerFile::commitRows(const std::vector<LedgerRow> &rows, End end)
{
    Result<Done> done = Done{};
    for (auto row = rows.begin(); done && row != rows.end(); ++row)
        done = appendRow(*row, end);
    if (done)
        done = m_database->commit(end.written);
    if (done)
        m_end = end;
    else
        m_database->rollback();
    m_database->noteOwnWrite();
    return done;
}

Result<Done> LedgerFile::appendRow(const LedgerRow &row, End &end)
{
    if (row.index <= end.lastIndex) {
        const auto known = has(row);
        if (!known)
            return known.error();
        if (*known)
            return Done{};
    }
    if (row.leaderTerm < end.leaderTerm)
        return refused(
            row, QStringLiteral("a leader of term %1 has written since").arg(end.leaderTerm.value));
    end.lastIndex = std::max(end.lastIndex, row.index);
    end.leaderTerm = row.leaderTerm;
    return insert(row, end);
}

Result<bool> LedgerFile::has(const LedgerRow &row)
{
    if (auto done = m_database->run(m_find, {row.index.value}); !done)
        return done.error();
    if (!m_find.next())
        return false;
    const Entry known{{numberAt(m_find, 0)},
                      makeCommand(bytesAt(m_find, 1), bytesAt(m_find, 2), numberAt(m_find, 3))};
    m_find.finish();
    if (known == row.entry)
        return true;
    return refused(row, QStringLiteral("the ledger holds %1 there").arg(describe(known)));
}

Result<Done> LedgerFile::insert(const LedgerRow &row, End &end)
{
    ++end.written;
    end.seal = sealOfRow(end.seal, end.written, row);
    static const std::string none;
    const Command *const command = row.entry.command.get();
    return m_database->run(
        m_insert, {row.index.value, sqlNumber(row.entry.term.value),
                   textOrBytes(command ? command->text : none),
                   textOrBytes(command ? command->client : none), textOrBytes(row.leader),
                   qint64{row.committedAt.micros}, sqlNumber(command ? command->op : 0),
                   sqlNumber(row.leaderTerm.value), sqlNumber(end.written), sqlNumber(end.seal)});
}

Error LedgerFile::refused(const LedgerRow &row, const QString &why) const
{
    return Error{QStringLiteral("%1 refuses row %2, %3, from %4 in term %5: %6. A committed entry "
                                "never changes (§5.4), so look at the trace before this instant")
                     .arg(m_database->file(), QString::number(row.index.value), describe(row.entry),
                          QString::fromStdString(row.leader), QString::number(row.leaderTerm.value),
                          why)
                     .toStdString(),
                 Fault::Refused};
}

} // namespace flotilla
