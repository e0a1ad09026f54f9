#include "formats/situation/table_heading.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

using namespace Qt::StringLiterals;
using ColumnKind = Heading::Kind;

/// A pseudo-separator that stands for two or more consecutive spaces.
constexpr QChar kWideSpaceSeparator = u'\f';

/// True if `column` has an unknown title of one word, which may be the name of a server.
bool mayNameServer(const Heading::Column &column)
{
    static const auto command =
        caselessPattern(u"^(?:commands?|cmd|data|type|value|notes?|op.*)$"_s);
    return column.kind == ColumnKind::Other && !column.cell.text.contains(command)
           && !column.cell.text.contains(u' ');
}

/// True if `title` has one to four words, and no punctuation of a sentence.
bool isShortTitle(const QString &title)
{
    static const auto words = caselessPattern(uR"(^\p{L}[\w\p{M}.'-]*(?: [\w\p{M}.'-]+){0,3}$)"_s);
    return title.contains(words);
}

/// Returns `heading` as the heading of a table whose logs run downwards, with one column per server
/// or a single column of terms. Returns std::nullopt if its columns do not fit that layout.
std::optional<Heading> asTransposedHeading(Heading heading)
{
    const bool hasIndexes = heading.count(ColumnKind::IndexLabel) == 1;
    if (hasIndexes && !heading.hasServerColumns())
        for (Heading::Column &column : heading.columns)
            if (valueKindNamed(column.cell.text) == RowValueKind::Term
                || (mayNameServer(column) && heading.separator != u' '
                    && heading.count(ColumnKind::Value) + heading.count(ColumnKind::Name) == 0))
                column.kind = ColumnKind::Server;
    const bool fits =
        hasIndexes ? heading.hasServerColumns() && heading.count(ColumnKind::Name) == 0
                   : heading.count(ColumnKind::Server) > 1 && heading.count(ColumnKind::Other) == 0;
    heading.isCertain = true;
    return fits ? std::optional(heading) : std::nullopt;
}

std::optional<Heading> headingWithSeparator(const Span &line, QChar separator)
{
    Heading heading{separator.isSpace() && separator != u'\t' ? QChar(u' ') : separator};
    QList<uint> indexes;
    for (const Span &cell : cellsOf(line, separator)) {
        heading.columns.append({cell, kindOfColumn(cell.text)});
        if (const auto index = indexInCell(cell.text)) {
            if (!indexes.isEmpty() && (*index != indexes.back() + 1 || line.text.count(u':') > 1))
                return std::nullopt;
            indexes << *index;
            heading.isCertain =
                heading.isCertain || cell.text.front().isLetter() || cell.text.front() == u'#';
        }
    }
    if (heading.columns.size() < 2)
        return std::nullopt;
    if (indexes.isEmpty())
        if (auto turned = asTransposedHeading(heading))
            return turned;
    const auto first = std::ranges::find_if(
        heading.columns, [](const auto &column) { return column.kind != ColumnKind::Untitled; });
    const bool hasValues = heading.count(ColumnKind::Value) > 0;
    const bool hasLog = !indexes.isEmpty() || heading.count(ColumnKind::Log) > 0;
    const bool isAligned = heading.separator == u' ';
    heading.firstIndex = indexes.value(0, 1);
    if (hasValues && !indexes.isEmpty() && !isAligned && first->kind == ColumnKind::Other)
        first->kind = ColumnKind::Name;
    // Reject a heading such as "server, ?, 2, 3", whose indexes begin above 1 after an unexplained
    // column. That column may hold the first entries of the logs.
    const auto index =
        std::ranges::find(heading.columns, ColumnKind::Index, &Heading::Column::kind);
    if (heading.firstIndex > 1 && index - first > 1 && (index - 1)->kind != ColumnKind::Value
        && (index - 1)->kind != ColumnKind::IndexLabel)
        return std::nullopt;
    if (first == heading.columns.end() || heading.hasServerColumns()
        || first->kind == ColumnKind::Other
        || (first->kind == ColumnKind::Value && !indexes.isEmpty() && !heading.isCertain
            && (isAligned || first - heading.columns.begin() == (separator == u'|' ? 1 : 0))))
        return std::nullopt; // "alice 1 2" and "term 1 2" are logs, not headings.
    heading.isCertain = heading.isCertain || hasValues || heading.count(ColumnKind::IndexLabel) > 0
                        || (!isAligned && first->kind != ColumnKind::Index);
    if (heading.count(ColumnKind::Other) > 0
        && (separator == u' ' || !heading.isCertain || !hasLog))
        return std::nullopt;
    const bool fits = isAligned && !hasValues
                          ? indexes.size() > 1 || indexes == QList{1U}
                          : hasLog || (hasValues && first->kind != ColumnKind::Value);
    return fits ? std::optional(heading) : std::nullopt;
}

