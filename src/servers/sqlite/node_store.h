#pragma once

#include <utility>

#include "core/status.h"
#include "model/disk_view.h"
#include "model/names.h"
#include "servers/sqlite/database.h"
#include "servers/sqlite/member_list.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// What one server keeps over a crash: "persistent state on all servers" (Figure 2), in an SQLite
/// file.
///
/// Made, used and destroyed in its server's thread.
class NodeStore {
public:
    /// Opens the server's file; if it is missing or empty, creates it or refuses. Also refused: a file
    /// that is damaged, not ours, from a newer version, of another server or cluster, or that can't be
    /// written.
    [[nodiscard]] static Result<std::unique_ptr<NodeStore>>
    open(const QString &file, const FileOwner &owner, Durability durability,
         IfMissing ifMissing = IfMissing::Create, FileUse use = FileUse::Write);

    /// idOf: the run's servers by name.
    [[nodiscard]] Result<PersistentState>
    load(const std::function<std::optional<NodeId>(std::string_view)> &idOf) const;

    /// Returns what can be read of a damaged file: term, vote, snapshot, and the entries before the first one that
    /// is missing or changed. Returns nothing if term, vote or snapshot cannot be read.
    [[nodiscard]] static std::optional<PersistentState>
    salvage(const QString &file, const FileOwner &owner, Durability durability,
            const std::function<std::optional<NodeId>(std::string_view)> &idOf);

    /// Returns what other programs have done to a file that is closed. The traces of damage() don't count, and
    /// missing rows at the end look like these: they count only with isComplete. Fails for a locked
    /// file, and for one of a newer version.
    [[nodiscard]] static Result<FileChange> changeOf(const QString &file, const FileOwner &owner,
                                                     bool isComplete);
    /// True if a file has tables, views or indexes of another program, or cannot be read.
    [[nodiscard]] static bool hasAdditions(const QString &file);
    /// True if `file` is missing, or is an intact database with term 0, an empty log and no
    /// additions by other programs (see hasAdditions()).
    [[nodiscard]] static bool isBlank(const QString &file);

    /// Returns the file's copy of the run's servers; empty if it has none, as files of earlier versions.
    [[nodiscard]] std::optional<MemberList> members() const;

    [[nodiscard]] Result<Done> begin();
    /// Between begin() and commit(): replaces that copy.
    [[nodiscard]] Result<Done> saveMembers(const MemberList &list);
    /// Between begin() and commit(): the term, the vote ("": none), the log's snapshot if it is another one,
    /// and where logFrom is given, the log from there to its end in place of what was stored from there on.
    [[nodiscard]] Result<Done> save(Term currentTerm, const std::string &votedFor,
                                    std::optional<Index> logFrom, const Log &log);
    /// After this all that was saved since begin() outlives a crash.
    [[nodiscard]] Result<Done> commit();
    /// As if begin() had not been called; after a failure of any of the above.
    void rollback();

    /// For the scenario command `damage`: leaves the file as if entries at its end were lost, or one was changed.
    [[nodiscard]] Result<Done> damage(const FileDamage &damage);

    [[nodiscard]] const FileOwner &owner() const { return m_database->owner(); }
    [[nodiscard]] Database &database() { return *m_database; }

private:
    /// A row of the log, by what the next one's seal hangs on; index 0: the file itself.
    struct Sealed {
        Index index;
        std::uint64_t seal = 0;
    };

    explicit NodeStore(std::unique_ptr<Database> database);
    [[nodiscard]] Result<Done> readWritten();
    [[nodiscard]] Result<PersistentState>
    loadVote(const std::function<std::optional<NodeId>(std::string_view)> &idOf) const;
    [[nodiscard]] Result<Done> loadLog(PersistentState &state, bool allowsDamage = false) const;
    [[nodiscard]] bool hasOwnShape() const;
    [[nodiscard]] Result<Sealed> loadSnapshot(Log &log) const;
    [[nodiscard]] Result<Done> beginNewerVersion();
    /// Returns from where on the log has to be written anew, if it has to.
    [[nodiscard]] Result<std::optional<Index>> saveSnapshot(const Log &log, std::optional<Index> logFrom);
    [[nodiscard]] Result<Done> saveVote(Term currentTerm, const std::string &votedFor);
    [[nodiscard]] Result<Done> cutLog(Index from);
    [[nodiscard]] Result<Done> saveEntry(Index at, const Entry &entry);

    std::unique_ptr<Database> m_database; ///< outlives the statements
    QSqlQuery m_saveVote;
    QSqlQuery m_cut;
    QSqlQuery m_insert;
    std::optional<std::pair<Term, std::string>> m_savedVote; ///< what save() need not write again
    std::uint64_t m_written = 0; ///< the highest number that a row was given
    const Sealed m_file;
    /// What the log's first row hangs on: the file, or the last row that a snapshot replaced.
    struct Beginning {
        bool mayHaveSnapshot = false; ///< there is a table for it
        Sealed before;
        std::optional<std::pair<Index, Index>> saved; ///< lastIncludedIndex (0: none) and firstIndex()
    };
    Beginning m_beginning;
    Beginning m_beginningBefore; ///< the transaction
    Sealed m_last; ///< the log's last row where that is known, else the file
};

} // namespace flotilla
