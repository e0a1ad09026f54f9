#include "servers/sqlite/node_store.h"

#include "core/hash.h"
#include "core/invariant.h"

#include <QFileInfo>

namespace flotilla {
namespace {

constexpr std::uint32_t kApplicationId = 0x466c6f4e; // "FloN"
constexpr int kNodeVersion = 2;
constexpr int kSnapshotVersion = 3; ///< with a table for a snapshot, made with the first one

std::uint64_t sealOfVote(std::uint64_t file, std::uint64_t written, Term currentTerm,
                         const std::string &votedFor)
{
    return hashOf(file, written, currentTerm.value, hashOf(votedFor));
}

FileKind kindFor(const FileOwner &owner)
{
    return {
        QStringLiteral("the file of server %1").arg(owner.server),
        kApplicationId,
        kNodeVersion,
        {
            QStringLiteral("CREATE TABLE state(id INTEGER PRIMARY KEY CHECK(id = 1), "
                           "current_term INTEGER NOT NULL, voted_for TEXT NOT NULL, "
                           "written INTEGER NOT NULL, seal INTEGER NOT NULL)"),
            QStringLiteral("INSERT INTO state VALUES(1, 0, '', 0, %1)")
                .arg(static_cast<qint64>(sealOfVote(sealOf(owner, kNodeVersion), 0, {}, {}))),
            QStringLiteral("CREATE TABLE log(log_index INTEGER PRIMARY KEY, term INTEGER NOT NULL, "
                           "command BLOB, client TEXT NOT NULL, op INTEGER NOT NULL, "
                           "written INTEGER NOT NULL, seal INTEGER NOT NULL)"),
        },
        QStringLiteral("Restore a good copy, or rebuild it from the leader (rebuild %1). Without "
                       "its saved state it could vote twice in one term")
            .arg(owner.server),
        kSnapshotVersion,
        {QStringLiteral("state"), QStringLiteral("log"), QStringLiteral("snapshot"),
         QStringLiteral("servers")},
    };
}

std::uint64_t sealOfEntry(std::uint64_t before, std::uint64_t written, Index at, const Entry &entry)
{
    return hashOf(before, written, at.value, entry.hash());
}

std::uint64_t sealOfSnapshot(std::uint64_t file, const Log &log, std::string_view data,
                             std::uint64_t sealBefore)
{
    const LogSnapshot &snapshot = *log.snapshot();
    const Index before = log.firstIndex().previous();
    return hashOf(file, snapshot.lastIncludedIndex.value, snapshot.lastIncludedTerm.value,
                  hashOf(data), before.value, log.termAt(before).value, log.hashAt(before),
                  sealBefore);
}

} // namespace

Result<std::unique_ptr<NodeStore>> NodeStore::open(const QString &file, const FileOwner &owner,
                                                   Durability durability, IfMissing ifMissing,
                                                   FileUse use)
{
    auto database = Database::open(file, durability, kindFor(owner), owner, ifMissing, use);
    if (!database)
        return database.error();
    std::unique_ptr<NodeStore> store(new NodeStore(std::move(*database)));
    if (auto done = use == FileUse::Renew ? Done{} : store->readWritten(); !done)
        return done.error();
    return store;
}

NodeStore::NodeStore(std::unique_ptr<Database> database)
    : m_database(std::move(database)), m_saveVote(m_database->prepared(QStringLiteral(
                                           "INSERT OR REPLACE INTO state VALUES(1, ?, ?, ?, ?)"))),
      m_cut(m_database->prepared(QStringLiteral("DELETE FROM log WHERE log_index >= ?"))),
      m_insert(m_database->prepared(QStringLiteral("INSERT INTO log VALUES(?, ?, ?, ?, ?, ?, ?)"))),
      m_file{{}, m_database->seal()}, m_beginning{false, m_file, std::nullopt}, m_last(m_file)
{
}

/// The log's rows are written in their order, so its last one has its highest number.
Result<Done> NodeStore::readWritten()
{
    const auto written = m_database->value(
        QStringLiteral("SELECT max(coalesce((SELECT written FROM state), 0), coalesce((SELECT "
                       "written FROM log ORDER BY log_index DESC LIMIT 1), 0))"));
    if (!written)
        return written.error();
    const auto version = m_database->value(QStringLiteral("PRAGMA user_version"));
    if (!version)
        return version.error();
    m_beginning.mayHaveSnapshot = version->toInt() >= kSnapshotVersion;
    m_written = static_cast<std::uint64_t>(written->toLongLong());
    return m_database->checkWritten(m_written);
}

Result<PersistentState>
NodeStore::load(const std::function<std::optional<NodeId>(std::string_view)> &idOf) const
{
    auto state = loadVote(idOf);
    if (state)
        if (auto done = loadLog(*state); !done)
            return done.error();
    return state;
}

std::optional<PersistentState>
NodeStore::salvage(const QString &file, const FileOwner &owner, Durability durability,
                   const std::function<std::optional<NodeId>(std::string_view)> &idOf)
{
    auto database = Database::open(file, durability, kindFor(owner), owner, IfMissing::Refuse);
    if (!database)
        return std::nullopt;
    NodeStore store(std::move(*database));
    (void)store.readWritten(); // rows may be missing
    auto state = store.loadVote(idOf);
    if (Log snapshot; !state || !store.loadSnapshot(snapshot))
        return std::nullopt;
    (void)store.loadLog(*state); // it keeps the entries before a bad one
    if (const Log &log = state->log;
        log.snapshot() && log.lastIndex() < log.snapshot()->lastIncludedIndex)
        state->log.install(log.snapshot());
    return *std::move(state);
}

Result<FileChange> NodeStore::changeOf(const QString &file, const FileOwner &owner, bool isComplete)
{
    if (const QFileInfo info(file); info.size() == 0 && !info.isSymLink())
        return FileChange::Deleted;
    auto database = Database::open(file, Durability::Full, kindFor(owner), owner, IfMissing::Refuse,
                                   FileUse::Read);
    if (!database) {
        const QString isNewer =
            QStringLiteral("SELECT 1 FROM pragma_application_id, pragma_user_version WHERE "
                           "application_id = %1 AND user_version > %2")
                .arg(kApplicationId)
                .arg(kSnapshotVersion);
        if (Database::isObstructed(file) || !Database::peek(file, isNewer).isEmpty())
            return database.error();
        return FileChange::Edited;
    }
    NodeStore store(std::move(*database));
    const bool lacksRows = !store.readWritten() && store.m_written > 0; // 0: it was being renewed
    auto state = store.loadVote([](std::string_view) { return std::optional(NodeId{}); });
    const bool isSound = state && store.loadLog(*state, true) && store.hasOwnShape();
    return isSound && !(isComplete && lacksRows) ? FileChange::None : FileChange::Edited;
}

bool NodeStore::isBlank(const QString &file)
{
    return Database::isBlank(file, kindFor({}),
                             QStringLiteral("SELECT current_term + (SELECT count(*) FROM log) + "
                                            "(written < %1) FROM state"));
}

bool NodeStore::hasAdditions(const QString &file)
{
    return Database::hasAdditions(file, kindFor({}));
}

/// False if a column or a trigger was added, which renewing the file would delete.
bool NodeStore::hasOwnShape() const
{
    const auto isOwn = m_database->value(QStringLiteral(
        "SELECT (SELECT count(*) FROM pragma_table_info('log')) = 7 AND (SELECT count(*) FROM "
        "pragma_table_info('state')) = 5 AND NOT EXISTS (SELECT * FROM sqlite_master WHERE type = "
        "'trigger' AND tbl_name IN ('log', 'state'))"));
    return isOwn && isOwn->toBool();
}

Result<PersistentState>
NodeStore::loadVote(const std::function<std::optional<NodeId>(std::string_view)> &idOf) const
{
    QSqlQuery query = m_database->prepared(
        QStringLiteral("SELECT current_term, voted_for, written, seal FROM state"));
    if (auto done = m_database->run(query); !done)
        return done.error();
    if (!query.next())
        return m_database->damaged(QStringLiteral("currentTerm and votedFor are missing"));
    PersistentState state;
    state.currentTerm = {numberAt(query, 0)};
    const std::string votedFor = bytesAt(query, 1);
    if (numberAt(query, 3)
        != sealOfVote(m_file.seal, numberAt(query, 2), state.currentTerm, votedFor))
        return m_database->damaged(
            QStringLiteral("currentTerm or votedFor was changed after it was saved"));
    if (auto done = m_database->finish(query); !done)
        return done.error();
    if (!votedFor.empty()) {
        state.votedFor = idOf(votedFor);
        if (!state.votedFor)
            return m_database->damaged(
                QStringLiteral("votedFor is %1, which is not a server of this cluster")
                    .arg(QString::fromStdString(votedFor)));
    }
    return state;
}

Result<Done> NodeStore::loadLog(PersistentState &state, bool allowsDamage) const
{
    QSqlQuery query = m_database->prepared(
        QStringLiteral("SELECT log_index, term, command IS NULL, command, client, op, written, "
                       "seal FROM log ORDER BY log_index"));
    if (auto done = m_database->run(query); !done)
        return done;
    const auto before = loadSnapshot(state.log);
    if (!before)
        return before.error();
    Sealed last = *before;
    while (query.next()) {
        const Index at = last.index.next();
        if (query.value(0).toLongLong() != at.value)
            return m_database->damaged(QStringLiteral("log entry %1 is missing").arg(at.value));
        CommandPtr command;
        if (!query.value(2).toBool())
            command = makeCommand(bytesAt(query, 3), bytesAt(query, 4), numberAt(query, 5));
        Entry entry{{numberAt(query, 1)}, std::move(command)};
        last = {at, sealOfEntry(last.seal, numberAt(query, 6), at, entry)};
        if (const std::uint64_t seal = numberAt(query, 7);
            seal != last.seal && !(allowsDamage && seal == ~last.seal))
            return m_database->damaged(
                QStringLiteral("log entry %1 was changed after it was saved").arg(at.value));
        state.log.append(std::move(entry));
    }
    return m_database->finish(query);
}

/// Has the log begin behind what its snapshot replaced. Returns the row before, or the file.
Result<NodeStore::Sealed> NodeStore::loadSnapshot(Log &log) const
{
    if (!m_beginning.mayHaveSnapshot)
        return m_file;
    QSqlQuery query = m_database->prepared(
        QStringLiteral("SELECT last_index, last_term, data, log_index, log_term, log_hash, "
                       "log_seal, seal FROM snapshot"));
    if (auto done = m_database->run(query); !done)
        return done.error();
    if (!query.next())
        return m_file;
    const QByteArray bytes = query.value(2).toByteArray();
    const std::string_view data(bytes.constData(), static_cast<std::size_t>(bytes.size()));
    const SnapshotPtr snapshot = readSnapshot({query.value(0).toUInt()}, {numberAt(query, 1)}, data);
    const Sealed before{{query.value(3).toUInt()}, numberAt(query, 6)};
    log = Log(before.index, {numberAt(query, 4)}, numberAt(query, 5));
    log.compact(snapshot, log.firstIndex());
    if (!snapshot || numberAt(query, 7) != sealOfSnapshot(m_file.seal, log, data, before.seal))
        return m_database->damaged(
            QStringLiteral("the snapshot was changed after it was saved"));
    if (auto done = m_database->finish(query); !done)
        return done.error();
    return before;
}

std::optional<MemberList> NodeStore::members() const
{
    const auto text = m_database->value(QStringLiteral("SELECT list FROM servers"));
    return text ? MemberList::parse(text->toByteArray().toStdString()) : std::nullopt;
}

/// Stores `list` in the table `servers`. Creates that table if it is missing, because files of the
/// same schema version exist both with and without it.
Result<Done> NodeStore::saveMembers(const MemberList &list)
{
    if (auto done = m_database->run(
            QStringLiteral("CREATE TABLE IF NOT EXISTS servers(id INTEGER PRIMARY KEY "
                           "CHECK(id = 1), list TEXT NOT NULL)"));
        !done)
        return done;
    QSqlQuery insert =
        m_database->prepared(QStringLiteral("INSERT OR REPLACE INTO servers VALUES(1, ?)"));
    return m_database->run(insert, {QString::fromStdString(list.text())});
}

Result<Done> NodeStore::begin()
{
    m_beginningBefore = m_beginning;
    return m_database->begin();
}

Result<Done> NodeStore::save(Term currentTerm, const std::string &votedFor,
                             std::optional<Index> logFrom, const Log &log)
{
    FLOTILLA_INVARIANT(!logFrom || logFrom->value >= 1, "the first entry's index is 1 (Figure 2)");
    const std::pair snapshot(log.snapshot() ? log.snapshot()->lastIncludedIndex : Index{},
                             log.firstIndex());
    if (!m_beginning.mayHaveSnapshot && (log.snapshot() || log.members()))
        if (auto done = beginNewerVersion(); !done)
            return done;
    const bool isCompacted = m_beginning.mayHaveSnapshot && m_beginning.saved != snapshot;
    if (isCompacted) {
        const auto from = saveSnapshot(log, logFrom);
        if (!from)
            return from.error();
        logFrom = *from;
        m_beginning.saved = snapshot;
    }
    // The highest number always stands in the file: where the log only loses entries, with the vote.
    const bool onlyCuts = isCompacted || (logFrom && !log.has(*logFrom));
    if (onlyCuts || m_savedVote != std::pair(currentTerm, votedFor))
        if (auto done = saveVote(currentTerm, votedFor); !done)
            return done;
    if (!logFrom)
        return Done{};
    if (auto done = cutLog(*logFrom); !done)
        return done;
    for (Index at = *logFrom; log.has(at); at = at.next())
        if (auto done = saveEntry(at, log.at(at)); !done)
            return done;
    return Done{};
}

Result<Done> NodeStore::saveVote(Term currentTerm, const std::string &votedFor)
{
    ++m_written;
    const std::uint64_t seal = sealOfVote(m_file.seal, m_written, currentTerm, votedFor);
    if (auto done =
            m_database->run(m_saveVote, {sqlNumber(currentTerm.value), textOrBytes(votedFor),
                                         sqlNumber(m_written), sqlNumber(seal)});
        !done)
        return done;
    m_savedVote = std::pair(currentTerm, votedFor);
    return Done{};
}

/// Upgrades the file to the version that has a table for the snapshot.
Result<Done> NodeStore::beginNewerVersion()
{
    m_beginning.mayHaveSnapshot = true;
    if (auto done = m_database->run(
            QStringLiteral("CREATE TABLE snapshot(id INTEGER PRIMARY KEY CHECK(id = 1), "
                           "last_index INTEGER NOT NULL, last_term INTEGER NOT NULL, "
                           "data BLOB NOT NULL, log_index INTEGER NOT NULL, "
                           "log_term INTEGER NOT NULL, log_hash INTEGER NOT NULL, "
                           "log_seal INTEGER NOT NULL, seal INTEGER NOT NULL)"));
        !done)
        return done;
    return m_database->run(QStringLiteral("PRAGMA user_version=%1").arg(kSnapshotVersion));
}

/// Replaces the snapshot and deletes the rows that it stands for. If the entry before the log's first one is
/// not stored, nothing holds the seals of the rows behind it: they are written anew.
Result<std::optional<Index>> NodeStore::saveSnapshot(const Log &log, std::optional<Index> logFrom)
{
    const SnapshotPtr &snapshot = log.snapshot();
    const Index first = log.firstIndex();
    const Index before = first.previous();
    const auto seal = m_database->value(
        QStringLiteral("SELECT coalesce((SELECT seal FROM log WHERE log_index = %1), 0)")
            .arg(before.value));
    if (!seal)
        return seal.error();
    const bool isStored = seal->toLongLong() != 0 && (!logFrom || *logFrom > before);
    m_beginning.before = m_file;
    if (snapshot)
        m_beginning.before = {before, isStored ? static_cast<std::uint64_t>(seal->toLongLong())
                                               : m_file.seal};
    for (const QString &statement :
         {QStringLiteral("DELETE FROM log WHERE log_index < %1").arg(first.value),
          QStringLiteral("DELETE FROM snapshot")})
        if (auto done = m_database->run(statement); !done)
            return done.error();
    if (snapshot) {
        QSqlQuery insert = m_database->prepared(
            QStringLiteral("INSERT INTO snapshot VALUES(1, ?, ?, ?, ?, ?, ?, ?, ?)"));
        const std::uint64_t sealBefore = m_beginning.before.seal;
        const std::string data = snapshot->data.substr(0);
        const auto done = m_database->run(
            insert, {snapshot->lastIncludedIndex.value, sqlNumber(snapshot->lastIncludedTerm.value),
                     bytesOnly(data), before.value, sqlNumber(log.termAt(before).value),
                     sqlNumber(log.hashAt(before)), sqlNumber(sealBefore),
                     sqlNumber(sealOfSnapshot(m_file.seal, log, data, sealBefore))});
        if (!done)
            return done.error();
    }
    if (isStored)
        return logFrom;
    m_last = m_file; // its rows are cut
    return std::optional(first);
}

/// From now on m_last is the row before.
Result<Done> NodeStore::cutLog(Index from)
{
    if (m_last.index.value > 0 && m_last.index.next() == from)
        return Done{}; // nothing stands there
    if (auto done = m_database->run(m_cut, {from.value}); !done)
        return done;
    m_last = m_beginning.before;
    if (from == m_last.index.next())
        return Done{};
    const auto seal = m_database->value(
        QStringLiteral("SELECT seal FROM log WHERE log_index = %1").arg(from.value - 1));
    if (!seal)
        return seal.error();
    m_last = {{from.value - 1}, static_cast<std::uint64_t>(seal->toLongLong())};
    return Done{};
}

Result<Done> NodeStore::saveEntry(Index at, const Entry &entry)
{
    static const std::string none;
    const Command *const command = entry.command.get();
    ++m_written;
    m_last = {at, sealOfEntry(m_last.seal, m_written, at, entry)};
    return m_database->run(m_insert, {at.value, sqlNumber(entry.term.value),
                                      command ? bytesOnly(command->text) : QVariant(),
                                      textOrBytes(command ? command->client : none),
                                      sqlNumber(command ? command->op : 0), sqlNumber(m_written),
                                      sqlNumber(m_last.seal)});
}

Result<Done> NodeStore::commit()
{
    return m_database->commit(m_written);
}

Result<Done> NodeStore::damage(const FileDamage &damage)
{
    auto done = begin();
    if (done)
        done = m_database->run(QStringLiteral("UPDATE log SET seal = ~seal WHERE log_index = %1")
                                   .arg(damage.unreadable.value));
    return done ? m_database->commit(m_written + damage.lostEntries) : done;
}

void NodeStore::rollback()
{
    m_savedVote.reset();
    m_last = m_file;
    m_beginning = m_beginningBefore;
    m_database->rollback();
}

} // namespace flotilla
