#include "formats/situation/table_by_rule.h"

#include "formats/situation/table_heading.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

using namespace Qt::StringLiterals;

/// A line that is divided into cells. Columns that are empty at the left of all lines are left out.
struct CellLine {
    QList<Span> cells;
    bool isAboveRule = false; ///< True if Markdown's line of dashes follows.

    [[nodiscard]] const Span &label() const { return cells.front(); }
    [[nodiscard]] bool hasSeparator() const { return cells.size() > 1; }
    [[nodiscard]] qsizetype width() const
    {
        qsizetype count = cells.size();
        while (count > 0 && cells[count - 1].text.isEmpty())
            --count;
        return count;
    }
};

/// The places of a text that the rule gives a meaning.
struct NamePlaces {
    QList<Span> names = {};
    /// The title above the names or the indexes. It is empty if the table has no heading.
    std::optional<Span> corner = {};
    QList<Span> doubtfulNames = {};
    bool mayCornerBeServer = false;
};

/// The first cell of a row, or the text before a colon.
struct RowLabel {
    Span name;
    bool hasLog = false;
    bool hasCells = false; ///< True if the row is divided like the heading above it.
};

bool endsWithDigit(const Span &words)
{
    return !words.text.isEmpty() && words.text.back().isDigit();
}

/// True if `label` differs from one of `names` only in its digits, as "Rack 1" does from "Rack 2".
bool isNumberedLike(const Span &label, const QList<Span> &names)
{
    static const auto digits = caselessPattern(uR"(\d+)"_s);
    const auto stemOf = [](const Span &words) { return QString(words.text).remove(digits); };
    return label.text.contains(digits) && std::ranges::contains(names, stemOf(label), stemOf);
}

/// True if `label` may be a further name. It may not if it alone has no number at its end.
bool mayBeAmong(const Span &label, const QList<Span> &names)
{
    return endsWithDigit(label) || !std::ranges::all_of(names, endsWithDigit);
}

bool isTypicalSpan(const Span &name)
{
    return isTypicalServerName(name.text);
}

/// Returns the name in `label`, without a remark in round brackets or a colon behind it. Returns
/// an empty span if the label has no letter and is no address, or if it has a part of a log.
Span nameInLabel(const Span &label)
{
    static const auto name = caselessPattern(
        uR"(^(?!#|//|\p{L}{1,9}\d+\s+t?\d)((?=[^(]*\p{L}|\d+(?:\.\d+){3})[^:=\[\]{}()]*?))"
        uR"((?::\d{4,5})?\s*(?:\([^()]*\))?\s*:?$)"_s);
    const QRegularExpressionMatch match = name.match(label.text);
    if (!match.hasMatch())
        return {};
    // The port belongs to the name, because several servers may share an address.
    static const auto port = caselessPattern(uR"(^:\d+)"_s);
    return {label.at,
            match.captured(1) + port.match(label.text.sliced(match.capturedEnd(1))).captured()};
}

/// Returns the lines of `text` that have `separator`. A line without it counts if it directly follows
/// such a line, because some programs leave out the empty cells at the end of a row.
QList<CellLine> cellLinesOf(const Span &text, QChar separator)
{
    static const auto line = caselessPattern(uR"((?m)^.*$)"_s);
    static const auto rule = caselessPattern(uR"(^[\s|+:]*[-=─][\s|+:=\x{2500}-\x{257F}-]*$)"_s);
    QList<CellLine> lines;
    bool followsCells = false;
    for (const QRegularExpressionMatch &match : line.globalMatch(text.text)) {
        if (match.captured().contains(rule)) {
            if (followsCells)
                lines.back().isAboveRule = true;
            continue;
        }
        CellLine split{cellsOf(text.capturedSpan(match), separator)};
        followsCells = split.width() > 0 && (split.hasSeparator() || followsCells);
        if (followsCells)
            lines << std::move(split);
    }
    return lines;
}

