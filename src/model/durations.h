#pragma once

#include "model/timeline.h"

#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// Returns "4.2 ms", "187 ms" or "1.25 s", in the user's language. isExact: it is not rounded.
[[nodiscard]] std::string durationWords(Duration duration, bool isExact = false);

/// False for a recording. It does not show cut links, so a leader seems to work until its successor
/// has votes, and no time with or without a working leader is known.
[[nodiscard]] bool showsOutages(const ServerTraits &traits);

/// A time in which a cluster waits for a leader, or a client for an answer.
struct Wait {
    NodeId client;           ///< NodeId{} if it is for a leader
    std::uint64_t cause = 0; ///< the moment with which it begins
    Instant from;
    std::optional<std::uint64_t> end; ///< nothing while it lasts
    Duration length;                  ///< up to its end, or so far

    bool operator==(const Wait &) const = default;
};

/// Returns the time without a working leader (model/working_leader.h) that a moment is in, or else
/// the one that its leader has ended.
[[nodiscard]] std::optional<Wait> waitForLeader(const Timeline &timeline, std::uint64_t moment);
/// Returns a leader that still ran, even paused or cut off, when it was lost before or during a
/// wait. Other settings might have prevented that loss altogether.
[[nodiscard]] std::optional<NodeId> uncrashedLostLeaderOf(const Timeline &timeline,
                                                          const Wait &wait);
/// Returns the wait for the last command that a client has sent up to a moment.
[[nodiscard]] std::optional<Wait> waitForAnswer(const Timeline &timeline, std::uint64_t moment,
                                                NodeId client);
/// True if a timeline has a wait that was found in another branch. A wait without an end only has
/// to last as long there.
[[nodiscard]] bool containsWait(const Timeline &timeline, const Wait &wait);

/// What a run's outages have cost within a time range.
struct OutageStatistics {
    Duration timeWithoutLeader; ///< The total time without a working leader.
    /// The longest wait of a client that overlaps the range, from the first sending of its command
    /// up to the answer or to the end of the range. Empty if no client has waited.
    std::optional<Duration> longestClientWait;
    bool isLongestWaitOngoing = false; ///< That wait has not ended within the range.

    bool operator==(const OutageStatistics &) const = default;
};

/// Returns the figures of the time range that begins at `from` and ends at `to`.
[[nodiscard]] OutageStatistics outagesBetween(const Timeline &timeline, Instant from, Instant to);

} // namespace flotilla
