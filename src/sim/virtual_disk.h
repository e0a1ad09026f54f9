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

/// Returns the last index up to which two logs agree, but not more than `most`. Entries in a snapshot agree.
[[nodiscard]] Index sharedUpTo(const Log &one, const Log &other, Index limit);

/// A server's disk and its cache in virtual time, as a value. It outlives a crash of the server.
///
/// A state moves through three places: the save in progress, saved(), flushed(). The server's real file
/// holds saved(), since a program that reads a file sees the cache too.
class VirtualDisk {
public:
    using State = std::shared_ptr<const PersistentState>;

    /// The duration of each save is drawn from the seed, the server and the time.
    VirtualDisk(std::uint64_t seed, NodeId server, PersistentState state);

    [[nodiscard]] const DiskOptions &options() const { return m_options; }
    /// A save in progress keeps its end. Another interval begins now; an interval of 0 is due at once.
    void setOptions(const DiskOptions &options, Instant now);

    [[nodiscard]] const State &saved() const { return m_cachedCopy.state; }
    [[nodiscard]] const State &flushed() const { return m_flushedCopy.state; }
    [[nodiscard]] bool isSaving() const { return m_pendingSave.has_value(); }
    [[nodiscard]] bool isBlocked() const { return m_options.blocking && isSaving(); }
    /// False if it does nothing but save at once. A server then goes on without it.
    [[nodiscard]] bool isNeeded() const;

    /// Each returns never if there is none.
    [[nodiscard]] Instant saveEndTime() const
    {
        return m_pendingSave ? m_pendingSave->end : Instant::never();
    }
    [[nodiscard]] Instant nextFlush() const { return m_nextFlushTime; }
    /// Returns the time of the server's next event: the disk's, or its Raft timer's unless it is blocked.
    [[nodiscard]] Instant nextEvent(Instant raftTimer) const;

    /// logFrom: the lowest index in which the state differs from saved().
    void beginSave(PersistentState state, std::optional<Index> logFrom, Instant now);
    /// Returns that logFrom.
    std::optional<Index> endSave(Instant now);
    /// Takes the place of a save in progress.
    void saveImmediately(PersistentState state, Instant now);
    void flush();

    /// Takes note of the server's log and of its waiting messages, after they may have changed. covered: as of
    /// Raft::coveredBySave().
    void trackLogAndWaitingMessages(const Log &log, const std::vector<MessagePtr> &waiting,
                                    std::optional<std::uint32_t> coveredBySave, Instant now);

    /// Loses the save in progress and the waiting messages.
    void crash();
    /// Loses what is not flushed. The server has crashed.
    void loseCache();
    /// Gives a crashed server another file, with an empty cache.
    void replace(PersistentState state, const FileDamage &damage = {});
    [[nodiscard]] const FileDamage &damage() const { return m_damage; }
    /// Returns the state before the file was damaged; otherwise saved().
    [[nodiscard]] const State &undamaged() const
    {
        return m_stateBeforeDamage ? m_stateBeforeDamage : saved();
    }

    /// Returns an empty one unless it isNeeded().
    [[nodiscard]] DiskRef view() const;
    [[nodiscard]] std::uint64_t hash() const;

private:
    /// A state in one place.
    struct StateCopy {
        explicit StateCopy(PersistentState from);
        /// Lowers `shared` to where it agrees with this log.
        void limitMatchTo(const Log &log);
        [[nodiscard]] DiskContent content() const;

        State state;
        Index matchesLogUpTo; ///< up to here it has the server's entries
    };
    struct PendingSave {
        StateCopy copy;
        std::optional<Index> logFrom;
        Instant begin;
        Instant end;
    };
    /// Waiting messages that are sent together. They are only counted, since a disk is copied with each event.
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
    std::vector<MessageBatch> m_batchesWaitingForSave; ///< the oldest first
    FileDamage m_damage;
    State m_stateBeforeDamage;
};
using VirtualDiskPtr = std::shared_ptr<const VirtualDisk>;

} // namespace flotilla
