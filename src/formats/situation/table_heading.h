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

    /// The character between cells. A space means that the columns are aligned with spaces.
    QChar separator;
    QList<Column> columns = {};
    qsizetype lineStartInText = 0; ///< The offset of the heading's line in the text.
    uint firstIndex = 1;
    bool isCertain = false; ///< If false, the line could also be a log such as "1 2 3".
    /// The title of the column of indexes, if it could also be the name of a server.
    std::optional<Span> doubtfulCorner = {};
    bool allowsNumberedServers = false; ///< True if a bare number can be the name of a server.

    [[nodiscard]] qsizetype count(Kind kind) const;
    /// True if the table has a column besides the log that may hold numbers, such as commitIndex or
    /// an unrecognized column. Rows must then be split by column, so that those numbers are not
    /// taken for terms.
    [[nodiscard]] bool hasNonLogColumns() const;
    /// True if the table has one column per server, and thus one line per log index.
    [[nodiscard]] bool hasServerColumns() const { return count(Kind::Server) > 0; }
};

/// Returns the cells of a line, without the space around them. Their quotes are removed too, unless
/// the cells are separated by spaces.
[[nodiscard]] QList<Span> cellsOf(const Span &line, QChar separator);
/// Returns the index in a title such as "3", "#3" or "index 3".
[[nodiscard]] std::optional<uint> indexInCell(const QString &cell);
/// Returns what a column with the title `cell` holds, judged by that title alone.
[[nodiscard]] Heading::Kind kindOfColumn(const QString &cell);

/// Parses `line` as a heading. Returns std::nullopt if it is not recognized as one.
[[nodiscard]] std::optional<Heading> headingOf(Span line);
/// Parses `line` as the heading of a table with one column per server, whose column of indexes has
/// no title or an unknown one. Returns std::nullopt unless the lines `below` it begin with numbers
/// that count up from 0 or 1.
[[nodiscard]] std::optional<Heading> headingWithUnknownCorner(const Span &line,
                                                              const QList<Span> &below);
/// True if `line` could be a heading with one server per column for `row`. Both must have the same
/// number of cells, and `line` must consist of at least two short titles and empty cells.
[[nodiscard]] bool mayNameColumnsOf(const Span &line, const Span &row);
/// Returns the cell of `row` in the column just left of the first index column of `heading`. The
/// span is empty if there is no such cell, or if the cells are separated by spaces.
[[nodiscard]] Span cellBeforeIndexes(const Span &row, const Heading &heading);
/// True if `heading` numbers its columns with bare numbers, and the lines `below` it are labelled
/// with numbers too. Either of the two may then be the servers.
[[nodiscard]] bool hasNumbersOnBothSides(const Heading &heading, const QList<Span> &below);
/// Marks the columns of `heading` as servers whose titles may be names of several words, such as
/// "New York". Does nothing if a column has a typical name such as S1, because the other titles are
/// then unlikely to be servers.
void findServersWithLongNames(Heading &heading);
/// True if the first cells of `lines` count up like indexes, from 0 or 1.
[[nodiscard]] bool beginWithIndexes(const QList<Span> &lines);
/// Returns the filled cells of `line` that addLineToServerRows() does not read. Each comes with the
/// title of its column, which is empty if there is none.
[[nodiscard]] QList<std::pair<Span, Span>> unreadCellsOf(const Span &line, const Heading &heading);
/// Parses a server's row according to the columns of `heading`. If the row lacks the heading's
/// separator, it may be parsed like a row without a heading.
[[nodiscard]] TableLine splitRow(const Span &line, const Heading &heading);
/// Returns one row without entries for each server column of `heading`.
[[nodiscard]] QList<TableLine> emptyServerRows(const Heading &heading);
/// Reads one `line` of a table that has a column per server, and appends each server's cell to its
/// row in `rows`. `rows` comes from emptyServerRows(). Returns false if the line does not continue
/// the table. A line with only empty cells is skipped if the table has a column of indexes, and is
/// otherwise a hole in each log. If `needsNextIndex` is true, as after a blank line, only a line
/// with the next index and a cell separator continues the table.
[[nodiscard]] bool addLineToServerRows(const Span &line, const Heading &heading,
                                       bool needsNextIndex, QList<TableLine> &rows);

} // namespace flotilla::situation
