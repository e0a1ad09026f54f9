#include "formats/situation/table_finder.h"

#include "formats/situation/table_heading.h"

#include <algorithm>

namespace flotilla::situation {

namespace {

using namespace Qt::StringLiterals;

/// Returns the text in plain characters and without markup. Every character keeps its place.
Span plainCopy(QString text)
{
    static const auto markup = wordPattern(
        uR"(\r(?=\n)|(?<!\\)(?:\*\*|[`$]|&\w+sp;)|\x{FEFF}|\\hline|\\\\(?=\s|$)|</?(?:br|b|p|pre|code)\s*/?>)"_s);
    static const auto emphasis = wordPattern(uR"((?<![^\s|,\[(])(_{1,3})(\d[^\s|_]*)\1(?!\w))"_s);
    static const auto bar = wordPattern(uR"([│┃║]|(?<!\\)&)"_s);
    static const auto lineEnd = wordPattern(uR"([\r\x{2028}])"_s);
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i].unicode() < 0x80)
            continue;
        const QString plain = QString(text[i]).normalized(QString::NormalizationForm_KC);
        // The raised digit of S₁ is part of the name, but that of 1² is no part of the term.
        const bool isRaised =
            text[i].category() == QChar::Number_Other && i > 0 && text[i - 1].isDigit();
        if (plain.size() == 1 && !isRaised)
            text[i] = plain.front();
    }
    Span all{0, text};
    all.erase(markup);
    for (const QRegularExpressionMatch &match : emphasis.globalMatch(QString(all.text))) {
        all.erase(all.part(match, 1));
        all.erase({match.capturedEnd(2), match.captured(1)});
    }
    all.text.replace(u'\f', u' ').replace(bar, u"|"_s).replace(lineEnd, u"\n"_s);
    return all;
}

/// Where one line has "[1:put a] [1:get b]", each pair of brackets holds one command in all lines.
void joinCommandWords(QString &text)
{
    static const auto entry =
        wordPattern(uR"([\[(]\h*+t?\d++\h*+:\h*+(\p{L}(?:\h*+[^\s\[\](){}:,;|])*+)\h*+[\])])"_s);
    static const auto entries = wordPattern(entry.pattern() + uR"([\h,]*+)"_s + entry.pattern());
    if (!text.contains(entries))
        return;
    for (const QRegularExpressionMatch &match : entry.globalMatch(QString(text)))
        text.replace(match.capturedStart(1), match.capturedLength(1),
                     match.captured(1).replace(u' ', u'_'));
}

/// A dash before a number is a missing entry. Where every log begins with one, it is a bullet.
void eraseDashBullets(Span &text)
{
    static const auto dash = wordPattern(uR"((?m)^\h*+-(?=\h++\d))"_s);
    static const auto log = wordPattern(dash.pattern() + uR"(\h++[^\s,]++[\h,]++\d)"_s);
    static const auto undashed = wordPattern(uR"((?m)^\h*+\d)"_s);
    if (text.text.contains(log) && !text.text.contains(undashed))
        text.erase(dash);
}

/// Returns the names of a line such as "cluster 3" or "cluster a b c seed=2".
QStringList clusterNames(const QString &line)
{
    static const auto counted =
        wordPattern(uR"(^\s*cluster\s+(?:S1-S)?(\d{1,2})\s*(?:$|\s\S+=))"_s);
    QStringList names = line.simplified().split(u' ').mid(1);
    names.removeIf([](const QString &word) { return word.contains(u'='); });
    if (const QRegularExpressionMatch match = counted.match(line); match.hasMatch()) {
        names.clear();
        for (int i = 1; i <= match.captured(1).toInt(); ++i)
            names << u'S' + QString::number(i);
    }
    return names;
}

