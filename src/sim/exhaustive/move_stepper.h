#pragma once

#include "sim/exhaustive/state_space.h"

#include <vector>

namespace flotilla::search {

/// One run of a problem, move by move.
class MoveStepper {
public:
    explicit MoveStepper(const Problem &problem)
        : m_space(problem), m_states{m_space.initialState()}
    {
    }

    /// Returns the moves that the problem allows now.
    [[nodiscard]] std::vector<Move> possibleMoves() const;
    /// Returns false, and does nothing, if the move is not possible now.
    bool play(const Move &move);
    /// Takes the last move back, if there is one.
    void undo();
    [[nodiscard]] const std::vector<Move> &playedMoves() const { return m_playedMoves; }
    [[nodiscard]] bool isAtGoal() { return m_space.isGoal(m_states.back()); }
    /// True if a possible move would change a server or the late messages.
    [[nodiscard]] bool wouldChangeState(const Move &move);
    /// Returns the message of a possible Release, without its sender and receiver.
    [[nodiscard]] const Message &lateMessage(const Move &release) const
    {
        return m_space.message(m_states.back().lateMessages[release.lateMessageIndex]);
    }

private:
    StateSpace m_space;
    std::vector<PackedState> m_states;
    std::vector<Move> m_playedMoves;
};

} // namespace flotilla::search
