#pragma once

#include "sim/exhaustive/state_space.h"

#include <vector>

namespace flotilla::search {

/// Plays one run of a Problem move by move, with undo.
class MoveStepper {
public:
    explicit MoveStepper(const Problem &problem)
        : m_space(problem), m_states{m_space.initialState()}
    {
    }

    /// Returns the moves that the problem allows now.
    [[nodiscard]] std::vector<Move> possibleMoves() const;
    /// Plays `move`. Returns false, and changes nothing, if the move is not possible now.
    bool play(const Move &move);
    /// Undoes the last move, if any move was played.
    void undo();
    [[nodiscard]] const std::vector<Move> &playedMoves() const { return m_playedMoves; }
    [[nodiscard]] bool isAtGoal() { return m_space.isGoal(m_states.back()); }
    /// True if `move` would change the state of the cluster, which includes the held-back messages.
    /// The move must be one of possibleMoves().
    [[nodiscard]] bool wouldChangeState(const Move &move);
    /// Returns the held-back message that `release`, a possible Release move, would deliver. The
    /// message's sender and receiver are not meaningful; read them from the move.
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
