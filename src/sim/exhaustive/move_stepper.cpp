#include "sim/exhaustive/move_stepper.h"

#include <algorithm>

namespace flotilla::search {

std::vector<Move> MoveStepper::possibleMoves() const
{
    std::vector<Move> moves;
    m_space.listMoves(m_states.back(), moves);
    return moves;
}

bool MoveStepper::play(const Move &move)
{
    const std::vector<Move> moves = possibleMoves();
    if (!std::ranges::contains(moves, move))
        return false;
    PackedState next = m_states.back();
    (void)m_space.play(next, move, TableAccess::Write);
    m_states.push_back(next);
    m_playedMoves.push_back(move);
    return true;
}

void MoveStepper::undo()
{
    if (m_playedMoves.empty())
        return;
    m_playedMoves.pop_back();
    m_states.pop_back();
}

bool MoveStepper::wouldChangeState(const Move &move)
{
    PackedState next = m_states.back();
    (void)m_space.play(next, move, TableAccess::Write);
    return next != m_states.back();
}

} // namespace flotilla::search
