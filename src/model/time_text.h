#pragma once

// Formats times as decimal numbers for display, without a unit. An Instant is truncated, so that a
// displayed clock is never ahead. A Duration is rounded.

#include "core/types.h"

#include <cstdint>
#include <string>

namespace flotilla {

/// Formats a time in seconds, with `digits` decimal places (0 to 6).
[[nodiscard]] std::string inSeconds(Instant at, int digits = 3);
[[nodiscard]] std::string inSeconds(Duration duration, int digits = 1);
/// Formats a time in milliseconds, with `digits` decimal places (0 to 3).
[[nodiscard]] std::string inMillis(Instant at, int digits = 1);
[[nodiscard]] std::string inMillis(Duration duration, int digits = 1);

/// Removes trailing zeros after the decimal point: "1.500" becomes "1.5", and "2.0" becomes "2".
[[nodiscard]] std::string withoutZeros(std::string number);
/// Returns the number of decimal places that an axis in seconds needs if its ticks are `step`
/// apart.
[[nodiscard]] int digitsForSteps(Duration step);

} // namespace flotilla
