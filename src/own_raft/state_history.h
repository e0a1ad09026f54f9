#pragma once

#include "own_raft/recording/recorded_cluster.h"

#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace flotilla {

/// A server's state from step `step` until its next change.
struct PastState : RecordedRaftState {
    std::size_t step = 0;
    /// The index, in StateHistory's list for this server, of the state at the server's latest
    /// start. Two states with different values have a restart between them.
    std::size_t positionOfStartState = 0;
};

/// Keeps each server's term, vote, role, commitIndex, snapshot index and log for every step of a
/// recording.
class StateHistory {
public:
    explicit StateHistory(const RaftRecording &recording);

    /// Returns the state of `server` after `step`. If the server has not started by then, the
    /// state's `hasStarted` is false.
    [[nodiscard]] const PastState &after(std::size_t server, std::size_t step) const;
    [[nodiscard]] const PastState &before(std::size_t server, std::size_t step) const
    {
        return step == 0 ? m_notStartedState : after(server, step - 1);
    }
    /// Returns the states of `server` from its last start up to `step`, oldest first; empty if the
    /// server has not started by then. Up to two later states follow, because a message can leave
    /// before the locked section that built it is recorded. The list never spans a restart.
    [[nodiscard]] std::span<const PastState> statesSinceStart(std::size_t server,
                                                              std::size_t step) const;
    [[nodiscard]] bool wasLeaderInTerm(std::int64_t server, std::int64_t term) const
    {
        return m_termLeaderPairs.contains({term, server});
    }
    [[nodiscard]] bool hasLeaders() const { return !m_termLeaderPairs.empty(); }
    /// True if any server is ever recorded as a candidate. Some programs have no candidate role.
    [[nodiscard]] bool hasCandidates() const { return m_hasCandidates; }

private:
    [[nodiscard]] std::size_t stateCountUpTo(std::size_t server, std::size_t step) const;

    std::vector<std::vector<PastState>> m_statesByServer; ///< One list of states per server.
    /// The (term, server) pair of every leader.
    std::set<std::pair<std::int64_t, std::int64_t>> m_termLeaderPairs;
    PastState m_notStartedState;
    bool m_hasCandidates = false;
};

} // namespace flotilla
