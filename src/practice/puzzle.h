#pragma once

#include "core/result.h"
#include "formats/scenario/script.h"
#include "sim/exhaustive/problem.h"

#include <QString>

#include <optional>
#include <vector>

namespace flotilla::practice {

/// A puzzle level, written as a scenario with `goal` lines. The player controls the messages,
/// timeouts and failures, and tries to reach the goal.
struct Puzzle {
    QString id; ///< The id of a built-in level; empty for other levels.
    /// `title`, `text` and `textWhenSolved` are plain text, translated if the level is built in.
    QString title;
    QString text;
    QString textWhenSolved;
    /// The length of a shortest solution; empty if unknown. puzzleOf() takes it from the level's
    /// `moves` line without checking it.
    std::optional<int> par;
    search::Problem problem;
    std::vector<QString> goalConditions; ///< The goal conditions, in the scenario language.
    QString source; ///< The level's script without comments, for sharing as a link or a file.
};

/// True if a scenario has a `goal` or a `moves` line.
[[nodiscard]] bool isPuzzle(const Script &script);
/// Converts a scenario into a puzzle. An error names the file and the faulty line. An error that is
/// not traced to one line is reported at line 1.
[[nodiscard]] Result<Puzzle> puzzleOf(const Script &script);

/// The list entry for a built-in puzzle. Its texts are translated.
struct PuzzleLevel {
    QString id; ///< Stable across releases, such as "split-vote".
    QString file;
    QString group; ///< The heading that the level is listed under.
    QString title;
    QString text;
    int par = 0;
};

/// Returns the built-in levels group by group, roughly from easy to hard.
[[nodiscard]] std::vector<PuzzleLevel> builtInPuzzleLevels();
/// Returns a built-in level by its id.
[[nodiscard]] Result<Puzzle> builtInPuzzle(const QString &id);

} // namespace flotilla::practice
