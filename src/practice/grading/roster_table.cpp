#include "practice/grading/roster_table.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string>
#include <utility>

namespace flotilla::practice {

namespace {

using RosterRows = QList<QStringList>;

constexpr qsizetype kMostTitleRows = 20;

// Regular expressions for column titles. They are matched against the normalizedWords() of a title,
// joined without spaces.
constexpr const char *kWholeNameTitles =
    "(full|student|sortable)names?|students?|firstname(last|sur)name|lastnamefirstname"
    "|vollstandigername|nomcomplet|nombrecompleto|nomecompleto|(学生)?姓名|全名|学生|氏名";
/// Titles such as "Name", which usually mean the whole name. Next to a lone first-name column they
/// can mean the last name, and next to a lone last-name column the first name.
constexpr const char *kAmbiguousNameTitles = "names?|nom|nombres?|nome|naam|名字";
constexpr const char *kFirstNameTitles =
    "(student)?(first|given|fore)(names?)?|vorname|prenom|voornaam|名";
constexpr const char *kLastNameTitles =
    "(student)?(last|family|sur)(names?)?|(nach|familien)name|nomdefamille|apellidos?|cognome"
    "|sobrenome|achternaam|姓氏?";
constexpr const char *kIdTitles =
    "(student|user|sisuser|sislogin)?id(number)?|studentnumber|username|login|email(add?resse?)?"
    "|matrikelnummer|(adressede)?courriel|(direccionde)?correo"
    "|identifi(er|ant|cador)|标识符|学号|用户名|邮箱";

/// Matches text that looks like a table rather than a plain list of names. One or two commas, each
/// followed by a space, do not on their own make a table. A name may be written as "King, Martin
/// Luther, Jr."
constexpr const char *kTableSyntaxPattern =
    "[;\\t|]|,(?! )|(?m)^(?=.*,).*(\\d{3}|@)|, [^,\\n]*, [^,\\n]*,";

constexpr QLatin1StringView kEmailPattern(R"([^\s@<>(),;"|]++@[^\s@<>(),;"|]++)");

bool hasPattern(const QString &text, const char *pattern)
{
    return text.contains(QRegularExpression(QLatin1StringView(pattern)));
}

/// Matches a student number at the beginning or the end of a line that also has a name, with its
/// brackets or dash. Group 1 is the number, which has at least three digits, and may have letters.
const QRegularExpression &studentNumberPattern()
{
    static const QRegularExpression number(
        QStringLiteral(R"((?m)(?|^ *[(\[（#]?%1[)\]）:]?(?: +(?:[-–] +)?|(?=\p{Han}))(?=\p{L}))"
                       R"(|(?:(?<=[\p{L}\p{M}.])(?::? +(?:[-–] +)?#?| *[(\[（])|(?<=\p{Han})))"
                       R"(%1[)\]）]? *$))")
            .arg(u"([A-Za-z]{0,3}\\d{3}[\\dA-Za-z/-]*)"));
    return number;
}

bool hasTableSyntax(const QString &text)
{
    // In "Lovelace, Ada 20270042", the comma is part of the name.
    const QString list = withoutListSyntax(text);
    const bool hasInvertedNames =
        hasPattern(list, R"((?m)^(?:\S*\d{5}\S* [^ ,]+, \p{L}|[^ ,]+, [^,]+\d{5}))");
    return hasPattern(hasInvertedNames ? withoutStudentNumber(list) : list, kTableSyntaxPattern);
}

qsizetype filledCellCount(const QStringList &row)
{
    return row.size() - row.count(QString());
}

/// Splits a table into its cells (RFC 4180). Trims the cells, and drops empty rows.
RosterRows splitIntoCells(const QString &text, QChar separator)
{
    RosterRows rows{{QString()}};
    bool isQuoted = false;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const QChar c = text[at];
        QString &cell = rows.back().back();
        if (c == u'"' && isQuoted && at + 1 < text.size() && text[at + 1] == u'"')
            cell += text[++at];
        else if (c == u'"' && (isQuoted || cell.trimmed().isEmpty()))
            isQuoted = !isQuoted;
        else if (c == u'\n' && !isQuoted)
            rows.append(QStringList{QString()});
        else if (c == separator && !isQuoted)
            rows.back().append(QString());
        else
            cell += c;
    }
    for (QStringList &row : rows)
        for (QString &cell : row)
            cell = cell.trimmed();
    rows.removeIf([](const QStringList &row) { return filledCellCount(row) == 0; });
    return rows;
}

QList<qsizetype> columnsTitled(const QStringList &heading, const QByteArrayList &patterns)
{
    const QRegularExpression title(
        QRegularExpression::anchoredPattern(QString::fromUtf8(patterns.join('|'))));
    QList<qsizetype> columns;
    for (qsizetype column = 0; column < heading.size(); ++column)
        if (normalizedWords(heading[column]).join(QString()).contains(title))
            columns << column;
    return columns;
}

QList<qsizetype> knownColumns(const QStringList &heading)
{
    return columnsTitled(heading, {kWholeNameTitles, kAmbiguousNameTitles, kFirstNameTitles,
                                   kLastNameTitles, kIdTitles});
}

/// Tries each separator and each of the first rows as the heading, and picks the heading with the
/// most known column titles. Returns an empty table if no row qualifies.
RosterTable tableWithHeading(const QString &text, const QString &separators)
{
    RosterTable best;
    std::pair<qsizetype, qsizetype> mostKnown{0, 0};
    for (const QChar separator : separators) {
        if (separator == u'\n' ? hasTableSyntax(text) : !text.contains(separator))
            continue;
        const RosterRows rows = splitIntoCells(text, separator);
        for (qsizetype at = 0; at < std::min(rows.size(), kMostTitleRows + 1); ++at) {
            const QList<qsizetype> columns = knownColumns(rows[at]);
            const std::pair known{columns.size(), rows[at].size()};
            // A row with just one known column title may not be the heading. The word could be the
            // document's title, a person's role, or part of the name "Student, Test". Such a row
            // must pass three more tests:
            // - It is the first row, or it follows a one-cell row and is not the last row.
            // - The next row does not have known titles in the same columns.
            // - It contains no email address.
            const bool isOneEnough =
                (at == 0 || (filledCellCount(rows[at - 1]) == 1 && at + 1 < rows.size()))
                && knownColumns(rows.value(at + 1)) != columns && rows[at].filter(u"@").isEmpty();
            if (known.first > (isOneEnough ? 0 : 1) && known > mostKnown) {
                mostKnown = known;
                best = {rows[at], rows.mid(at + 1), at, true};
            }
        }
    }
    return best;
}

/// Guesses the column titles from the contents of the cells. Returns an empty list if a column
/// mixes ids with other text, or if too many columns look like names.
QStringList guessHeading(const RosterRows &rows)
{
    QStringList heading;
    bool hasWholeNames = false;
    for (qsizetype column = 0; column < rows.value(0).size(); ++column) {
        QStringList cells;
        for (const QStringList &row : rows)
            cells << row.value(column).simplified();
        cells.removeAll(QString());
        const auto count = [&](const char *pattern) {
            return cells.filter(QRegularExpression(QLatin1StringView(pattern))).size();
        };
        const qsizetype codes = count("[\\d@]|^[A-Za-z]$");
        // Give up if a column mixes ids with other text. That text may be a column title in an
        // unknown language.
        if (codes > 0 && codes < cells.size())
            return {};
        hasWholeNames = hasWholeNames || (codes < cells.size() && 2 * count(" ") >= cells.size());
        heading << QLatin1StringView(codes < cells.size()  ? "Name"
                                     : count("@") > 0      ? "Email"
                                     : count("\\d{3}") > 0 ? "ID number"
                                                           : "");
    }
    const qsizetype names = heading.count(u"Name");
    if (names == 2 && !hasWholeNames)
        heading[heading.indexOf(u"Name")] = QStringLiteral("First name");
    return heading.count(u"Name") <= 1 ? heading : QStringList();
}

RosterTable tableWithoutHeading(QString text, const QString &separators)
{
    // Skip the first line as the document's title if an empty line follows it and it does not look
    // like a student's row.
    constexpr const char *kNoName = "\\S .{0,99}\\d|:";
    static const QRegularExpression title(QStringLiteral("\\A([^;\\t\\n]*)[;\\t]*\\n[,;\\s]*\\n"));
    // A mail program lists its recipients in one line: "Ada <ada@a.org>; Bo <bo@a.org>".
    static const QRegularExpression nextRecipient(
        QStringLiteral("(?m)(<%1>) *[,;] *(?=[^<\\n]*<%1>|$)").arg(kEmailPattern));
    text.replace(nextRecipient, QStringLiteral("\\1\n"));
    const auto top = title.match(text);
    const QString rest = text.mid(top.capturedLength());
    const QString first = withoutListSyntax(top.captured(1));
    const QString others = withoutListSyntax(rest);
    const qsizetype numberSize = studentNumberIn(others).size();
    const bool hasTitle =
        top.hasMatch()
        && (hasTableSyntax(rest)
                ? !hasPattern(top.captured(1), "@|,[^ ,]")
                : hasPattern(first, kNoName) && !hasPattern(withoutStudentNumber(others), kNoName)
                      && (numberSize == 0 || numberSize != studentNumberIn(first).size()));
    if (hasTitle)
        text = rest;
    if (!hasTableSyntax(text))
        return {{QStringLiteral("Name")}, splitIntoCells(text, u'\n'), hasTitle ? 1 : 0};
    // Of the default separators, the comma is tried last, because it may be part of a name.
    const auto separator = std::find_if(separators.begin() + 1, separators.end() - 1,
                                        [&](QChar c) { return text.contains(c); });
    return {guessHeading(splitIntoCells(withoutListSyntax(text), *separator)),
            splitIntoCells(text, *separator), hasTitle ? 1 : 0};
}

void findColumns(RosterTable &table)
{
    const auto firstTitled = [&](const QByteArrayList &patterns) {
        return columnsTitled(table.heading, patterns).mid(0, 1);
    };
    const auto first = firstTitled({kFirstNameTitles});
    const auto last = firstTitled({kLastNameTitles});
    const auto any = firstTitled({kAmbiguousNameTitles});
    const auto whole = firstTitled({kWholeNameTitles, kAmbiguousNameTitles});
    const auto halves = first + last;
    const auto hasHalf = [&](const QStringList &row) {
        return row.value(any.front()).contains(row.value(halves.front()), Qt::CaseInsensitive);
    };
    if (halves.size() == 1 && !any.isEmpty() && whole == any
        && !std::ranges::all_of(table.rows, hasHalf))
        table.nameColumns = first.isEmpty() ? any + last : first + any;
    else
        table.nameColumns = halves.size() == 2 || whole.isEmpty() ? halves : whole;
    table.studentIdColumns = columnsTitled(table.heading, {kIdTitles});

    QStringList others = table.rows.value(0);
    others.resize(table.heading.size());
    for (const qsizetype column : knownColumns(table.heading))
        others[column].clear();
    table.mayHaveUnknownNameColumn =
        halves.size() < 2 && whole.isEmpty()
        && (knownColumns(table.heading).isEmpty() || hasPattern(others.join(u' '), "\\p{L}{2}"));
}

} // namespace