/// Returns the lines of `text` that have its most frequent separator of cells.
QList<CellLine> cellLinesOf(const Span &text)
{
    QList<CellLine> best;
    for (const QChar separator : QStringView(u"|\t;,"))
        if (QList<CellLine> lines = cellLinesOf(text, separator);
            std::ranges::count_if(lines, &CellLine::hasSeparator)
            > std::ranges::count_if(best, &CellLine::hasSeparator))
            best = std::move(lines);
    const auto isIndented = [](const CellLine &one) { return one.label().text.isEmpty(); };
    if (std::ranges::all_of(
            best, [&](const auto &one) { return isIndented(one) || !one.hasSeparator(); }))
        best.removeIf([](const CellLine &one) { return !one.hasSeparator(); });
    while (!best.isEmpty() && std::ranges::all_of(best, isIndented))
        for (CellLine &one : best)
            one.cells.removeFirst();
    return best;
}

/// Returns the names of a table with a column for each server, whose `heading` is above the line of
/// the first index. The result has no names if the heading is of another kind.
NamePlaces namesOfColumns(const CellLine &heading)
{
    static const auto command =
        caselessPattern(u"^(?:commands?|cmd|data|type|values?|notes?|ops?|operations?|命令)$"_s);
    NamePlaces places{.corner = heading.label()};
    for (const Span &title : heading.cells.mid(1)) {
        const Heading::Kind kind = kindOfColumn(title.text);
        if (kind == Heading::Kind::Index || kind == Heading::Kind::Value)
            return {};
        const bool isKnownTitle =
            kind < Heading::Kind::Index && !title.text.contains(u' ') && !endsWithDigit(title);
        if (const Span name = nameInLabel(title);
            !name.text.isEmpty() && !isKnownTitle && !name.text.contains(command))
            places.names << name;
    }
    const Heading::Kind corner = kindOfColumn(heading.label().text);
    places.mayCornerBeServer =
        corner == Heading::Kind::Other && mayBeAmong(heading.label(), places.names);
    const bool isServer = corner == Heading::Kind::Server
                          || isNumberedLike(heading.label(), places.names)
                          || (places.mayCornerBeServer && places.names.size() == 1);
    return isServer ? NamePlaces{} : places;
}

/// True if the numbers in `line` count up by one, and span all cells that the lines `below` fill.
bool mayBeIndexLine(const CellLine &line, const QList<CellLine> &below)
{
    QList<uint> indexes;
    for (const Span &cell : line.cells.mid(1))
        if (const auto index = indexInCell(cell.text))
            indexes << *index;
    const auto jumps = [](uint one, uint next) { return next != one + 1; };
    const auto isWider = [&](const CellLine &other) { return other.width() > line.width(); };
    return !indexes.isEmpty() && std::ranges::adjacent_find(indexes, jumps) == indexes.end()
           && !below.isEmpty() && std::ranges::none_of(below, isWider);
}

/// Adds the names of `labels` to `places`. A label without a log may be a title, so it counts only
/// if it is short, no sentence and no word such as "Notes". Without cells, it also needs other
/// names that are not like S1. Beside a name like S1, a phrase such as "Due date" is a remark.
void addNames(NamePlaces &places, const QList<RowLabel> &labels)
{
    static const auto sentence = caselessPattern(
        uR"([.?!。？]$|\blogs\b|(?:\s\S+){4})"
        uR"(|^(?:given|(?:note|answer|result|problem|scenario)s?|expected|before|after)$)"_s);
    static const QRegularExpression remark(uR"( \p{Ll}+$)"_s);
    const bool hasUnusualName = std::ranges::any_of(labels, [](const RowLabel &label) {
        return label.hasLog && !label.name.text.isEmpty() && !isTypicalSpan(label.name);
    });
    const bool hasTypicalName = std::ranges::any_of(labels, isTypicalSpan, &RowLabel::name);
    for (const auto &[name, hasLog, hasCells] : labels) {
        if (hasTypicalName && name.text.contains(remark))
            continue;
        const bool mayBeTitle = !hasLog && !isTypicalSpan(name);
        if (name.text.isEmpty()
            || (mayBeTitle && (name.text.contains(sentence) || (!hasCells && !hasUnusualName))))
            continue;
        if (mayBeTitle && !hasCells && (places.corner || places.names.isEmpty()))
            places.doubtfulNames << name;
        places.names << name;
    }
}