/// Returns the servers of a scenario; none if the text has no preset.
QList<TableLine> presetRows(const Span &text)
{
    static const auto preset = wordPattern(uR"((?m)^\W*?preset\h+((\S+).*))"_s);
    static const auto cluster = wordPattern(uR"((?m)^\h*cluster\h[^#\n]*)"_s);
    static const auto texts =
        wordPattern(uR"(\b(?:values|sessions)=(?:"(?:[^"\\]|\\.)*+"|[^\s"])*+)"_s);
    static const auto uncommented = wordPattern(uR"((?m)^\h*preset\h)"_s);
    QList<TableLine> rows;
    for (const QString &name : clusterNames(cluster.match(text.text).captured()))
        rows << TableLine{{}, {}, serverNameOf(name)};
    const bool dropsComments = text.text.contains(uncommented);
    for (const QRegularExpressionMatch &match : preset.globalMatch(text.text)) {
        if (dropsComments && !match.captured().contains(uncommented))
            continue;
        Span line = text.part(match, 1);
        line.erase(texts);
        line.text.replace(match.capturedLength(2), 1, u':');
        const TableLine row = splitLine(line);
        const auto named = std::ranges::find_if(rows, [&](const TableLine &other) {
            return other.name == row.name && !other.hasColon;
        });
        (named == rows.end() ? rows.emplace_back() : *named) = row;
    }
    return std::ranges::any_of(rows, &TableLine::hasColon) ? rows : QList<TableLine>();
}

/// Returns the parts of a line such as "Given S1: 1 2; S2: 1", or else the whole line.
QList<Span> serversInLine(const Span &line)
{
    static const auto start = wordPattern(
        uR"((?<![\w:])(?!t\d+:\d)(?:(?:(?:server|node|peer) |\p{L}{1,8})\d+"?\s*(?:\([^()]*\)\s*)?(?::|=\s*\[))"
        uR"(|(?<![^\s,;])\p{L}:(?=\s+[\d\[])))"_s);
    QList<Span> parts{line};
    for (const QRegularExpressionMatch &match : start.globalMatch(line.text)) {
        const qsizetype at = line.part(match).at;
        parts.back().text.truncate(at - parts.back().at);
        parts.append({at, line.text.sliced(at - line.at)});
    }
    static const auto title = wordPattern(uR"(\w \w+:\s+$)"_s);
    return parts.size() > 2 || parts.front().text.contains(title) ? parts : QList{line};
}

/// How clearly a line is the row of a server.
enum class Rowness {
    No,
    Loose, ///< only among lines of its own kind: "1 1 2", "alice 1 2", "alice:"
    Firm,
};

bool isOtherNumbers(const TableLine &line)
{
    static const auto other = wordPattern(
        uR"(\b(?:commands?|cmds?|命令|values?|data|append\w*|(?:next|match|prev|last|leader)\w*(?:index|term|commit))\b)"_s);
    const bool isServer = isUsualName(line.name) && !line.isWordy && line.name.contains(other);
    return !isServer && line.source.text.left(line.head.end() - line.source.at).contains(other);
}

/// True if a line is skipped for its name alone, although a server may have it: "data-a: 1 1".
bool isLogButForItsName(const TableLine &line)
{
    static const auto noServer =
        wordPattern(uR"(^(?:commands?|cmds?|命令)$|append|index|term|commit)"_s);
    const bool isCompound = line.hasColon && !line.isWordy && line.name.contains(u'-');
    return line.entries() > 0 && !line.stray() && (isOtherNumbers(line) || isCompound)
           && !line.name.contains(noServer);
}

Rowness rownessOf(const TableLine &line)
{
    static const auto title = wordPattern(
        uR"(^\W*(?:q\d+|(?:question|fig|figure|table|problem|exercise|example|answer|step|case|page)"
        uR"(|slide|quiz|point|note|time|index|idx|indexes|indices|majority|quorum|cluster|given|scenario)"
        uR"()s?\d*|total|sum|followers|servers|nodes|committed|applied|result|expected|before|after)\b)"
        uR"(|^(?:server|node)[,;])"_s);
    const bool isUsual = isUsualName(line.name);
    if (line.head.text.contains(title) || isOtherNumbers(line)
        || (!line.hasHead() && !indexRemarkOf(line.source).text.isEmpty())
        || (line.isWordy && !(isUsual && line.hasColon)))
        return Rowness::No;
    if (line.stray()) { // a row, so that the word is named in the error
        const bool isMeant = line.items.front().isEntry()
                                 ? isUsual || (line.hasColon && line.hasHead())
                                 : isUsual && line.hasColon && !line.isWordy
                                       && (line.name.size() > 1 || line.entries() > 0
                                           || line.items.front().lacksColon());
        return !isMeant                         ? Rowness::No
               : isUsual || line.name.isEmpty() ? Rowness::Firm
                                                : Rowness::Loose;
    }
    const bool isBare = line.items.isEmpty()
                        && (line.values.isEmpty() || line.source.text.trimmed().endsWith(u':'));
    const bool hasValues = line.entries() > 0 && !line.values.isEmpty();
    if (line.name.isEmpty() && (line.hasHead() || hasValues))
        return Rowness::Firm;
    if (line.name.isEmpty()) {
        static const auto nothing = wordPattern(uR"(^[-∅\[({en])"_s);
        const bool isEmptyLog =
            line.items.size() == 1 && line.items.front().fields.front().text.contains(nothing);
        return line.entries() > 0 || isEmptyLog || !line.values.isEmpty() ? Rowness::Loose
                                                                          : Rowness::No;
    }
    if (line.entries() == 0
        && (line.isWordy || (!line.hasColon && (!isUsual || line.name.size() < 2))))
        return isUsual && !line.isWordy ? Rowness::Loose : Rowness::No;
    return isUsual || (line.hasColon && !isBare) ? Rowness::Firm : Rowness::Loose;
}

/// True if a line that is no row has something like a log in it.
bool mayBeLog(const TableLine &line)
{
    static const auto listed = wordPattern(
        uR"(\b(?:servers|nodes|peers|terms|entries|indexes|indices|steps)\h+\d+(?:,\h*\d+)+)"_s);
    static const auto run = wordPattern(
        uR"((?<![\w.§/:-])(?<entry>t?\d+(?:[/:.-]\w+)?+)(?<next>[\s,;|\[\](){}"]++(?&entry)))"
        uR"((?:(?&next)|\s*[\])}]|[\s.,;|"]*$)|\[\d+\]\s*$|^\W*\d+\s+(?:\S\s|\S$))"
        // A heading that is not understood, whose column of terms would be taken for entries.
        uR"(|\d\s*[,;|\t]\s*(?:current[ _]?)?(?:term|voted|commit)\w*\s*(?:[,;|\t]|$))"_s);
    Span text = line.source;
    text.erase(listed);
    return !isOtherNumbers(line)
           && (text.text.contains(run) || std::ranges::any_of(line.items, [](const LogItem &item) {
                   return item.kind == LogItem::Kind::Record;
               }));
}