/// True if the cells in `column` count up by one from 0 or 1, starting at the first of `lines`. The
/// check ends at the first line without a number in that column; at least two numbers are required.
bool doCellsCountUp(const QList<Span> &lines, QChar separator, qsizetype column)
{
    QList<uint> indexes;
    for (const Span &line : lines) {
        const auto index = indexInCell(cellsOf(line, separator).value(column).text);
        if (!index)
            break;
        if (indexes.isEmpty() ? *index > 1 : *index != indexes.back() + 1)
            return false;
        indexes << *index;
    }
    return indexes.size() > 1;
}

std::optional<Heading> headingWithUnknownCorner(const Span &line, const QList<Span> &below,
                                                QChar separator)
{
    const qsizetype corner = separator == u'|' && line.text.trimmed().startsWith(u'|') ? 1 : 0;
    QList<Span> titles = cellsOf(line, separator);
    if (titles.size() < corner + 2 || !doCellsCountUp(below, separator, corner))
        return std::nullopt;
    // Single spaces belong to the titles if wider gaps give as many titles as there are cells.
    static const auto numberedNames = caselessPattern(uR"(\d \p{L})"_s);
    if (const QList<Span> wide = cellsOf(line, kWideSpaceSeparator); separator == u' ')
        if (const qsizetype cells = cellsOf(below.front(), separator).size();
            wide.size() > 1 && (wide.size() == cells || wide.size() + 1 == cells)
            && !line.text.contains(numberedNames))
            titles = wide;
    Heading heading{separator, {}, line.at};
    heading.isCertain = true;
    for (const Span &title : titles)
        heading.columns.append({title, kindOfColumn(title.text)});
    // If spaces separate the cells, the index column may lack a title without leaving an empty
    // cell. Detect this by indentation: the first title then begins to the right of the first
    // index.
    const Span firstIndex = cellsOf(below.front(), separator).value(corner);
    Heading::Column &first = heading.columns[corner];
    const bool isIndented =
        separator == u' ' && firstIndex.end() - below.front().at <= first.cell.at - line.at;
    const bool mayCornerBeServer =
        !isIndented && !heading.hasServerColumns()
        && (mayNameServer(first) || (first.kind == ColumnKind::Other && separator != u' '));
    if (!isIndented && first.kind != ColumnKind::Untitled && first.kind != ColumnKind::Other
        && first.kind != ColumnKind::Log && first.kind != ColumnKind::IndexLabel)
        return std::nullopt;
    if (!isIndented)
        first.kind = ColumnKind::IndexLabel;
    if (mayCornerBeServer)
        heading.doubtfulCorner = first.cell;
    for (Heading::Column &column : heading.columns)
        if (mayNameServer(column) && column.cell.text.front().isLetter())
            column.kind = ColumnKind::Server;
    findServersWithLongNames(heading);
    const qsizetype servers = heading.count(ColumnKind::Server);
    const qsizetype explained =
        servers + heading.count(ColumnKind::Untitled) + (isIndented ? 0 : 1);
    const bool isProse = separator == u' ' && mayCornerBeServer && !line.text.contains(u"  ");
    return servers > 1 && explained == titles.size() && !isProse ? std::optional(heading)
                                                                 : std::nullopt;
}

/// Parses a cell that has a term and a command, such as "3 x = 1" or "3 (x=1)". Returns
/// std::nullopt for other cells.
std::optional<LogToken> entryWithCommand(const Span &cell)
{
    static const auto entry =
        caselessPattern(uR"(^t?(\d+)(?:\s*:\s*|\s*\((?!\d)|,?\s+(?=\p{L}))(.+?)\)?$)"_s);
    static const auto breaks = caselessPattern(uR"([\s,;\[\](){}|]+)"_s);
    const QRegularExpressionMatch match = entry.match(cell.text);
    if (!match.hasMatch() || isServerStateWord(match.captured(2)))
        return std::nullopt;
    Span command = cell.capturedSpan(match, 2);
    command.text.replace(breaks, u"_"_s);
    return LogToken{LogToken::Kind::Command, {cell.capturedSpan(match, 1), command}};
}

