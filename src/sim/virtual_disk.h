#pragma once

#include "core/message.h"
#include "core/status.h"
#include "model/disk_view.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace flotilla {

/// Returns the last index up to which two logs agree, but at most `limit`. An entry counts as
/// agreeing if either log has compacted it and no longer knows its term.
[[nodiscard]] Index sharedUpTo(const Log &one, const Log &other, Index limit);

/// Simulates a server's disk and its write cache in virtual time. It is a copyable value, and
/// outlives a crash of the server.
///
/// A persistent state passes through three stages: the save in progress, the cache (saved()), and
/// the disk itself (flushed()). If the server has an undamaged real file, that file holds saved(),
/// because a program that reads a file also sees the data in the cache.
class VirtualDisk {
public:
    using State = std::shared_ptr<const PersistentState>;

    /// Creates a disk that holds `state`. The duration of each save is derived from a hash of
    /// `seed`, `server` and the time at which the save begins.
    VirtualDisk(std::uint64_t seed, NodeId server, PersistentState state);

    [[nodiscard]] const DiskOptions &options() const { return m_options; }
    /// Changes the options. A save in progress keeps its end time. A changed flush interval counts
    /// from `now`; if it becomes 0, a pending flush is due immediately.
    void setOptions(const DiskOptions &options, Instant now);

    [[nodiscard]] const State &saved() const { return m_cachedCopy.state; }
    [[nodiscard]] const State &flushed() const { return m_flushedCopy.state; }
    [[nodiscard]] bool isSaving() const { return m_pendingSave.has_value(); }
    [[nodiscard]] bool isBlocked() const { return m_options.blocking && isSaving(); }
    /// False if the disk has default options, no pending save or flush, and no damage. The server
    /// can then run without a VirtualDisk.
    [[nodiscard]] bool isNeeded() const;

    /// Returns when the save in progress ends, or Instant::never() if the disk is not saving.
    [[nodiscard]] Instant saveEndTime() const
    {
        return m_pendingSave ? m_pendingSave->end : Instant::never();
    }
    /// Returns when the cache is flushed next, or Instant::never() if it holds nothing new.
    [[nodiscard]] Instant nextFlush() const { return m_nextFlushTime; }
    /// Returns the earliest of saveEndTime(), nextFlush() and `raftTimer`. Ignores `raftTimer`
    /// while the server is blocked by a save.
    [[nodiscard]] Instant nextEvent(Instant raftTimer) const;

    /// Starts to save `state`. `logFrom` is the lowest log index that has changed since the last
    /// save; it is empty if no entry has changed.
    void beginSave(PersistentState state, std::optional<Index> logFrom, Instant now);
    /// Completes the save in progress, and returns the `logFrom` that beginSave() was given.
    std::optional<Index> endSave(Instant now);
    /// Saves `state` without delay, and discards any save in progress.
    void saveImmediately(PersistentState state, Instant now);
    void flush();

    /// Updates the disk's record of the server's log and of the messages that wait for a save. Call
    /// it after either may have changed. The first `coveredBySave` messages in `waiting` need only
    /// the save in progress, and the others need the next save. If `coveredBySave` is empty, all
    /// wait for the same save.
    void trackLogAndWaitingMessages(const Log &log, const std::vector<MessagePtr> &waiting,
                                    std::optional<std::uint32_t> coveredBySave, Instant now);

    /// Simulates a crash: discards the save in progress and the messages that wait for a save.
    void crash();
    /// Simulates a power failure of a crashed server: discards everything that is not flushed.
    void loseCache();
    /// Replaces the content of a crashed server's file with `state`, and records `damage` as the
    /// file's damage. The new state counts as flushed.
    void replace(PersistentState state, const FileDamage &damage = {});
    [[nodiscard]] const FileDamage &damage() const { return m_damage; }
    /// Returns the state from before the file was damaged, or saved() if the file is undamaged.
    [[nodiscard]] const State &undamaged() const
    {
        return m_stateBeforeDamage ? m_stateBeforeDamage : saved();
    }

    /// Returns a description of the disk for events and views; empty unless isNeeded().
    [[nodiscard]] DiskRef view() const;
    [[nodiscard]] std::uint64_t hash() const;

private:
    /// The persistent state at one stage: being saved, in the cache, or flushed.
    struct StateCopy {
        explicit StateCopy(PersistentState from);
        /// Lowers `matchesLogUpTo` to the last index at which this copy agrees with `log`.
        void limitMatchTo(const Log &log);
        [[nodiscard]] DiskContent content() const;

        State state;
        /// The index up to which this copy is known to agree with the server's log, or with the
        /// saved log if the server is down.
        Index matchesLogUpTo;
    };
    struct PendingSave {
        StateCopy copy;
        std::optional<Index> logFrom;
        Instant begin;
        Instant end;
    };
    /// Messages that wait for the same save. The batch stores its first message and a summary
    /// instead of all messages. This keeps it cheap to copy the disk, which happens in each turn.
    struct MessageBatch {
        MessagePtr first;
        std::size_t count = 0;
        std::vector<HeldMessages> groups = {};
    };

    void writeToCache(StateCopy copy, Instant now);
    [[nodiscard]] Instant nextFlushAfter(Instant now) const;

    std::uint64_t m_seed;
    DiskOptions m_options;
    std::optional<PendingSave> m_pendingSave;
    StateCopy m_cachedCopy;
    StateCopy m_flushedCopy;
    Instant m_flushIntervalOrigin;
    Instant m_nextFlushTime = Instant::never();
    std::vector<MessageBatch> m_batchesWaitingForSave; ///< Oldest first.
    FileDamage m_damage;
    State m_stateBeforeDamage;
};
using VirtualDiskPtr = std::shared_ptr<const VirtualDisk>;

} // namespace flotilla
