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

/// A puzzle move with its texts in the user's language.
struct PuzzleMove {
    search::Move move; ///< The kind of move, and the servers involved.
    QString label;     ///< A short text for a button.
    /// For a possible move, describes the action. For a played move, describes the outcome.
    QString sentence;
};

struct PuzzleHint {
    enum class Kind {
        Move,       ///< `move` starts a shortest solution from this position.
        Solved,     ///< The goal is already reached.
        NoSolution, ///< No sequence of allowed moves reaches the goal.
        Unknown,    ///< The search hit a limit, such as the one on memory.
        Cancelled,
    };
    Kind kind = Kind::Unknown;
    PuzzleMove move = {};
    /// For Kind::Move, the length of the remaining solution, including `move`. For Kind::Unknown,
    /// the depth searched; any solution is longer than that.
    int movesToGoal = 0;
};

/// Searches for a shortest solution from the position after the moves `played`. Can run on any
/// thread that has its own copies of the puzzle and the moves. Setting `isCancelled` stops the
/// search, usually within milliseconds.
[[nodiscard]] PuzzleHint findHint(const Puzzle &puzzle, const std::vector<search::Move> &played,
                                  const std::atomic<bool> &isCancelled);

/// One attempt at a puzzle.
class PuzzleGame {
public:
    explicit PuzzleGame(Puzzle puzzle);

    [[nodiscard]] const Puzzle &puzzle() const { return m_puzzle; }
    /// Returns the moves that can be played now, sorted by server. A repeated vote request is left
    /// out if it would change nothing. Empty once the puzzle is solved or search::kMostMoves moves
    /// have been played.
    [[nodiscard]] const std::vector<PuzzleMove> &possibleMoves() const { return m_possibleMoves; }
    /// Plays `move`. Returns false, and does nothing, if the move is not possible now.
    bool play(const search::Move &move);
    /// Takes back the last move. Returns false if no move has been played.
    bool undo();
    void restart();
    /// Counts a hint that the player has seen. undo() and restart() do not reset the count.
    void countHint() { ++m_hintsTaken; }
    [[nodiscard]] int hintsTaken() const { return m_hintsTaken; }

    [[nodiscard]] const std::vector<PuzzleMove> &playedMoves() const { return m_playedMoves; }
    /// Returns the played moves without their texts, as findHint() takes them.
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

    /// Returns the current cluster state. Messages that are still in flight are shown waiting at
    /// their receivers.
    [[nodiscard]] ClusterView view() const { return viewDuringLastMove(1); }
    /// Returns the cluster state during the last move, for animation. `share` runs from 0 (the
    /// start of the move) to 1 (the current state).
    [[nodiscard]] ClusterView viewDuringLastMove(double share) const;
    /// Returns the played moves as a scenario script for the built-in servers. If the puzzle is
    /// solved, the script ends with an `expect` line for each goal.
    [[nodiscard]] QString scenario() const;
    /// Returns the played moves as a lesson script: a page with the puzzle's text, then one page
    /// per move. The lesson ends at the first safety violation, if there is one.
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
