#pragma once

#include "core/types.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace flotilla {

/// The settings of a server's virtual disk. The scenario command `disk` changes them.
struct DiskOptions {
    /// The shortest time that a save takes. The `persist` action saves without this delay.
    Duration delayMin;
    Duration delayMax;
    bool blocking = false; ///< If true, messages and Raft's timer wait during a save.
    /// The interval at which the write cache is flushed to the disk. 0 means that there is no
    /// cache, so saves go directly to the disk.
    Duration flush;

    [[nodiscard]] bool isSlow() const { return delayMax > Duration{}; }
    [[nodiscard]] bool hasCache() const { return flush > Duration{}; }
    bool operator==(const DiskOptions &) const = default;
};

/// A summary of a server's persistent state at one stage of writing: in a save that is in progress,
/// in the write cache, or on the disk.
struct DiskContent {
    Term currentTerm;
    std::optional<NodeId> votedFor;
    /// The index up to which the log in this stage matches the log in the server's memory. Entries
    /// that the server has replaced since the save do not count. While the server is down, its
    /// saved log is used for the comparison.
    Index lastIndex;
    Index snapshotIndex; ///< The last index in the snapshot; 0 if there is no snapshot.

    bool operator==(const DiskContent &) const = default;
};

struct SaveInProgress {
    Instant begin;
    Instant end; ///< When the save completes. A paused server completes it after resuming.
    DiskContent content;

    bool operator==(const SaveInProgress &) const = default;
};

/// A group of messages that a server holds back until a save completes. All messages of the group
/// have the same type and receiver.
struct HeldMessages {
    enum class Type { RequestVote, RequestVoteReply, AppendEntriesReply, InstallSnapshotReply };

    NodeId to;
    Type type = Type::RequestVote;
    std::uint32_t count = 0;
    Index matchIndex; ///< The highest index that these messages acknowledge.
    Instant since;    ///< When the oldest of these messages was created.

    bool operator==(const HeldMessages &) const = default;
};
/// Returns the name of the message type, as traces spell it.
[[nodiscard]] const char *typeName(HeldMessages::Type type);

/// What the scenario command `damage` has done to the file of a crashed server.
struct FileDamage {
    bool isWiped = false;
    /// The number of entries cut from the end of the log; 0 if the file is wiped. The displayed log
    /// omits them.
    std::uint32_t lostEntries = 0;
    /// The index of the first unreadable entry, or 0. The displayed log still has that entry.
    Index unreadable;

    [[nodiscard]] bool any() const { return *this != FileDamage{}; }
    bool operator==(const FileDamage &) const = default;
};

/// The state of a server's virtual disk at one point in time.
struct DiskView {
    DiskOptions options;
    /// The state that survives a crash of the server's process. It is the result of the last
    /// completed save, minus what a power failure or damage has destroyed since.
    DiskContent saved;
    DiskContent flushed; ///< The state that has reached the disk. It also survives a power failure.
    std::optional<SaveInProgress> save;
    /// The time of the next flush; Instant::never() if the cache has nothing new.
    Instant nextFlush = Instant::never();
    std::vector<HeldMessages> waiting;
    FileDamage damage;

    /// True while a blocking save keeps the server from handling messages and Raft's timer.
    [[nodiscard]] bool isBlocked() const { return options.blocking && save.has_value(); }
    bool operator==(const DiskView &) const = default;
};

/// A shared pointer to an immutable DiskView. It is null for an undamaged disk with the default
/// options and no pending save or flush. So a run without disk commands needs only one pointer per
/// server.
class DiskRef {
public:
    DiskRef() = default;
    explicit DiskRef(DiskView view) : m_view(std::make_shared<const DiskView>(std::move(view))) {}

    explicit operator bool() const { return m_view != nullptr; }
    const DiskView &operator*() const { return *m_view; }
    const DiskView *operator->() const { return m_view.get(); }
    bool operator==(const DiskRef &other) const
    {
        return m_view == other.m_view || (m_view && other.m_view && *m_view == *other.m_view);
    }

private:
    std::shared_ptr<const DiskView> m_view;
};

} // namespace flotilla
