#pragma once

#include "practice/puzzle.h"

#include <QString>

#include <cstdint>

namespace flotilla::practice {

/// Describes the goal in the user's language, such as "S3 leads" or "no server leads, S1 is in term
/// 1".
[[nodiscard]] QString goalWords(const Puzzle &puzzle);
/// Describes the puzzle's limits on terms, commands and late messages, such as "Limits: elections
/// up to term 3". Returns "" if the puzzle allows no timeouts, commands or late messages.
[[nodiscard]] QString moveLimitsWords(const Puzzle &puzzle);
/// Returns the log length to make room for when drawing the puzzle. This is the length of the
/// longest initial log, or the limit for commands if they are allowed and that limit is higher. The
/// result is at least 1 if leaders append a no-op entry.
[[nodiscard]] std::uint32_t longestPossibleLog(const Puzzle &puzzle);
/// True if the puzzle allows moves of `kind` for at least one server.
[[nodiscard]] bool allowsMoveKind(const Puzzle &puzzle, search::MoveKind kind);

} // namespace flotilla::practice
