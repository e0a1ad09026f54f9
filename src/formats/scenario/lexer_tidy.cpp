#include "formats/scenario/lexer_tidy.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string_view>

namespace flotilla {

namespace {

/// An opening quotation mark and the marks that close it. `fallbackClosers` are tried if no mark
/// from `closers` closes the string.
struct QuoteStyle {
    char16_t opener;
    std::u16string_view closers;
    std::u16string_view fallbackClosers;
};
constexpr std::u16string_view kDoubleQuotes = u"\"\u201c\u201d\u201e\u201f\uff02";
constexpr std::u16string_view kSingleQuotes = u"'\u2018\u2019\u201a\u201b`\u00b4\uff07";
constexpr std::array<QuoteStyle, 20> kQuoteStyles{{
    {u'"', u"\"", kDoubleQuotes},
    {u'\u201c', u"\u201d", kDoubleQuotes},       // “ ”
    {u'\u201d', u"\u201d", kDoubleQuotes},       // ” ”
    {u'\u201e', u"\u201c\u201d", kDoubleQuotes}, // „ “
    {u'\u201f', u"\u201d", kDoubleQuotes},
    {u'\uff02', u"\uff02", kDoubleQuotes}, // full width
    {u'\u00ab', u"\u00bb", {}},            // « »
    {u'\u00bb', u"\u00ab\u00bb", {}},      // » «
    {u'\u2039', u"\u203a", {}},            // ‹ ›
    {u'\u203a', u"\u2039\u203a", {}},
    {u'\u300c', u"\u300d", {}}, // 「 」
    {u'\u300e', u"\u300f", {}}, // 『 』
    {u'\u301d', u"\u301e\u301f", {}},
    {u'\'', u"'", kSingleQuotes},
    {u'\u2018', u"\u2019", kSingleQuotes}, // ‘ ’
    {u'\u2019', u"\u2019", kSingleQuotes},
    {u'\u201a', u"\u2018\u2019", kSingleQuotes}, // ‚ ‘
    {u'\u201b', u"\u2019", kSingleQuotes},
    {u'\uff07', u"\uff07", kSingleQuotes},
    {u'`', u"`'", kSingleQuotes},
}};

/// True for invisible characters: zero-width characters, direction marks, soft hyphens, byte-order
/// marks and variation selectors.
bool isInvisible(QChar c)
{
    return c.category() == QChar::Other_Format || (c >= u'\ufe00' && c <= u'\ufe0f');
}

/// Returns the scenario language's equivalent of `c`, such as "-" for a typographic dash, or "" for
/// an invisible character. Returns `c` itself if no replacement is known. Typographic quotes are
/// left to NormalizedLine.
QString plainEquivalentOf(QChar c)
{
    if (c.isSpace())
        return QStringLiteral(" ");
    if (isInvisible(c))
        return {};
    if (c >= u'\uff01' && c <= u'\uff5e') // full width
        return QChar(c.unicode() - u'\uff01' + u'!');
    if ((c >= u'\u2010' && c <= u'\u2015') || c == u'\u2212')
        return QStringLiteral("-");
    switch (c.unicode()) {
    case u'\u3001': // 、
        return QStringLiteral(",");
    case u'\u2025':
    case u'\u2026': // …
        return QStringLiteral("..");
    case u'\u2264':
        return QStringLiteral("<=");
    case u'\u2265':
        return QStringLiteral(">=");
    default:
        return c;
    }
}

/// A copy of a line in which common typographic characters are replaced by plain ones, except
/// inside quoted strings. The trailing comment is removed. The copy remembers the original column
/// of each character, for error messages.
class NormalizedLine {
public:
    explicit NormalizedLine(const QString &line) : m_line(line)
    {
        while (m_position < m_line.size() && !isAtComment())
            if (const QuoteStyle *quotes = openingQuote())
                copyQuotedText(*quotes);
            else
                appendOutput(plainEquivalentOf(takeChar()));
        m_originalColumns.push_back(m_column);
    }

    [[nodiscard]] const QString &text() const { return m_text; }
    [[nodiscard]] int originalColumn(int column) const
    {
        const auto place = static_cast<std::size_t>(std::max(column, 1) - 1);
        return m_originalColumns[std::min(place, m_originalColumns.size() - 1)];
    }

private:
    [[nodiscard]] QChar currentChar() const { return m_line[m_position]; }
    [[nodiscard]] bool isAtComment() const
    {
        return currentChar() == u'#' || currentChar() == u'\uff03';
    }
    QChar takeChar()
    {
        m_lastTakenColumn = m_column;
        m_column += currentChar().isHighSurrogate() ? 0 : 1;
        return m_line[m_position++];
    }
    void appendOutput(const QString &characters)
    {
        for (const QChar c : characters) {
            m_text += c;
            if (!c.isLowSurrogate())
                m_originalColumns.push_back(m_lastTakenColumn);
        }
    }