/// Returns a remark with a number for each entry of its row: "1:a 2:b (terms 1, 1)".
std::optional<Span> logInRemarks(const TableLine &row)
{
    static const auto run = wordPattern(uR"(\b(?<entry>t?\d+\b)(?:[\s,;\[\]]+(?&entry))+)"_s);
    static const auto number = wordPattern(uR"(\b\w)"_s);
    for (const Span &remark : row.remarks)
        if (run.match(remark.text).captured().count(number) == row.entries() && row.entries() > 0)
            return remark;
    return std::nullopt;
}

/// Decides which lines of a text are rows.
class TableFinder {
public:
    explicit TableFinder(const Span &text) { splitLines(text); }

    FoundTable find()
    {
        findHeadings();
        dropComments();
        for (qsizetype i = 0; i < m_lines.size(); ++i) {
            const Line &line = m_lines[i];
            if (line.heading && !line.heading->hasServers())
                useHeading(*line.heading);
            else if (const qsizetype lines = readColumns(i); lines > 0)
                i += lines;
            else if (endsTable(line))
                break;
            else if (m_heading && m_heading->count(Heading::Kind::Value) > 0)
                add(splitRow(line.words.source, *m_heading), line.isApart);
            else
                for (const Span &part : serversInLine(line.words.source))
                    add(m_heading ? splitRow(part, *m_heading) : splitLine(part), line.isApart);
        }
        sortOut();
        for (const Line &line : std::as_const(m_found))
            if (m_table.rows.isEmpty() && !m_table.doubt && !line.words.isWordy
                && !line.words.items.isEmpty() && line.words.items.front().lacksColon())
                m_table.rows << line.words; // so that the error names the word
        return std::move(m_table);
    }

private:
    struct Line {
        TableLine words;
        Rowness rowness = Rowness::No;
        bool isApart = false; ///< a blank line is before it
        bool isComment = false;
        std::optional<Heading> heading = {};
    };