/// True if `name` differs in its form from the other `names` of the table, as "client id" and
/// "Due date" do from "Berlin", and "New York" from "S1".
bool standsOut(const Span &name, const QList<Span> &names)
{
    static const QRegularExpression phrase(uR"(^\p{Ll}.* |^\p{Lu}.* \p{Ll}+$)"_s);
    const auto isPhrase = [](const Span &words) { return words.text.contains(phrase); };
    return !isTypicalSpan(name) && !endsWithDigit(name)
           && (std::ranges::any_of(names, isTypicalSpan)
               || (isPhrase(name) && !std::ranges::all_of(names, isPhrase)));
}

NamePlaces namesOfRows(const QList<CellLine> &rows, const std::optional<Span> &corner)
{
    static const auto entry = caselessPattern(uR"(^(?:[\[(]?t?\d|[-–—_∅?]?$))"_s);
    QList<RowLabel> labels;
    for (const CellLine &row : rows)
        if (const QString next = row.cells.value(1).text;
            corner || next.contains(entry) || isServerStateWord(next))
            labels.append(
                {nameInLabel(row.label()), row.width() > 1, corner && row.hasSeparator()});
    NamePlaces places{.corner = corner};
    addNames(places, labels);
    return places;
}

/// Returns the names before colons. Labels that say something else about their numbers, such as
/// "commit index" and "S1 after the crash", are left to findTable().
NamePlaces namesBeforeColons(const Span &text)
{
    static const auto line =
        caselessPattern(uR"((?m)^[\h\f>*•+-]*+([^\n:=\[{|,;]++(?::\d{4,5}(?=:))?):[\h\f]*+)"
                        uR"((?:([\[({]|t?\d|[-–∅?](?!\w)|empty|leader|crashed|term=)|$))"_s);
    static const auto other = caselessPattern(
        uR"(index|indices|commit|voted|append|applied|\b(?:idx|terms?|logs?|entries|commands?|cmds?)"
        uR"(|q\d+|question|fig|figure|exercise|example|leader|follower|candidate|crashed)\b(?!-))"
        uR"(|索引|下标|任期|日志|命令|(?:^|\s)\p{L}{1,9}\d+\s+[^\s(]|\S\s+\p{L}{1,9}\d+\b(?!\.))"_s);
    QList<RowLabel> labels;
    for (const QRegularExpressionMatch &match : line.globalMatch(text.text))
        if (const Span name = nameInLabel(text.capturedSpan(match, 1)); !name.text.contains(other))
            labels.append({name, match.hasCaptured(2)});
    NamePlaces places;
    addNames(places, labels);
    return places;
}

/// Returns the ways in which the rule fits the cells of `text`, the likelier one first.
QList<NamePlaces> placesInCells(const Span &text)
{
    const QList<CellLine> lines = cellLinesOf(text);
    const auto hasNumber = [](const CellLine &line) {
        return std::ranges::any_of(
            line.cells, [](const Span &cell) { return indexInCell(cell.text).has_value(); });
    };
    const qsizetype first = std::ranges::find_if(lines, hasNumber) - lines.begin();
    if (lines.size() < 2 || first == lines.size())
        return {};
    const CellLine &top = lines[first];
    const QList<CellLine> below = lines.mid(first + 1);
    if (const auto index = indexInCell(top.label().text); index && first > 0) {
        const bool countsUp =
            below.isEmpty()
            || indexInCell(below.front().label().text).value_or(*index + 1) == *index + 1;
        return {countsUp ? namesOfColumns(lines[first - 1]) : NamePlaces{}};
    }
    NamePlaces withoutHeading = namesOfRows(lines, {});
    if (!mayBeIndexLine(top, below))
        return {withoutHeading};
    const NamePlaces withHeading = namesOfRows(below, top.label());
    const bool hasTitles = std::ranges::any_of(top.cells.mid(1), [](const Span &cell) {
        return !cell.isNumber()
               && (indexInCell(cell.text) || valueKindNamed(cell.text) != RowValueKind::None);
    });
    const Heading::Kind corner = kindOfColumn(top.label().text);
    const bool isLikeNames = isNumberedLike(top.label(), withHeading.names);
    const bool isCornerKnown =
        corner < Heading::Kind::Index && !isLikeNames
        && (corner != Heading::Kind::Log || !top.label().text.contains(u' '));
    if (top.isAboveRule || isCornerKnown || hasTitles)
        return {withHeading};
    const bool followsHeading = first > 0 && lines[first - 1].width() > 1;
    if (isLikeNames || followsHeading || corner == Heading::Kind::Server
        || indexInCell(top.cells.value(1).text) > 1U)
        return {withoutHeading};
    // addNames() takes a phrase such as "Old primary" for a remark, but here it may be a server.
    const Span name = nameInLabel(top.label());
    const bool isPhrase = !name.text.isEmpty() && !withoutHeading.names.isEmpty()
                          && withoutHeading.names.front().at != name.at;
    if (isPhrase)
        withoutHeading.names.prepend(name);
    return isPhrase || top.width() > 3 ? QList{withHeading, withoutHeading}
                                       : QList{withoutHeading, withHeading};
}

