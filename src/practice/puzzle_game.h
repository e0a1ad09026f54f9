#pragma once

#include "model/view.h"
#include "model/violation.h"
#include "practice/puzzle.h"
#include "sim/exhaustive/move_stepper.h"
#include "sim/exhaustive/staging.h"

#include <QString>

#include <atomic>
#include <vector>

namespace flotilla::practice {

/// A move with its words, in the user's language.
struct PuzzleMove {
    search::Move move; ///< its kind and the servers that it names
    QString label;     ///< for a button
    /// Of a possible move, what the player does. Of a played move, what came of it.
    QString sentence;
};

struct PuzzleHint {
    enum class Kind {
        Move,       ///< `move` begins a shortest solution from here
        Solved,     ///< the goal is reached already
        NoSolution, ///< no allowed moves lead from here to the goal
        Unknown,    ///< the search has reached its limit of memory
        Cancelled,
    };
    Kind kind = Kind::Unknown;
    PuzzleMove move = {};
    int movesToGoal = 0; ///< of Move: with `move`. Of Unknown: a solution needs more
};

/// Searches from the position after some moves. Any thread can call it with its own copies of the
/// puzzle and the moves; it returns within milliseconds once isCancelled is set.
[[nodiscard]] PuzzleHint findHint(const Puzzle &puzzle, const std::vector<search::Move> &played,
                                  const std::atomic<bool> &isCancelled);

/// One attempt at a puzzle.
class PuzzleGame {
public:
    explicit PuzzleGame(Puzzle puzzle);

    [[nodiscard]] const Puzzle &puzzle() const { return m_puzzle; }
    /// Returns the moves that can be played now, by server. Empty once the puzzle is solved.
    [[nodiscard]] const std::vector<PuzzleMove> &possibleMoves() const { return m_possibleMoves; }
    /// Returns false, and does nothing, if the move is not possible now.
    bool play(const search::Move &move);
    /// Returns false if no move has been played.
    bool undo();
    void restart();
    /// Counts a hint that the player has seen. Undo and restart keep the count.
    void countHint() { ++m_hintsTaken; }
    [[nodiscard]] int hintsTaken() const { return m_hintsTaken; }

    [[nodiscard]] const std::vector<PuzzleMove> &playedMoves() const { return m_playedMoves; }
    /// Returns the same without words, for findHint().
    [[nodiscard]] const std::vector<search::Move> &moves() const
    {
        return m_moveStepper.playedMoves();
    }
    [[nodiscard]] bool isSolved() const { return m_isSolved; }
    /// Returns the violations of safety properties so far.
    [[nodiscard]] const std::vector<Violation> &violations() const
    {
        return m_stagedRun.violations;
    }

    /// Returns the present position. Messages that a move can deliver wait at their receivers.
    [[nodiscard]] ClusterView view() const { return viewDuringLastMove(1); }
    /// Returns the cluster during the last move. share: from 0, its beginning, to 1, the present.
    [[nodiscard]] ClusterView viewDuringLastMove(double share) const;
    /// Returns the moves so far as a scenario that plays on real servers. If the puzzle is solved,
    /// it ends by expecting the goal.
    [[nodiscard]] QString scenario() const;
    /// Returns the same as a lesson, with a page for each move.
    [[nodiscard]] QString lesson() const;

private:
    void updateMovesAndSolvedState();

    Puzzle m_puzzle;
    search::MoveStepper m_moveStepper;
    search::StagedRun m_stagedRun;
    std::vector<PuzzleMove> m_possibleMoves;
    std::vector<PuzzleMove> m_playedMoves;
    bool m_isSolved = false;
    int m_hintsTaken = 0;
};

} // namespace flotilla::practice
