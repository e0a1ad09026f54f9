#pragma once

#include "core/result.h"
#include "formats/scenario/script.h"

#include <QString>

namespace flotilla {

struct SolvedPuzzle {
    Script solution;
    int moves = 0;
    /// A link that opens the level, or an error message if no link can be made.
    QString link;
    bool endsInViolation = false;
};

/// Finds a shortest solution of the puzzle `level`. Fails if the level is not a valid puzzle, or if
/// the search finds no solution. It also fails if the level states a wrong par (the number of moves
/// in a shortest solution).
[[nodiscard]] Result<SolvedPuzzle> solvePuzzle(const Script &level);

} // namespace flotilla
