#pragma once

#include "formats/situation/table_reading.h"

namespace flotilla::situation {

/// Tries the known notations on `rows`, and returns the likeliest reading that fits all rows. If a
/// reading with different terms is plausible too, it becomes ParsedSituation::alternative.
///
/// If no notation fits, the result has an error. This is the error from reading each entry's first
/// number as its term, or else an error about ambiguous brackets.
[[nodiscard]] TableParseAttempt bestReadingOf(const QList<TableLine> &rows, bool hasHeading);

} // namespace flotilla::situation