void addValues(TableLine &row, RowValueKind value, const Span &cell)
{
    if (value == RowValueKind::State) {
        for (const Span &word : cellsOf(cell, u' '))
            if (word.text != u"-")
                row.values.append({value, word});
    } else if (!cell.text.isEmpty() && cell.text != u"-") {
        row.values.append({value, cell});
    }
}

/// Returns the columns for `cells`, the cells of a space-aligned row, in order. Cells are matched
/// by their order and not by their position, because the text may have been aligned in a
/// proportional font. The name, each value column and each unrecognized column take one cell. So
/// does a state such as "leader" directly after the name. The remaining cells are log entries.
QList<Heading::Column> columnsOfAlignedRow(const QList<Span> &cells, const Heading &heading)
{
    QList<Heading::Column> before{{{}, ColumnKind::Name}};
    QList<Heading::Column> after;
    bool isAfterLog = false;
    for (const Heading::Column &column : heading.columns) {
        isAfterLog =
            isAfterLog || column.kind == ColumnKind::Index || column.kind == ColumnKind::Log;
        if (column.kind == ColumnKind::Value || column.kind == ColumnKind::Other)
            (isAfterLog ? after : before) << column;
    }
    if (isServerStateWord(cells.value(1).text)
        && valueKindNamed(before.value(1).cell.text) != RowValueKind::State)
        before.insert(1, {{0, u"state"_s}, ColumnKind::Value});
    const qsizetype entries = std::max<qsizetype>(0, cells.size() - before.size() - after.size());
    return before + QList<Heading::Column>(entries, {{}, ColumnKind::Index}) + after;
}

/// Returns the index of the first column of `heading` whose title overlaps `piece` horizontally, or
/// -1 if there is none. `piece` is a part of `line`.
qsizetype columnAbove(const Span &piece, const Span &line, const Heading &heading)
{
    const auto found = std::ranges::find_if(heading.columns, [&](const Heading::Column &column) {
        const qsizetype shift = line.at - heading.lineStartInText;
        return piece.at < column.cell.end() + shift && column.cell.at + shift < piece.end();
    });
    return found == heading.columns.end() ? -1 : found - heading.columns.begin();
}

/// Inserts a Gap item into the space-aligned `row` for each column that it skips before an entry.
/// Does nothing unless every item lines up with a column of `heading`, and each gap is at least
/// three spaces wide.
void addGaps(TableLine &row, const Heading &heading)
{
    QList<LogToken> items;
    qsizetype next = std::ranges::find(heading.columns, ColumnKind::Index, &Heading::Column::kind)
                     - heading.columns.begin();
    qsizetype end = std::max(row.head.end(), row.source.at);
    for (const LogToken &item : std::as_const(row.items)) {
        const qsizetype column = columnAbove(item.fields.front(), row.source, heading);
        if (column < next
            || (column > next
                && !row.source.text.mid(end - row.source.at, item.at() - end).contains(u"   ")))
            return;
        items += QList<LogToken>(column - next, {LogToken::Kind::Gap, {{item.at()}}}) << item;
        next = column + 1;
        end = item.fields.back().end();
    }
    row.items = items;
}

bool holdsLabels(const Heading::Column &column)
{
    return column.kind < ColumnKind::Index;
}

/// A line of a table that has a column per server.
struct LabelledCells {
    Span label;        ///< A log index, or the name of a value such as votedFor; may be empty.
    QList<Span> cells; ///< By column of the heading. The cell of `label` is empty here.
};

/// Assigns the cells of `line` to the columns of `heading`. Returns std::nullopt if they are aligned
/// with spaces, and do not line up with the titles.
std::optional<LabelledCells> cellsOfColumns(const Span &line, const Heading &heading)
{
    QList<Span> cells = cellsOf(line, heading.separator);
    Span label;
    if (heading.separator == u' ' && !cells.isEmpty()
        && cells.front().end() - line.at
               <= heading.columns.front().cell.at - heading.lineStartInText)
        label = cells.takeFirst();
    if (heading.separator == u' ' && cells.size() != heading.columns.size()) {
        for (const Span &cell : std::exchange(cells, QList<Span>(heading.columns.size()))) {
            const qsizetype column = columnAbove(cell, line, heading);
            if (column < 0 || !cells[column].text.isEmpty())
                return std::nullopt;
            cells[column] = cell;
        }
    }
    for (qsizetype i = 0; i < std::min(cells.size(), heading.columns.size()); ++i)
        if (label.text.isEmpty() && holdsLabels(heading.columns[i]))
            label = std::exchange(cells[i], {cells[i].at});
    return LabelledCells{label, cells};
}

} // namespace

