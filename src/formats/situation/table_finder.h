#pragma once

#include "formats/situation/table_line.h"

#include <optional>

namespace flotilla::situation {

/// The rows of the table that findTable() found in a text, and the lines that it did not use.
struct FoundTable {
    QList<TableLine> rows;
    QList<Span> headingCells = {};           ///< The cells of the table's headings.
    QList<Span> skippedLinesWithDigits = {}; ///< Lines that are not rows but contain digits.
    /// Lines next to a row that have a name and a colon, but are not rows.
    QList<Span> adjacentNamedNonRows = {};
    /// Comment lines that would be rows without their comment sign.
    QList<Span> commentedOutRows = {};
    /// The first line or remark that was not read as a row, but may be meant as a log.
    std::optional<Span> suspectedRow = {};
    /// The first line of a second table, if the text seems to have one and its rows have no names.
    std::optional<Span> secondTableStart = {};
};

/// Finds the table of logs in `text`, which may also contain prose, comment signs, horizontal rules
/// and headings.
[[nodiscard]] FoundTable findTable(const QString &text);

} // namespace flotilla::situation
