#pragma once

#include "core/result.h"
#include "formats/scenario/script.h"
#include "sim/exhaustive/problem.h"

#include <QString>

#include <optional>
#include <vector>

namespace flotilla::practice {

/// A level in which the player is the network and the failures: a scenario with `goal` lines.
struct Puzzle {
    QString id; ///< of a built-in level; "" for any other
    /// Plain text, translated if the level is built in. `lesson` is shown once it is solved.
    QString title;
    QString text;
    QString textWhenSolved;
    std::optional<int> par; ///< the moves of a shortest solution, if the file says it
    search::Problem problem;
    std::vector<QString> goalConditions; ///< the conditions, in the scenario language
    QString source;                      ///< the whole level without comments, for a link or a file
};

/// True if a scenario has a `goal` or a `moves` line.
[[nodiscard]] bool isPuzzle(const Script &script);
/// Returns the level of a scenario, or an error with file and line.
[[nodiscard]] Result<Puzzle> puzzleOf(const Script &script);

/// A level that comes with the program. Its texts are translated.
struct PuzzleLevel {
    QString id; ///< the same in all releases, such as "split-vote"
    QString file;
    QString group; ///< the heading that it is listed under
    QString title;
    QString text;
    int par = 0;
};

/// Returns the built-in levels, easiest first.
[[nodiscard]] std::vector<PuzzleLevel> builtInPuzzleLevels();
/// Returns a built-in level by its id.
[[nodiscard]] Result<Puzzle> builtInPuzzle(const QString &id);

} // namespace flotilla::practice