QList<Span> cellsOf(const Span &line, QChar separator)
{
    static const auto word = caselessPattern(uR"(\d+: [^\s\d]\S*|[^\s|]+)"_s);
    static const auto words = caselessPattern(uR"([^\s|]+(?: [^\s|]+)*)"_s);
    static const auto content = caselessPattern(uR"([^\s"](?:.*[^\s"])?|$)"_s);
    QList<Span> cells;
    if (separator == u' ' || separator == kWideSpaceSeparator) {
        for (const auto &match : (separator == u' ' ? word : words).globalMatch(line.text))
            cells << line.capturedSpan(match);
        return cells;
    }
    bool isQuoted = false;
    for (qsizetype from = 0, i = 0; i <= line.text.size(); ++i) {
        if (i < line.text.size() && (isQuoted || line.text[i] != separator)) {
            isQuoted = isQuoted != (line.text[i] == u'"');
            continue;
        }
        const Span cell{line.at + from, line.text.sliced(from, i - from)};
        cells << cell.capturedSpan(content.match(cell.text));
        from = i + 1;
    }
    return cells;
}

std::optional<uint> indexInCell(const QString &cell)
{
    static const auto index = caselessPattern(
        uR"(^\[?(?:#|(?:(?:log ?)?index|idx|i|entry|slot)[ =]?)?(\d{1,6})[\],:]?$)"_s);
    const QRegularExpressionMatch match = index.match(cell);
    return match.hasMatch() ? std::optional(match.captured(1).toUInt()) : std::nullopt;
}

ColumnKind kindOfColumn(const QString &cell)
{
    static const auto index = caselessPattern(
        uR"(^(?!commit|last|next|match|prev)[\p{L}\s_/\\(]*?)"
        uR"((?:ind(?:ex|exes|ices)|idx|\bslots?|\bpos(?:ition)?|索引|下标)[\W\p{L}]{0,9}$|^[#i]:?$)"_s);
    static const auto name = caselessPattern(
        uR"(^(?:(?:server|node|peer|replica)s?(?:[ _]?(?:id|name))?|name|id|服务器|节点):?$)"_s);
    static const auto log = caselessPattern(uR"(^(?:logs?|entry|entries|terms|日志)(?:\W\D*)?$)"_s);
    static const auto label = caselessPattern(uR"(^[^\p{L}\d]*$)"_s);
    if (indexInCell(cell))
        return ColumnKind::Index;
    if (valueKindNamed(cell) != RowValueKind::None)
        return ColumnKind::Value;
    if (cell.contains(index))
        return ColumnKind::IndexLabel;
    if (cell.contains(name))
        return ColumnKind::Name;
    if (cell.contains(log))
        return ColumnKind::Log;
    if (cell.contains(label))
        return ColumnKind::Untitled;
    static const auto word = caselessPattern(uR"(^\(?(?!t\d+$)\p{L})"_s);
    const TableLine server = splitTableLine({0, cell + u':'});
    return cell.contains(word) && server.items.isEmpty() && !server.hasMultiWordHead
                   && (isTypicalServerName(server.name)
                       || (server.name.isEmpty() && server.hasNameOrRole()))
               ? ColumnKind::Server
               : ColumnKind::Other;
}

qsizetype Heading::count(Kind kind) const
{
    return std::ranges::count(columns, kind, &Column::kind);
}

bool Heading::hasNonLogColumns() const
{
    return std::ranges::any_of(columns, [](const Column &column) {
        return column.kind == Kind::Other
               || (column.kind == Kind::Value
                   && valueKindNamed(column.cell.text) != RowValueKind::State);
    });
}

std::optional<Heading> headingOf(Span line)
{
    static const auto brackets = caselessPattern(uR"([\[\]]|:(?=\d)|\s\(\D*\)\s*$)"_s);
    const Span label = indexRemarkOf(line);
    line.blankOut(label);
    if (!line.text.contains(u'|'))
        line.blankOut(trailingRemarkOf(line));
    line.blankOut(brackets);
    for (const QChar separator :
         {QChar(u'|'), QChar(u'\t'), QChar(u','), QChar(u';'), kWideSpaceSeparator, QChar(u' ')})
        if (auto heading = headingWithSeparator(line, separator)) {
            heading->isCertain = heading->isCertain || !label.text.isEmpty();
            heading->lineStartInText = line.at;
            return heading;
        }
    return std::nullopt;
}

std::optional<Heading> headingWithUnknownCorner(const Span &line, const QList<Span> &below)
{
    for (const QChar separator : QStringView(u"|\t,; "))
        if (auto heading = headingWithUnknownCorner(line, below, separator))
            return heading;
    return std::nullopt;
}

bool mayNameColumnsOf(const Span &line, const Span &row)
{
    return std::ranges::any_of(QStringView(u"|\t,;"), [&](QChar separator) {
        QList<Span> titles = cellsOf(line, separator);
        const bool hasSameCells = titles.size() == cellsOf(row, separator).size();
        titles.removeIf([](const Span &title) { return title.text.isEmpty(); });
        return hasSameCells && titles.size() > 1
               && std::ranges::all_of(titles, [](const Span &title) {
                      const Heading::Column column{title, kindOfColumn(title.text)};
                      return column.kind == ColumnKind::Server || mayNameServer(column)
                             || (isShortTitle(title.text) && !title.text.front().isLower());
                  });
    });
}

Span cellBeforeIndexes(const Span &row, const Heading &heading)
{
    const auto index =
        std::ranges::find(heading.columns, ColumnKind::Index, &Heading::Column::kind);
    if (index == heading.columns.end() || heading.separator == u' '
        || !row.text.contains(heading.separator))
        return {};
    return cellsOf(row, heading.separator).value(index - heading.columns.begin() - 1);
}

bool hasNumbersOnBothSides(const Heading &heading, const QList<Span> &below)
{
    const auto index =
        std::ranges::find(heading.columns, ColumnKind::Index, &Heading::Column::kind);
    if (index == heading.columns.end() || !index->cell.isNumber() || below.isEmpty())
        return false;
    // Below a heading without a corner, space-aligned numbers are plain logs.
    return heading.separator == u' '
               ? index != heading.columns.begin() && doCellsCountUp(below, u' ', 0)
                     && cellsOf(below.front(), u' ').size() == heading.columns.size()
               : cellBeforeIndexes(below.front(), heading).isNumber();
}

void findServersWithLongNames(Heading &heading)
{
    static const auto value =
        caselessPattern(uR"(\b(?:terms?|index|commit\w*|applied|commands?|values?|notes?)\b)"_s);
    const auto isTypical = [](const Heading::Column &column) {
        return kindOfColumn(column.cell.text) == ColumnKind::Server;
    };
    if (std::ranges::any_of(heading.columns, isTypical))
        return;
    // Beside names of one word, a title in lower case, such as "client id", is no name.
    const bool hasShortNames =
        std::ranges::contains(heading.columns, ColumnKind::Server, &Heading::Column::kind);
    for (auto &[title, kind] : heading.columns)
        if (kind == ColumnKind::Other && title.text.contains(u' ') && isShortTitle(title.text)
            && !title.text.contains(value) && !(hasShortNames && title.text.front().isLower()))
            kind = ColumnKind::Server;
}

bool beginWithIndexes(const QList<Span> &lines)
{
    return std::ranges::any_of(QStringView(u"|\t,; "), [&](QChar separator) {
        return doCellsCountUp(lines, separator, 0);
    });
}

QList<std::pair<Span, Span>> unreadCellsOf(const Span &line, const Heading &heading)
{
    const QList<Span> cells = cellsOfColumns(line, heading).value_or(LabelledCells{}).cells;
    QList<std::pair<Span, Span>> unread;
    for (qsizetype i = 0; i < cells.size(); ++i)
        if (const Heading::Column column = heading.columns.value(i);
            column.kind != ColumnKind::Server && !cells[i].text.isEmpty())
            unread.append({column.cell, cells[i]});
    return unread;
}

TableLine splitRow(const Span &line, const Heading &heading)
{
    const bool isAligned = heading.separator == u' ';
    if (isAligned ? !heading.hasNonLogColumns() : !line.text.contains(heading.separator)) {
        TableLine row = splitTableLine(line);
        if (isAligned)
            addGaps(row, heading);
        row.firstIndex = heading.firstIndex;
        return row;
    }
    const bool isWide = line.text.trimmed().contains(u"  ");
    const QList<Span> cells =
        cellsOf(line, isAligned && isWide ? kWideSpaceSeparator : heading.separator);
    const QList<Heading::Column> columns =
        isAligned ? columnsOfAlignedRow(cells, heading) : heading.columns;
    Span rest{line.at, QString(line.text.size() + 1, u'\f')};
    TableLine taken{line};
    bool hasName = false;
    for (qsizetype i = 0; i < cells.size(); ++i) {
        const Span &cell = cells[i];
        const auto [title, kind] = columns.value(i, {{}, ColumnKind::Log});
        const auto entry = kind == ColumnKind::Index ? entryWithCommand(cell) : std::nullopt;
        if (kind == ColumnKind::Value) {
            addValues(taken, valueKindNamed(title.text), cell);
        } else if (kind == ColumnKind::Other && !cell.text.isEmpty()) {
            taken.remarks << cell;
        } else if (entry || (kind == ColumnKind::Index && cell.text.isEmpty())) {
            taken.items << entry.value_or(LogToken{LogToken::Kind::Gap, {cell}});
        } else if (!cell.text.isEmpty()) {
            const bool isName = !std::exchange(hasName, true) && kind != ColumnKind::Index
                                && (kind != ColumnKind::Log || i < 2) && !cell.text.contains(u':')
                                && (kind != ColumnKind::Log || cell.text.front().isLetter());
            const QString text = isName ? cell.text + u':' : cell.text;
            if (isName && heading.allowsNumberedServers && cell.isNumber())
                // Store a numeric server name directly. Written into `rest` with a colon, it would
                // merge with the first term into one token, such as "1:1".
                taken.head = cell;
            else
                rest.text.replace(cell.at - line.at, text.size(), text);
        }
    }
    TableLine row = splitTableLine(rest);
    row.source = line;
    if (!taken.head.text.isEmpty()) {
        row.head = taken.head;
        row.name = serverNameOf(taken.head.text);
        row.hasColon = true;
    }
    row.items += taken.items;
    row.values += taken.values;
    row.remarks += taken.remarks;
    row.firstIndex = heading.firstIndex;
    std::ranges::sort(row.items, {}, &LogToken::at);
    return row;
}

QList<TableLine> emptyServerRows(const Heading &heading)
{
    QList<TableLine> rows;
    for (const auto &[cell, kind] : heading.columns)
        if (kind == ColumnKind::Server) {
            // A name has no spaces, so "New York" becomes "New-York".
            const bool isLong = kindOfColumn(cell.text) == ColumnKind::Other;
            const QString name = isLong ? QString(cell.text).replace(u' ', u'-') : cell.text;
            rows << splitTableLine({cell.at, name + u':'});
        }
    return rows;
}

bool addLineToServerRows(const Span &line, const Heading &heading, bool needsNextIndex,
                         QList<TableLine> &rows)
{
    const QList<Span> given = cellsOf(line, heading.separator);
    if (std::ranges::any_of(heading.columns, holdsLabels)
        && std::ranges::all_of(given, [](const Span &cell) { return cell.text.isEmpty(); }))
        return true;
    const bool hasSeveralCells = given.size() > 1;
    const auto labelled = cellsOfColumns(line, heading);
    if (!labelled)
        return false;
    const auto &[label, cells] = *labelled;
    const RowValueKind value = valueKindNamed(label.text);
    const std::optional<uint> index = indexInCell(label.text);
    const auto length = static_cast<uint>(rows.front().items.size());
    if (needsNextIndex && (!index || !hasSeveralCells || heading.separator == u' '))
        return false;
    if (value == RowValueKind::None
        && (label.text.isEmpty()
                ? splitTableLine(line).hasNameOrRole()
                : !index || (length > 0 && index != rows.front().firstIndex + length)))
        return false;
    auto row = rows.begin();
    for (qsizetype i = 0; i < heading.columns.size(); ++i) {
        if (heading.columns[i].kind != ColumnKind::Server)
            continue;
        const Span cell = cells.value(i);
        const QList<LogToken> items = splitTableLine(cell).items;
        if (value != RowValueKind::None)
            addValues(*row, value, cell);
        else if (cell.text.isEmpty())
            row->items << LogToken{LogToken::Kind::Gap, {cell}};
        else
            row->items << entryWithCommand(cell).value_or(
                items.size() == 1 ? items.front() : LogToken{LogToken::Kind::Word, {cell}});
        if (index && length == 0)
            row->firstIndex = *index;
        ++row;
    }
    return true;
}

} // namespace flotilla::situation
