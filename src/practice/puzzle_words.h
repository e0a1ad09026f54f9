#pragma once

#include "practice/puzzle.h"

#include <QString>

#include <cstdint>

namespace flotilla::practice {

/// Describes the goal in the user's language, such as "S3 leads" or "no server leads, S1 is in term
/// 1".
[[nodiscard]] QString goalWords(const Puzzle &puzzle);
/// Describes the limits on the player's moves, such as "Limits: elections up to term 3". Returns ""
/// if no limit applies.
[[nodiscard]] QString moveLimitsWords(const Puzzle &puzzle);
/// Returns the highest log index that the puzzle's presets and commands can reach, or 0 if all logs
/// stay empty.
[[nodiscard]] std::uint32_t longestPossibleLog(const Puzzle &puzzle);
/// True if the puzzle allows moves of `kind` for at least one server.
[[nodiscard]] bool allowsMoveKind(const Puzzle &puzzle, search::MoveKind kind);

} // namespace flotilla::practice