Result<RosterTable> RosterTable::read(QString text)
{
    static const QRegularExpression lineEnd(QStringLiteral("\\r\\n?"));
    static const QRegularExpression preamble(
        QStringLiteral("\\A\\n*(?:(?:```|# [^,;]|\"?(?i)sep=(.)).*\\n)*+\\n*"));
    text.replace(lineEnd, QStringLiteral("\n"));
    if (text.count(u'"') % 2 != 0)
        return Error{"a quotation mark is not closed; correct it, or export the table again"};
    const QString named = preamble.match(text).captured(1);
    text.remove(preamble);
    // Using the line end as the separator reads the text as a single column.
    const QString separators = u'\n' + (named.isEmpty() ? QStringLiteral("\t;|,") : named);
    RosterTable table = tableWithHeading(text, separators);
    if (!table.fileHasHeadingRow)
        table = tableWithoutHeading(text, separators);
    findColumns(table);
    return table;
}

qsizetype RosterTable::column(const QString &title) const
{
    const QString key = normalizedWords(title).join(QString());
    const auto found = std::ranges::find(
        heading, key, [](const QString &one) { return normalizedWords(one).join(QString()); });
    return found == heading.end() ? -1 : found - heading.begin();
}

QString withoutListSyntax(QString text)
{
    static const QRegularExpression marker(QStringLiteral(
        R"((?m)^ *(?:(?:\(?\d{1,4}[.):、] *|\d{1,3} +(?:[-–] +)?)(?=["\p{L}])|[-–*•] +))"));
    static const QRegularExpression address(
        QStringLiteral(R"((?<=[\p{L}\p{M}."])(?: *<%1>| *\(%1\)| +(?:[-–] +)?%1))")
            .arg(kEmailPattern));
    return text.remove(marker).remove(address);
}