    static bool isNamedRow(const Line &line)
    {
        return line.rowness != Rowness::No && line.words.hasHead() && !line.heading
               && (line.rowness == Rowness::Firm || line.words.entries() > 0);
    }

    void splitLines(Span text)
    {
        static const auto line = wordPattern(uR"((?m)^.*$)"_s);
        static const auto comment =
            wordPattern(uR"(^\s*(?://+!?|/\*+|#+(?!\d|\s*[|,;\t])|;+(?=\s)|%+|--(?=\s)))"_s);
        static const auto bullet =
            wordPattern(uR"(^\s*(?:>[ >]*|[*•+]\s|-\s+(?=[\p{L}(\[]|\d+[ ,]+\d)))"_s);
        static const auto rule = wordPattern(uR"(^(?=.*\S.*\S)[\s|+:=_\x{2500}-\x{257F}-]{3,}$)"_s);
        static const auto markdownRule = wordPattern(uR"(^[\s|:]*-+[\s:]*\|[\s|:-]*$)"_s);
        // Where one line has "term: 1 1 2", this word is the label of a log in all lines.
        static const auto termLabel = wordPattern(
            uR"((?m)^[^\p{L}\d\n]*(?:(?:\p{L}|\p{L}+\h?\d+)\h+(?=term:))?\K\b(?:term|任期)\b(?!\h*=))"_s);
        static const auto termsAfterLabel =
            wordPattern(termLabel.pattern() + uR"(\h*:?[\h\[|,]*t?\d+[\h,|\[\]]+t?\d)"_s);
        if (text.text.contains(termsAfterLabel))
            text.erase(termLabel);
        // Where one line has "1,1 1,2", a comma between two numbers joins them in all lines.
        static const auto pair = wordPattern(uR"((?<![\d,])(\d+),(\d+)(?!,?\d))"_s);
        static const auto pairs = wordPattern(pair.pattern() + uR"(\h+)"_s + pair.pattern());
        if (text.text.contains(pairs))
            text.text.replace(pair, uR"(\1/\2)"_s);
        joinCommandWords(text.text);
        eraseDashBullets(text);
        bool isApart = false;
        for (const QRegularExpressionMatch &match : line.globalMatch(text.text)) {
            Span words = text.part(match);
            const bool isComment = words.text.contains(comment);
            words.erase(comment);
            words.erase(bullet);
            words.text.replace(u'\f', u' ');
            if (words.text.trimmed().isEmpty()) {
                isApart = true;
            } else if (!words.text.contains(rule)) {
                const TableLine split = splitLine(words);
                m_lines.append({split, rownessOf(split), std::exchange(isApart, false), isComment,
                                headingOf(words)});
            } else if (!m_lines.isEmpty() && m_lines.back().heading
                       && words.text.contains(markdownRule)) {
                m_lines.back().heading->isCertain = true;
            }
        }
    }

