#pragma once

#include "core/log.h"
#include "core/types.h"

#include <array>
#include <bitset>
#include <optional>

namespace flotilla {

/// PreCandidate: one that asks before it stands (dissertation, 9.6).
enum class Role { Follower, Candidate, Leader, PreCandidate };

/// "Follower", "Candidate", "Leader", "PreCandidate".
[[nodiscard]] const char *roleName(Role role);
/// True of a server that gathers votes, or promises of them.
[[nodiscard]] constexpr bool seeksVotes(Role role)
{
    return role == Role::Candidate || role == Role::PreCandidate;
}

/// A server's state in the paper's words (Figure 2), as it is shown and traced; the log aside.
struct Status {
    Term currentTerm;
    Role role = Role::Follower;
    std::optional<NodeId> votedFor;
    Index commitIndex;
    Index lastApplied;
    Index lastLogIndex;
    Term lastLogTerm;
    Index firstLogIndex{1}; ///< the log's first entry, behind what a snapshot replaced (§7)
    Index snapshotIndex;    ///< lastIncludedIndex of its latest snapshot; 0: it has none
    /// Of candidates and pre-candidates only.
    NodeSet votesGranted;
    /// Of leaders only, by server: all other members.
    NodeSet peers;
    std::array<Index, kMaxServers> nextIndex{};
    std::array<Index, kMaxServers> matchIndex{};

    /// Says of a log what is said of one here.
    void mirror(const Log &log)
    {
        lastLogIndex = log.lastIndex();
        lastLogTerm = log.lastTerm();
        firstLogIndex = log.firstIndex();
        snapshotIndex = log.snapshot() ? log.snapshot()->lastIncludedIndex : Index{};
    }
    bool operator==(const Status &) const = default;
};

/// "Persistent state on all servers: updated on stable storage before responding to RPCs"
/// (Figure 2).
struct PersistentState {
    Term currentTerm;
    std::optional<NodeId> votedFor;
    Log log;

    bool operator==(const PersistentState &) const = default;
};

/// What a server begins with besides term, vote and log (the scenario command `preset`).
struct Preset {
    Index commitIndex;
    bool leader = false;
    bool restarts = false; ///< it may have heard from a leader before it went down
    Instant noVoteBefore = {}; ///< Raft::noVoteBefore() when it went down
    std::bitset<kMaxClients> keepsRounds = {}; ///< the clients of Raft::keepRoundsOf()
};

} // namespace flotilla
