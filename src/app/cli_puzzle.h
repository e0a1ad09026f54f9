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

/// Finds a shortest solution of a puzzle level. Fails if the search finds no solution, or if the
/// level states a par (the number of moves in a shortest solution) that is wrong.
[[nodiscard]] Result<SolvedPuzzle> solvePuzzle(const Script &level);

} // namespace flotilla
