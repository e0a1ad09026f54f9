#pragma once

#include "formats/situation/table_reading.h"

namespace flotilla::situation {

/// Tries every notation on `rows`, and returns the likeliest reading that fits all rows. If a
/// second reading is likely too, it is included as the alternative. If no notation fits, the result
/// has the error of the simplest notation, or an error about ambiguous brackets.
[[nodiscard]] TableParseAttempt bestReadingOf(const QList<TableLine> &rows, bool hasHeading);

} // namespace flotilla::situation
