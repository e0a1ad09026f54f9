#pragma once

#include "formats/situation/situation_text.h"
#include "formats/situation/table_line.h"

#include <optional>

namespace flotilla::situation {

/// The rows of the table that findTable() found in a text, and unused lines that may matter.
struct FoundTable {
    QList<TableLine> rows;
    /// The cells of the table's headings. A heading with one column per server is not included.
    QList<Span> headingCells = {};
    /// Skipped lines that contain digits. Some are not listed, such as lines that may be logs, and
    /// titles above the table's heading.
    QList<Span> skippedLinesWithDigits = {};
    /// Lines next to a row that were not read as rows, although they have a label, a colon and more
    /// text, or have cells like the table's heading.
    QList<Span> adjacentNamedNonRows = {};
    /// Skipped comment lines that look like rows once their comment sign is removed.
    QList<Span> commentedOutRows = {};
    /// The first line or remark that was not read as a row, but may be meant as a log.
    std::optional<Span> suspectedRow = {};
    /// The first line of what seems to be a second table. This is detected only for rows without
    /// names.
    std::optional<Span> secondTableStart = {};
    /// The title of the first column, if that column was read as the log indexes although the title
    /// could be a server's name. Empty otherwise.
    std::optional<Span> doubtfulCorner = {};
    /// A skipped line whose words may name a server for each column. This is detected only above
    /// rows without names.
    std::optional<Span> unreadColumnNames = {};
    /// The heading line, if both the columns and the rows are labelled with numbers. It is then
    /// unclear which numbers are servers and which are log indexes. Empty otherwise.
    std::optional<Span> doubtfulIndexes = {};
    /// The title above the rows' labels, such as "server", if it alone says that these numbers are
    /// the servers. Empty otherwise.
    std::optional<Span> titleOfNumberedRows = {};
    /// The filled columns that were not read, in a table with one column per server. Each is given
    /// by its title, or by its first cell if it has no title.
    QList<Span> unreadColumns = {};
    /// True if three or more rows without names begin with numbers that count up like indexes.
    bool mayRowsBeIndexes = false;
    /// The names that findTablesByRule() has taken, although they may be titles or other labels.
    QList<Span> doubtfulNames = {};
    bool isScenario = false; ///< True if the rows come from `preset` lines.
};

/// Returns `text` with Unicode variants normalized, and with common Markdown, HTML and LaTeX markup
/// blanked out. All characters keep their offsets.
[[nodiscard]] Span plainTextWithoutMarkup(QString text);

/// Finds the table of logs in `text`, which may also contain prose, comment signs, horizontal rules
/// and headings. If `text` is a scenario with `preset` lines, the rows come from those lines and
/// its `cluster` line, and the lists of unused lines stay empty.
[[nodiscard]] FoundTable findTable(const QString &text, TableRules rules = TableRules::All);

} // namespace flotilla::situation
