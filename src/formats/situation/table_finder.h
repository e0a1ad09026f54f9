#pragma once

#include "formats/situation/table_line.h"

#include <optional>

namespace flotilla::situation {

/// The lines of a text that are about servers.
struct FoundTable {
    QList<TableLine> rows;
    QList<Span> headingCells = {};           ///< the cells of its headings
    QList<Span> skippedLinesWithDigits = {}; ///< other lines with digits
    QList<Span> adjacentNamedNonRows = {};   ///< other lines with a name and a colon, next to a row
    QList<Span> commentedOutRows = {};       ///< comments that would be rows
    /// The first line that is no row, but may be meant as one.
    std::optional<Span> suspectedRow = {};
    /// The first line of a second table whose rows have no names.
    std::optional<Span> secondTableStart = {};
};

/// Finds the table in a text, among prose, comment signs, rules and headings.
[[nodiscard]] FoundTable findTable(const QString &text);

} // namespace flotilla::situation
