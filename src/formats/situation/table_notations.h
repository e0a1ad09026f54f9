#pragma once

#include "formats/situation/table_reading.h"

namespace flotilla::situation {

/// Reads rows in every notation, and returns the likeliest reading that fits all of them. It has a
/// second one if that is likely too. If none fits, returns the misfit of the plainest notation.
[[nodiscard]] TableParseAttempt bestReadingOf(const QList<TableLine> &rows, bool hasHeading);

} // namespace flotilla::situation
