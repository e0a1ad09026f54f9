#pragma once

#include "core/types.h"

#include <array>
#include <cstdint>

namespace flotilla {

/// The reason why a server has stopped being the working leader.
enum class LeaderLoss { None, Crash, Pause, StepDown, LostMajority };
[[nodiscard]] constexpr auto namesOf(LeaderLoss)
{
    return std::array{"none", "crash", "pause", "stepDown", "majority"};
}

/// A time range that has one working leader (see model/working_leader.h), or no working leader. It
/// lasts until the next reign begins.
struct Reign {
    std::uint64_t moment = 0;
    Instant from;
    NodeId leader = {}; ///< The working leader; NodeId{} if there is no working leader.
    Term term = {};
    /// Why the leader of the previous reign stopped working. None if that reign had no leader, or
    /// if no listed reason fits.
    LeaderLoss formerLeaderLoss = LeaderLoss::None;

    [[nodiscard]] bool isLed() const { return leader.isServer(); }
};

} // namespace flotilla