    /// Returns the quote style that opens at the current position, or nullptr. Inside a word, only
    /// a straight double quote opens a string; other marks may be apostrophes there.
    [[nodiscard]] const QuoteStyle *openingQuote() const
    {
        const auto found = std::ranges::find(kQuoteStyles, currentChar(), &QuoteStyle::opener);
        const bool beginsWord = m_text.isEmpty() || QStringView(u" ,={}").contains(m_text.back());
        return found != kQuoteStyles.end() && (beginsWord || currentChar() == u'"') ? &*found
                                                                                    : nullptr;
    }

    [[nodiscard]] bool endsWord(qsizetype at) const
    {
        while (at < m_line.size() && isInvisible(m_line[at]))
            ++at;
        if (at >= m_line.size())
            return true;
        const QString after = plainEquivalentOf(m_line[at]);
        return QStringView(u" ,#{}").contains(after.front());
    }

    /// Returns the position of the mark that closes the string that opens at m_position, or -1.
    /// This is the first unescaped character that is in `marks`. Unless `anywhere` is set, the mark
    /// must also be at the end of a word.
    [[nodiscard]] qsizetype findClosingQuote(std::u16string_view marks, bool anywhere) const
    {
        for (qsizetype at = m_position + 1; at < m_line.size(); ++at)
            if (m_line[at] == u'\\')
                ++at;
            else if (marks.find(m_line[at].unicode()) != std::u16string_view::npos
                     && (anywhere || endsWord(at + 1)))
                return at;
        return -1;
    }

    /// Copies the quoted string at m_position to the output, enclosed in straight double quotes. If
    /// the string is never closed, its opening mark is treated as an ordinary character, unless it
    /// is a straight double quote.
    void copyQuotedText(const QuoteStyle &quotes)
    {
        qsizetype end = findClosingQuote(quotes.closers, quotes.opener == u'"');
        if (end < 0)
            end = findClosingQuote(quotes.fallbackClosers, false);
        if (end < 0 && quotes.opener != u'"')
            return appendOutput(plainEquivalentOf(takeChar()));
        takeChar();
        appendOutput(QStringLiteral("\""));
        while (m_position < m_line.size() && m_position != end) {
            const QChar c = takeChar();
            if (c == u'\\' && m_position < m_line.size()) {
                const QChar escaped = currentChar();
                const bool isMark =
                    kDoubleQuotes.find(escaped.unicode()) != kDoubleQuotes.npos
                    || quotes.closers.find(escaped.unicode()) != quotes.closers.npos;
                if (!isMark || escaped == u'"')
                    appendOutput(c);
                appendOutput(takeChar());
            } else {
                appendOutput(c == u'"' ? QStringLiteral("\\\"") : QString(c));
            }
        }
        if (m_position == end) {
            takeChar();
            appendOutput(QStringLiteral("\""));
        }
    }

