#pragma once

#include "own_raft/recorded_cluster.h"

#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace flotilla {

/// A server's variables from a step on.
struct PastState : RecordedRaftState {
    std::size_t step = 0;
    std::size_t positionOfStartState =
        0; ///< the place of the first state since its last start, in its history
};

/// Every state that the servers of a recording have had.
class StateHistory {
public:
    explicit StateHistory(const RaftRecording &recording);

    /// Returns the state after a step; one that is not made if the server has not started by then.
    [[nodiscard]] const PastState &after(std::size_t server, std::size_t step) const;
    [[nodiscard]] const PastState &before(std::size_t server, std::size_t step) const
    {
        return step == 0 ? m_notStartedState : after(server, step - 1);
    }
    /// Returns the states from the server's last start to shortly after a step, oldest first. A
    /// message can leave before the section that has made it is recorded.
    [[nodiscard]] std::span<const PastState> statesSinceStart(std::size_t server,
                                                              std::size_t step) const;
    [[nodiscard]] bool wasLeaderInTerm(std::int64_t server, std::int64_t term) const
    {
        return m_termLeaderPairs.contains({term, server});
    }
    [[nodiscard]] bool hasLeaders() const { return !m_termLeaderPairs.empty(); }
    /// False for a program that has no such role.
    [[nodiscard]] bool hasCandidates() const { return m_hasCandidates; }

private:
    [[nodiscard]] std::size_t stateCountUpTo(std::size_t server, std::size_t step) const;

    std::vector<std::vector<PastState>> m_statesByServer;              ///< by server
    std::set<std::pair<std::int64_t, std::int64_t>> m_termLeaderPairs; ///< term and server
    PastState m_notStartedState;
    bool m_hasCandidates = false;
};

} // namespace flotilla