QString studentNumberIn(const QString &text)
{
    return studentNumberPattern().match(text).captured(1);
}

QString withoutStudentNumber(QString text)
{
    return text.remove(studentNumberPattern());
}

QString emailAddressIn(const QString &text)
{
    static const QRegularExpression address(kEmailPattern);
    return address.match(text).captured();
}

QStringList normalizedWords(const QString &text, Accents accents)
{
    static const QRegularExpression gap(QStringLiteral("[^\\p{L}\\p{M}\\p{N}]+"));
    constexpr std::array kScriptsWithOptionalMarks{QChar::Script_Latin,    QChar::Script_Greek,
                                                   QChar::Script_Cyrillic, QChar::Script_Arabic,
                                                   QChar::Script_Hebrew,   QChar::Script_Common};
    // Replacements for characters that Unicode normalization leaves unchanged. A stroke or a
    // missing dot becomes a combining mark, so that it counts as an accent. Ligatures are spelled
    // out, and the Romanian comma below a letter becomes a cedilla.
    constexpr std::array<std::pair<char16_t, QStringView>, 9> kSpellings{{{u'ł', u"l\u0337"},
                                                                          {u'ø', u"o\u0338"},
                                                                          {u'đ', u"d\u0335"},
                                                                          {u'ħ', u"h\u0335"},
                                                                          {u'ı', u"i\u0358"},
                                                                          {u'ß', u"ss"},
                                                                          {u'æ', u"ae"},
                                                                          {u'œ', u"oe"},
                                                                          {u'\u0326', u"\u0327"}}};
    QString folded = text.normalized(QString::NormalizationForm_KD).toCaseFolded();
    for (const auto &[letter, spelling] : kSpellings)
        folded.replace(QChar(letter), spelling.toString());
    std::u32string kept;
    bool dropsMarks = true;
    for (const char32_t character : folded.toStdU32String()) {
        const bool isMark = QChar::isMark(character);
        // Each base character decides whether the marks after it are dropped. Marks after a Han
        // character are always dropped, because they only select a variant of its glyph.
        if (!isMark)
            dropsMarks =
                !QChar::isLetter(character) || QChar::script(character) == QChar::Script_Han
                || (accents == Accents::Ignore
                    && std::ranges::contains(kScriptsWithOptionalMarks, QChar::script(character)));
        if (!isMark || !dropsMarks)
            kept += character;
    }
    return QString::fromStdU32String(kept).split(gap, Qt::SkipEmptyParts);
}

} // namespace flotilla::practice