    /// Numbers that count up are indexes only above or below rows that have names.
    void findHeadings()
    {
        const auto first = std::ranges::find_if(m_lines, isNamedRow);
        const auto end = std::find_if(m_lines.rbegin(), m_lines.rend(), isNamedRow).base();
        for (auto line = m_lines.begin(); line != m_lines.end(); ++line) {
            if (!line->heading)
                continue;
            const qsizetype indexes = line->heading->count(Heading::Kind::Index);
            const bool isAbove =
                line + 1 == first && first != m_lines.end()
                && ((line->heading->firstIndex <= 1 && !first->words.name.isEmpty())
                    || (first->words.entries() > 0 && indexes >= first->words.entries()));
            const bool isBelow = line >= end && end != m_lines.begin();
            if (!line->heading->isCertain && !isAbove
                && !(isBelow && line == end && (end - 1)->words.entries() > 0
                     && !(end - 1)->words.name.isEmpty() && !line->words.source.text[0].isDigit()
                     && indexes >= std::max<qsizetype>(first->words.entries(), 2)))
                line->heading.reset();
            else if ((isBelow || line + 1 == m_lines.end()) && !m_heading
                     && !line->heading->hasServers())
                m_heading = line->heading;
        }
    }

    /// Comments are left out, unless the table itself is in them.
    void dropComments()
    {
        const auto rows = [this](bool isComment) {
            return std::ranges::count_if(m_lines, [isComment](const Line &line) {
                return line.isComment == isComment && line.rowness != Rowness::No && !line.heading
                       && line.words.entries() > (line.rowness == Rowness::Firm ? 0 : 1);
            });
        };
        if (rows(false) < std::clamp<qsizetype>(rows(true), 1, 2))
            return;
        m_lines.removeIf([this](const Line &line) {
            if (line.isComment && !line.heading && line.rowness != Rowness::No)
                m_table.comments << line.words.source;
            return line.isComment && !line.heading;
        });
    }

    /// After the table of a question come its words, and answers with numbers.
    [[nodiscard]] bool endsTable(const Line &line) const
    {
        return m_heading && m_heading->separator == u' ' && line.isApart && !m_found.isEmpty()
               && m_heading->count(Heading::Kind::Value) > 0 && line.rowness == Rowness::No
               && line.words.source.at > m_heading->lineAt && !mayBeLog(line.words);
    }

    void useHeading(const Heading &heading)
    {
        m_heading = heading;
        for (const Heading::Column &column : heading.columns)
            m_table.titles << column.cell;
    }

    /// Reads a table with a column for each server. Returns the number of lines below its heading.
    qsizetype readColumns(qsizetype first)
    {
        if (!m_lines[first].heading || m_heading)
            return 0;
        const Heading &heading = *m_lines[first].heading;
        QList<TableLine> rows = serversOf(heading);
        qsizetype last = first;
        while (last + 1 < m_lines.size() && (last == first || !m_lines[last + 1].isApart)
               && addToServers(m_lines[last + 1].words.source, heading, rows))
            ++last;
        for (const TableLine &row : std::as_const(rows))
            if (last > first && !continuesRow(row))
                m_found.append({row, Rowness::Firm});
        return last - first;
    }

