#pragma once

#include "model/view.h"

#include <string>
#include <vector>

namespace flotilla {

class Timeline;

/// How far a log entry has progressed from a server's memory to its disk.
enum class EntryPlace {
    Disk,
    Cache,  ///< Survives a crash, but not a power failure.
    Saving, ///< Part of the save that is in progress.
    Memory, ///< Waits for the next save.
};

[[nodiscard]] EntryPlace placeOf(const ServerView &server, Index at);
/// True if at least one server saves only to its cache and flushes later, which Raft does not
/// allow.
[[nodiscard]] bool savesToCache(const ClusterView &view);

/// Log entries that a server has lost. For a server that is down, they are the entries that it had
/// when it failed and that its file lacks. For a server that is up, they are the entries that it
/// has just deleted, normally because a leader has overwritten them.
struct LostEntries {
    NodeId server;
    Index firstLostIndex;
    /// The server's log before the loss. The lost entries run from firstLostIndex to its end.
    Log logBeforeLoss;

    bool operator==(const LostEntries &) const = default;
};

/// Looks for lost entries in the history of `view`. For a server that is down, this needs
/// ServerView::disk to be set.
///
/// For a server that is up, only the latest change of its log is examined. That change must lie
/// within the last 100 ms of run time and the last 256 moments. The search may miss a deletion that
/// correct Raft would not make.
[[nodiscard]] std::vector<LostEntries> lostEntriesOf(const ClusterView &view,
                                                     const Timeline &timeline);

// The following functions are defined in words_disk.cpp, with the other texts about disks.

/// Returns "entry 3" or "entries 3 to 5".
[[nodiscard]] std::string diskEntriesWords(Index first, Index last);
/// Lists what is new in `now` compared with `old`, such as "term 2, its vote and entry 7". Entries
/// count as new only beyond the last index of `old`. Returns "its state" if it finds nothing to
/// name.
[[nodiscard]] std::string newContentWords(const DiskContent &old, const DiskContent &now);
/// Describes the damage to a server's file in a clause such as "its file is gone".
[[nodiscard]] std::string fileDamageWords(const FileDamage &damage);

} // namespace flotilla