/// Lets findTable() read `text` with one rare letter in place of each name, and then puts the names
/// back. So no word of a name is taken for a term, a value or a title.
FoundTable findWithNames(QString text, const NamePlaces &places)
{
    constexpr char16_t kFirstStandIn = u'㐀';
    const auto replace = [&text](const Span &words, const QString &by) {
        text.replace(words.at, words.text.size(), by.leftJustified(words.text.size(), u' ', true));
    };
    QStringList standIns;
    for (const Span &name : places.names) {
        standIns << QChar(static_cast<char16_t>(kFirstStandIn + standIns.size()));
        // Outside a heading's cells, only a colon shows that a name without entries is a server.
        const QString rest = text.sliced(name.end()).section(u'\n', 0, 0);
        const bool needsColon =
            (!places.corner || std::ranges::contains(places.doubtfulNames, name.at, &Span::at))
            && !rest.contains(u':');
        replace(name, standIns.back() + (needsColon ? u":"_s : QString()));
    }
    if (places.corner)
        replace(*places.corner, u"#"_s);
    FoundTable table = findTable(text);
    table.doubtfulNames = places.doubtfulNames;
    if (places.mayCornerBeServer)
        table.doubtfulCorner = places.corner;
    for (TableLine &row : table.rows) {
        const qsizetype place = standIns.indexOf(row.name);
        if (place < 0)
            continue;
        row.head = places.names[place];
        row.name = hyphenatedNameOf(row.head.text);
        row.isNamedByRule = true;
        if (standsOut(row.head, places.names))
            table.doubtfulNames << row.head;
    }
    return table;
}

} // namespace

TablesByRule findTablesByRule(const QString &text, bool needsUnusualWords)
{
    constexpr qsizetype kMostNames = 60;
    const Span plain = plainTextWithoutMarkup(text);
    QList<NamePlaces> ways = placesInCells(plain);
    const auto isUnusable = [](const NamePlaces &places) {
        return places.names.isEmpty() || places.names.size() > kMostNames;
    };
    ways.removeIf(isUnusable);
    if (const NamePlaces labels = namesBeforeColons(plain);
        !isUnusable(labels) && (ways.isEmpty() || labels.names.size() > ways.front().names.size()))
        ways = {labels};
    TablesByRule found;
    found.hasUnusualWords = std::ranges::any_of(ways, [](const NamePlaces &places) {
        return !std::ranges::all_of(places.names, isTypicalSpan)
               || (places.corner && kindOfColumn(places.corner->text) == Heading::Kind::Other);
    });
    if (needsUnusualWords && !found.hasUnusualWords)
        return found;
    for (const NamePlaces &places : std::as_const(ways))
        found.tables << findWithNames(text, places);
    found.hasIndexesFirst = !ways.isEmpty() && ways.front().corner;
    found.isHeadingCertain = ways.size() == 1 && found.hasIndexesFirst;
    return found;
}

QString withWholeTerms(const QString &text)
{
    static const auto fraction = caselessPattern(uR"((?<![\w.])\d+\K\.0+(?!\.?\w))"_s);
    if (!text.contains(fraction))
        return text;
    Span whole{0, text};
    whole.blankOut(fraction);
    const auto hasPair = [](const TableLine &row) {
        return std::ranges::contains(row.items, LogToken::Kind::Pair, &LogToken::kind);
    };
    return std::ranges::any_of(findTable(whole.text).rows, hasPair) ? text : whole.text;
}

} // namespace flotilla::situation