    /// Adds a line without a name to the row before it, if it belongs there.
    bool continuesRow(const TableLine &line)
    {
        static const auto opening = wordPattern(uR"([\[{])"_s);
        static const auto closing = wordPattern(uR"([\]}])"_s);
        static const auto text = wordPattern(uR"(\S)"_s);
        if (m_found.isEmpty() || m_found.back().rowness == Rowness::No || line.hasHead()
            || line.stray())
            return false;
        TableLine &row = m_found.back().words;
        const auto indexOf = [](const LogItem &item) {
            return item.kind == LogItem::Kind::Record ? item.fields.value(1).text.toUInt() : 0;
        };
        // Within open brackets, lists of terms may be the logs of several servers.
        const bool isOpen = m_openBrackets > 0 && isUsualName(row.name)
                            && std::ranges::none_of(
                                line.items, [](const LogItem &item) { return item.group >= 0; });
        const bool belongs =
            line.items.isEmpty()
                ? row.hasHead() && line.source.text.indexOf(text) > row.source.text.indexOf(text)
            : row.items.isEmpty()
                ? isUsualName(row.name) || (row.hasColon && line.hasColon)
                      || (row.name.isEmpty() && !meansCrashed(row.values.value(0).second.text)
                          && row.hasHead())
                : indexOf(row.items.back()) > 0
                      && indexOf(line.items.front()) == indexOf(row.items.back()) + 1;
        if (!belongs && !isOpen)
            return false;
        m_openBrackets += line.source.text.count(opening) - line.source.text.count(closing);
        if (row.items.isEmpty())
            row.firstIndex = line.firstIndex;
        row.items += line.items;
        row.values += line.values;
        row.labels += line.labels;
        row.remarks += line.remarks;
        if (row.hasHead() && !line.items.isEmpty())
            m_found.back().rowness = Rowness::Firm;
        return true;
    }

    void add(const TableLine &line, bool isApart)
    {
        if (continuesRow(line))
            return;
        const QString &text = line.source.text;
        m_openBrackets = text.count(u'[') + text.count(u'{') - text.count(u']') - text.count(u'}');
        m_found.append({line, rownessOf(line), isApart});
    }

    /// The style of the lines that have entries.
    struct Census {
        int named = 0;
        int firm = 0; ///< of the named ones; a leader may have a name among rows that have none
        int unnamed = 0;
        bool haveColons = false;
        bool haveUsualNames = false;
        bool haveValues = false;
    };

    [[nodiscard]] Census takeCensus() const
    {
        Census all;
        for (const Line &line : m_found) {
            const TableLine &row = line.words;
            if (line.rowness == Rowness::No || row.entries() == 0)
                continue;
            if (!row.name.isEmpty() && !row.name.contains(u"leader", Qt::CaseInsensitive)) {
                ++all.named;
                all.firm += line.rowness == Rowness::Firm ? 1 : 0;
            }
            all.unnamed += row.hasHead() ? 0 : 1;
            all.haveColons = all.haveColons || row.hasColon;
            all.haveUsualNames = all.haveUsualNames || isUsualName(row.name);
            all.haveValues = all.haveValues || !row.values.isEmpty();
        }
        return all;
    }

    /// True if a loose line is of the same kind as the other rows.
    [[nodiscard]] bool fitsIn(qsizetype at, const Census &census) const
    {
        const TableLine &line = m_found[at].words;
        if (line.name.isEmpty())
            return census.firm == 0 && census.unnamed >= census.named
                   && (!line.items.isEmpty() || census.haveValues);
        if (line.stray())
            return !census.haveUsualNames;
        if (line.entries() > 0)
            return census.named > census.unnamed && !census.haveColons
                   && (census.firm == 0 || line.entries() > 1);
        const bool follows = at > 0 && !m_found[at].isApart && isNamedRow(m_found[at - 1]);
        const qsizetype beside = follows ? at - 1 : at + 1;
        if (beside == m_found.size() || !isNamedRow(m_found[beside])
            || (!follows && m_found[beside].isApart))
            return false;
        const TableLine &other = m_found[beside].words;
        return other.hasColon == line.hasColon && !other.name.isEmpty()
               && isUsualName(other.name) == isUsualName(line.name)
               && other.name.front().isUpper() == line.name.front().isUpper();
    }

