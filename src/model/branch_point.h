#pragma once

#include "model/run_place.h"
#include "model/timeline.h"

#include <cstdint>
#include <optional>

namespace flotilla {

/// Where a run may go another way: right after a moment of its timeline, at an instant from that
/// moment's on and before the next one's.
struct BranchPoint {
    std::uint64_t moment = 0;
    Instant at;

    bool operator==(const BranchPoint &) const = default;
};

/// That point by what had been done and had happened by then. A message that was lost right before it
/// is under way still: losing it goes with the turn that follows. actions: done in the whole run.
/// A time outside the moment's span is moved into it, since the run has never been at such a point.
[[nodiscard]] RunPlace placeOf(const Timeline &timeline, std::size_t actions,
                               const BranchPoint &point);

/// Returns the point right before one of the last actions; 1 is the very last. Empty if the timeline
/// does not reach back that far.
[[nodiscard]] std::optional<BranchPoint> pointBefore(const Timeline &timeline, std::size_t fromEnd);

/// Returns the point at which a run was at a place, as the inverse of placeOf().
[[nodiscard]] BranchPoint pointOf(const Timeline &timeline, std::size_t actions,
                                  const RunPlace &place);

} // namespace flotilla
