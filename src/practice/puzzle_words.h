#pragma once

#include "practice/puzzle.h"

#include <QString>

#include <cstdint>

namespace flotilla::practice {

/// Returns the goal in the user's language: "S3 leads", "no server leads, S1 is in term 1".
[[nodiscard]] QString goalWords(const Puzzle &puzzle);
/// Returns the limits that can keep a move from being offered: "Limits: elections up to term 3".
[[nodiscard]] QString moveLimitsWords(const Puzzle &puzzle);
/// Returns the highest index that presets and commands can reach; 0 if all logs stay empty.
[[nodiscard]] std::uint32_t longestPossibleLog(const Puzzle &puzzle);
/// True if any server may make such a move.
[[nodiscard]] bool allowsMoveKind(const Puzzle &puzzle, search::MoveKind kind);

} // namespace flotilla::practice
