#pragma once

#include "model/view.h"

#include <string>
#include <vector>

namespace flotilla {

class Timeline;

/// How far an entry of a server's log has come on its way to the disk.
enum class EntryPlace {
    Disk,
    Cache,  ///< it survives a crash, but no power failure
    Saving, ///< in the save that is in progress
    Memory, ///< it waits for the next save
};

[[nodiscard]] EntryPlace placeOf(const ServerView &server, Index at);
/// True if a save of some server ends in the cache, which Raft does not allow.
[[nodiscard]] bool savesToCache(const ClusterView &view);

/// The entries that a server had when it went down, and that its file lacks. Of a server that is
/// up: the entries that a leader has just overwritten.
struct LostEntries {
    NodeId server;
    Index firstLostIndex;
    Log logBeforeLoss; ///< they reach to its end

    bool operator==(const LostEntries &) const = default;
};

/// Returns the losses of the servers that are down and have a DiskView, and the entries that were
/// overwritten in the last 100 ms.
[[nodiscard]] std::vector<LostEntries> lostEntriesOf(const ClusterView &view,
                                                     const Timeline &timeline);

// These are defined with the event list's words, in words_disk.cpp.

/// Returns "entry 3" or "entries 3 to 5".
[[nodiscard]] std::string diskEntriesWords(Index first, Index last);
/// Names what one place holds and another one lacks: "term 2, its vote and entry 7".
[[nodiscard]] std::string newContentWords(const DiskContent &old, const DiskContent &now);
/// Returns a clause such as "its file is gone".
[[nodiscard]] std::string fileDamageWords(const FileDamage &damage);

} // namespace flotilla
