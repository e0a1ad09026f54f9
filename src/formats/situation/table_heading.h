#pragma once

#include "formats/situation/table_line.h"

#include <optional>

namespace flotilla::situation {

/// A line that names the columns of a table.
struct Heading {
    enum class Kind { Untitled, Name, Log, IndexLabel, Index, Value, Server, Other };
    struct Column {
        Span cell;
        Kind kind = Kind::Other;
    };

    QChar separator; ///< a space: the columns are aligned by spaces
    QList<Column> columns = {};
    qsizetype lineStartInText = 0; ///< the place of its line in the text
    uint firstIndex = 1;
    bool isCertain = false; ///< false: it may also be a log that counts up

    [[nodiscard]] qsizetype count(Kind kind) const;
    /// True if a row's numbers can be told from its terms only by their column.
    [[nodiscard]] bool hasNonLogColumns() const;
    /// True if it has a column for each server, and the lines below it are indexes.
    [[nodiscard]] bool hasServerColumns() const { return count(Kind::Server) > 0; }
};

[[nodiscard]] std::optional<Heading> headingOf(Span line);
/// Splits the line of a server into the columns of a heading.
[[nodiscard]] TableLine splitRow(const Span &line, const Heading &heading);
/// Returns a row without entries for each server of a heading that has servers.
[[nodiscard]] QList<TableLine> emptyServerRows(const Heading &heading);
/// Adds the cells of a line to those rows. Returns false if the line does not continue the table.
[[nodiscard]] bool addLineToServerRows(const Span &line, const Heading &heading,
                                       QList<TableLine> &rows);

} // namespace flotilla::situation
