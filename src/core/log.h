#pragma once

#include "core/entry.h"
#include "core/snapshot.h"

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// A server's log (Figure 2): entries from firstIndex() on. Of all before, a snapshot tells what they
/// led to (§7); the log still knows the term and the hash of the last one of them.
///
/// Copies share their entries until one of them is changed, so that a save, a checkpoint or a picture of a
/// server costs the same for any length. Every entry keeps a hash of all up to it; two
/// logs are the same up to an index exactly where these hashes are (Log Matching, §5.3).
class Log {
public:
    Log() = default;
    /// A log without entries, whose next one follows on this one.
    Log(Index before, Term term, std::uint64_t hash);

    /// The first entry that is there, or the next one of an empty log.
    [[nodiscard]] Index firstIndex() const { return Index{m_before}.next(); }
    /// How many are there.
    [[nodiscard]] std::size_t count() const { return m_size - m_before; }
    [[nodiscard]] Index lastIndex() const { return {m_size}; }
    [[nodiscard]] Term lastTerm() const { return termAt(lastIndex()); }
    [[nodiscard]] bool has(Index at) const { return at.value > m_before && at.value <= m_size; }

    /// The entry at an index that the log has.
    [[nodiscard]] const Entry &at(Index at) const { return slot(at).entry; }
    /// What takes the place of the entries before the first; it may include some that are there still.
    /// Null: all are there.
    [[nodiscard]] const SnapshotPtr &snapshot() const { return m_snapshot; }
    /// True of an entry before the first whose term isn't known any more.
    [[nodiscard]] bool isForgotten(Index at) const { return at.value < m_before; }
    /// Term 0 for index 0, past the end and of what is forgotten.
    [[nodiscard]] Term termAt(Index at) const
    {
        return has(at) ? slot(at).entry.term : at.value == m_before ? m_beforeTerm : Term{};
    }
    /// The hash of all entries up to an index; 0 where termAt() is.
    [[nodiscard]] std::uint64_t hashAt(Index at) const
    {
        return has(at) ? slot(at).prefixHash : at.value == m_before ? m_beforeHash : 0;
    }
    [[nodiscard]] std::uint64_t hash() const { return m_hash; }

    /// False if the entries up to an index are surely not those of this hash. What a snapshot replaced can't be
    /// told any more.
    [[nodiscard]] bool mayHold(Index last, std::uint64_t hash) const
    {
        return isForgotten(last) || hashAt(last) == hash;
    }

    /// A configuration, and which entry it is of; of the snapshot: the last one that that includes.
    struct Members {
        Index index;
        Configuration configuration;
    };
    /// The latest configuration up to an index; nothing: that which the run began with.
    [[nodiscard]] std::optional<Members> membersAt(Index last) const;
    [[nodiscard]] std::optional<Members> members() const
    {
        return m_members.empty() && !m_snapshot ? std::nullopt : membersAt(lastIndex());
    }

    /// The first index of the run of equal terms that the entry at an index stands in.
    [[nodiscard]] Index firstIndexOfTermAt(Index at) const;
    /// The last index with that term, or 0.
    [[nodiscard]] Index lastIndexOfTerm(Term term) const;
    /// At most count entries from an index on.
    [[nodiscard]] std::vector<Entry> slice(Index from, std::size_t count) const;

    /// The log up to an index that it has, or the one before its first. It shares its entries with this one.
    [[nodiscard]] Log prefix(Index last) const;

    void append(Entry entry);
    /// Forgets all before an entry that it has, or the next one.
    void beginAt(Index first);
    /// The same, with a snapshot in the place of what is forgotten.
    void compact(SnapshotPtr snapshot, Index first);
    /// "If existing log entry has same index and term as snapshot's last included entry, retain log entries
    /// following it"; else "discard the entire log" (Figure 13).
    void install(SnapshotPtr snapshot);
    /// "Delete the existing entry and all that follow it" (§5.3); nothing where there is none.
    void truncateFrom(Index from);
    /// Replaces all from an index on, which is at most one past the end.
    void replaceFrom(Index from, const std::vector<Entry> &entries);

    bool operator==(const Log &other) const
    {
        return m_size == other.m_size && hash() == other.hash();
    }

    /// Entries that are shared together, and the bytes that they take, commands aside.
    static constexpr std::uint32_t kChunk = 128;
    static constexpr std::size_t kChunkBytes = kChunk * (sizeof(Entry) + sizeof(std::uint64_t));

private:
    struct Slot {
        Entry entry;
        std::uint64_t prefixHash = 0;
    };
    using Chunk = std::vector<Slot>;
    using Chunks = std::vector<std::shared_ptr<Chunk>>;

    [[nodiscard]] const Slot &slot(Index at) const
    {
        const std::uint32_t chunk = (at.value - 1) / kChunk;
        const bool isLast = chunk == (m_size - 1) / kChunk;
        return (isLast ? *m_last : *(*m_full)[chunk - m_before / kChunk])[(at.value - 1) % kChunk];
    }
    /// How many a log takes that ends there.
    [[nodiscard]] std::size_t chunksUpTo(std::uint32_t last) const
    {
        return (last + kChunk - 1) / kChunk - m_before / kChunk;
    }
    void makeRoom();
    void keepChunks(std::size_t first, std::size_t end);
    void cutAfter(Index last);

    /// All chunks but the last; may be null if there are none. The first one may begin with forgotten entries.
    std::shared_ptr<Chunks> m_full;
    /// It may hold more than this log has: what was cut off, or what another one goes on with.
    std::shared_ptr<Chunk> m_last;
    std::uint32_t m_size = 0;   ///< entries, the forgotten ones too
    std::uint32_t m_before = 0; ///< of these, how many are forgotten
    Term m_beforeTerm;          ///< of the last one of them
    std::uint64_t m_beforeHash = 0;
    std::uint64_t m_hash = 0; ///< hashAt(lastIndex())
    /// An entry was appended after one of a later term, which takes a broken rule.
    bool m_mayTermsFall = false;
    SnapshotPtr m_snapshot;
    std::vector<Members> m_members; ///< of its entries, in order
};

} // namespace flotilla