    /// True if a line only mentions a server: "S1 crashed" after the log of S1, or the title "Lab2".
    [[nodiscard]] bool isMention(const TableLine &line) const
    {
        if (line.name.isEmpty() || line.entries() > (line.isWordy ? 1 : 0))
            return false;
        const auto any = [&](const auto &holds) {
            return std::ranges::any_of(m_found, [&](const Line &other) {
                return &other.words != &line && other.rowness == Rowness::Firm
                       && holds(other.words);
            });
        };
        return any([&](const TableLine &row) { return row.name == line.name && row.entries() > 0; })
               || ((line.stray()
                    || (!line.hasColon && line.items.isEmpty() && line.values.isEmpty()))
                   && any([](const TableLine &row) { return row.entries() > 0; })
                   && line.entries() == 0 && !any([&](const TableLine &row) {
                          return row.name.left(1) == line.name.left(1);
                      }));
    }

    void sortOut()
    {
        static const auto digit = wordPattern(uR"(\d)"_s);
        qsizetype inBlock = 0; // rows since the last other line
        bool hadBlock = false;
        const Census census = takeCensus();
        for (qsizetype i = 0; i < m_found.size() && m_table.rows.size() <= kMostRows; ++i) {
            const auto &[line, rowness, isApart, isComment, heading] = m_found[i];
            const bool isInRemark =
                line.entries() == 0 && !line.remarks.isEmpty() && mayBeLog(line);
            const bool isRow =
                !isInRemark
                && (rowness == Rowness::Firm ? !isMention(line)
                                             : rowness == Rowness::Loose && fitsIn(i, census));
            const bool follows = inBlock > 0 && !isApart;
            if (isApart || !isRow)
                hadBlock = std::exchange(inBlock, 0) > 1 || hadBlock;
            if (isRow) {
                m_table.rows << line;
                m_table.doubt = m_table.doubt ? m_table.doubt : logInRemarks(line);
                if (++inBlock == 2 && hadBlock && line.name.isEmpty() && !m_table.second)
                    m_table.second = m_found[i - 1].words.source;
            } else if (mayBeLog(line) || namesNewServer(line) || isLogButForItsName(line)
                       || (rowness == Rowness::Loose && follows && line.entries() > 0
                           && !line.stray())) {
                m_table.doubt = m_table.doubt.value_or(line.source);
            } else if (line.source.text.contains(digit)
                       && (!m_table.rows.isEmpty()
                           || line.source.at >= m_table.titles.value(0).at)) {
                m_table.skipped << line.source;
            }
            const bool precedes =
                i + 1 < m_found.size() && !m_found[i + 1].isApart && isNamedRow(m_found[i + 1]);
            if (!isRow && (follows || precedes) && line.hasColon && !line.items.isEmpty())
                m_table.beside << line.source;
        }
    }

    /// True if a line ends with a number after a server that has no row: "and S4 has only 1".
    [[nodiscard]] bool namesNewServer(const TableLine &line) const
    {
        static const auto named =
            wordPattern(uR"(\b((?!q)\p{L}{1,8}\d+)\b(?:\W+\p{L}+){0,2}\W+\d+\W*$)"_s);
        const QString name = named.match(line.source.text).captured(1);
        return !name.isEmpty() && !isOtherNumbers(line) && line.values.isEmpty()
               && std::ranges::none_of(m_found, [&](const Line &other) {
                      return other.rowness == Rowness::Firm && other.words.name == name;
                  });
    }

    static constexpr qsizetype kMostRows = 60;

    QList<Line> m_lines; ///< without blank lines and rules
    QList<Line> m_found; ///< after headings are applied, and continued rows are joined
    std::optional<Heading> m_heading;
    qsizetype m_openBrackets = 0; ///< of the last row
    FoundTable m_table;
};

} // namespace

FoundTable findTable(const QString &text)
{
    const Span plain = plainCopy(text);
    const QList<TableLine> presets = presetRows(plain);
    return presets.isEmpty() ? TableFinder(plain).find() : FoundTable{presets};
}

} // namespace flotilla::situation
