#pragma once

#include "core/status.h"

#include <cstdint>
#include <map>

namespace flotilla {

/// What a member says of itself when it is asked (raft.status in /debug/vars). Members are named by their ids.
struct MemberStatus {
    std::uint64_t id = 0;
    std::uint64_t term = 0;
    std::uint64_t vote = 0;
    std::uint64_t commit = 0;
    std::uint64_t applied = 0;
    std::uint64_t leaderId = 0;
    Role role = Role::Follower;
    std::map<std::uint64_t, std::uint64_t>
        matchIndex; ///< of a leader: the last entry that each member has
    std::map<std::uint64_t, std::uint64_t> nextIndex; ///< of a leader: nextIndex of each member
};

} // namespace flotilla