    const QString &m_line;
    qsizetype m_position = 0;
    int m_column = 1;          ///< The original column of the character at m_position.
    int m_lastTakenColumn = 1; ///< The original column of the character that was taken last.
    QString m_text;
    std::vector<int> m_originalColumns;
};

bool matches(const QString &text, const QRegularExpression &expression)
{
    return expression.match(text).hasMatch();
}

bool endsInNumber(const QString &text)
{
    static const QRegularExpression number(QStringLiteral("(^|=|\\.\\.|-)\\d+([.,]\\d+)?$"));
    return matches(text, number);
}

bool isTimeUnitWord(const QString &text)
{
    static const QRegularExpression unit(
        QStringLiteral(
            "^(u|\u00b5|\u03bc|m)?s(ec(ond)?s?)?$|^(milli|micro)seconds?$|^min(ute)?s?$"),
        QRegularExpression::CaseInsensitiveOption);
    return matches(text, unit);
}

/// True if the adjacent words `left` and `right` were probably meant as one word, as in `2 s` or
/// `seed = 7`.
bool belongTogether(const Word &left, const Word &right)
{
    static const QRegularExpression sign(QStringLiteral("^(\\.\\.+|-|[<>=]=?|=[<>])$"));
    static const QRegularExpression endsInSign(QStringLiteral("^[\\w.]+([<>=]=?|=[<>])$"),
                                               QRegularExpression::UseUnicodePropertiesOption);
    static const QRegularExpression beginsWithSign(QStringLiteral("^([<>=]=?|=[<>]).+$"));
    static const QRegularExpression endsInDots(QStringLiteral("\\d[a-z]*(\\.\\.+|-)$"));
    const auto isBrace = [](const Word &w) { return w.is(u"{") || w.is(u"}"); };
    if (left.isText() || isBrace(left) || isBrace(right) || right.option)
        return false;
    if (left.option && left.raw.endsWith(u','))
        return true; // A list with spaces, as in `voters=S1, S2`.
    if (right.isText())
        return left.option && left.raw.endsWith(u'=');
    // Do not join `messages` to a comparison sign: in `messages <= 10`, that space is required.
    const bool isCount = left.is(u"messages");
    return (endsInNumber(left.raw) && isTimeUnitWord(right.raw))
           || (!isCount && (matches(right.raw, sign) || matches(right.raw, beginsWithSign)))
           || (!matches(left.raw, sign) && matches(left.raw, endsInSign))
           || (matches(left.raw, endsInDots) && right.raw.front().isLetterOrNumber());
}

/// Splits `piece`, a part of a line that begins at `column`, into words. Returns an empty list if
/// the lexer rejects it.
std::vector<Word> splitPieceAt(const QString &piece, int column)
{
    auto split = splitLine(piece);
    auto *words = std::get_if<std::vector<Word>>(&split);
    if (!words)
        return {};
    for (Word &word : *words) {
        word.column += column - 1;
        for (Value &value : word.values)
            value.column += column - 1;
    }
    return std::move(*words);
}

/// Splits `word` if it was meant as several words: `S1,S2` becomes `S1 S2`, and `leaders=1` becomes
/// `leaders 1`. The trailing comma of `S1,` is dropped. A number with a decimal comma, such as
/// `1,5s`, stays whole.
std::vector<Word> splitCompoundWord(const Word &word)
{
    static const QRegularExpression count(
        QStringLiteral("^(?:(leaders|committed|applied|inflight)=|(committed|applied)>="
                       "|(messages)(?=[<>=]))(.+)$"));
    const auto plain = [](const QString &text, int column) {
        return Word{column, text, false, {}, {{text, false, column}}};
    };
    if (const auto match = count.match(word.raw); match.hasMatch())
        return {plain(match.captured(1) + match.captured(2) + match.captured(3), word.column),
                plain(match.captured(4), word.column + static_cast<int>(match.capturedStart(4)))};
    static const QRegularExpression listed(QStringLiteral("\\p{L}[^,]*,|,\\D|,$"));
    if (word.option || word.isText() || !matches(word.raw, listed))
        return {word};
    std::vector<Word> words;
    for (const Value &value : word.values)
        if (!value.text.isEmpty() || value.quoted)
            words.push_back({value.column, value.text, false, {}, {value}});
    return words;
}

/// Joins the words that were meant as one word, and splits those that were meant as several.
std::vector<Word> regroupWords(const std::vector<Word> &typed)
{
    std::vector<Word> words;
    for (const Word &word : typed) {
        const bool joins = !words.empty() && belongTogether(words.back(), word);
        if (!joins) {
            words.push_back(word);
            continue;
        }
        const auto both = splitPieceAt(words.back().raw + word.raw, words.back().column);
        if (both.size() == 1)
            words.back() = both.front();
        else
            words.push_back(word);
    }
    const QString verb = words.empty() ? QString() : words.front().raw.toLower();
    // In `set` and `cluster` lines, `inflight=8` is an option and must not be split.
    const bool hasOptions = verb == u"set" || verb == u"cluster";
    std::vector<Word> result;
    for (const Word &word : words)
        if (hasOptions && word.key == u"inflight")
            result.push_back(word);
        else
            for (const Word &one : splitCompoundWord(word))
                result.push_back(one);
    return result;
}

} // namespace

std::variant<std::vector<Word>, Complaint> splitAsMeant(const QString &line)
{
    const NormalizedLine tidied(line);
    auto split = splitLine(tidied.text());
    if (auto *complaint = std::get_if<Complaint>(&split)) {
        complaint->column = tidied.originalColumn(complaint->column);
        return split;
    }
    auto &words = std::get<std::vector<Word>>(split);
    for (Word &word : words) {
        word.column = tidied.originalColumn(word.column);
        for (Value &value : word.values)
            value.column = tidied.originalColumn(value.column);
    }
    return regroupWords(words);
}

} // namespace flotilla
