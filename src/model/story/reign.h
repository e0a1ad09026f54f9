#pragma once

#include "core/types.h"

#include <array>
#include <cstdint>

namespace flotilla {

/// How a leader has stopped working.
enum class LeaderLoss { None, Crash, Pause, StepDown, LostMajority };
[[nodiscard]] constexpr auto namesOf(LeaderLoss)
{
    return std::array{"none", "crash", "pause", "stepDown", "majority"};
}

/// A time range with one working leader (model/working_leader.h), or without any. It lasts until
/// the next one begins.
struct Reign {
    std::uint64_t moment = 0;
    Instant from;
    NodeId leader = {}; ///< NodeId{} if none works
    Term term = {};
    LeaderLoss formerLeaderLoss = LeaderLoss::None; ///< of the leader before

    [[nodiscard]] bool isLed() const { return leader.isServer(); }
};

} // namespace flotilla
