#pragma once

#include "core/status.h"

#include <cstdint>
#include <map>

namespace flotilla {

/// The Raft status that a member reports ("raft.status" in /debug/vars). `id`, `vote`, `leaderId`
/// and the keys of the maps are etcd member ids.
struct MemberStatus {
    std::uint64_t id = 0;
    std::uint64_t term = 0;
    std::uint64_t vote = 0;
    std::uint64_t commit = 0;
    std::uint64_t applied = 0;
    std::uint64_t leaderId = 0;
    Role role = Role::Follower;
    /// A leader's matchIndex for each member; empty if the member is not a leader.
    std::map<std::uint64_t, std::uint64_t> matchIndex;
    /// A leader's nextIndex for each member; empty if the member is not a leader.
    std::map<std::uint64_t, std::uint64_t> nextIndex;
};

} // namespace flotilla
