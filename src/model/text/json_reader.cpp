#include "model/text/json_reader.h"

#include "model/text/phrases.h"
#include "model/text/plain_text.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

constexpr int kMostStrictJsonDepth = 32;
constexpr int kMostTolerantJsonDepth = 512;
constexpr std::size_t kUnicodeEscapeLength = 6;

/// Parses the \uXXXX escape at the start of `text`, and returns its UTF-16 code unit. Returns
/// nothing if `text` does not start with such an escape.
std::optional<char32_t> parseUnicodeEscape(std::string_view text)
{
    if (text.size() < kUnicodeEscapeLength || !text.starts_with("\\u"))
        return std::nullopt;
    std::uint32_t unit = 0;
    const char *end = text.data() + kUnicodeEscapeLength;
    if (std::from_chars(text.data() + 2, end, unit, 16).ptr != end)
        return std::nullopt;
    return unit;
}

bool isHighSurrogate(char32_t unit)
{
    return unit >= 0xd800 && unit < 0xdc00;
}

bool isLowSurrogate(char32_t unit)
{
    return unit >= 0xdc00 && unit < 0xe000;
}

void appendUtf8(std::string &out, char32_t character)
{
    const int following = character < 0x80      ? 0
                          : character < 0x800   ? 1
                          : character < 0x10000 ? 2
                                                : 3;
    const char32_t lead = following == 0 ? 0 : 0xff80U >> following;
    out += static_cast<char>(lead | character >> (6 * following));
    for (int rest = following - 1; rest >= 0; --rest)
        out += static_cast<char>(0x80 | (character >> (6 * rest) & 0x3f));
}

} // namespace

char JsonReader::peek()
{
    if (failed())
        return '\0';
    while (m_at < m_line.size() && (m_line[m_at] == ' ' || m_line[m_at] == '\t'))
        ++m_at;
    return m_at < m_line.size() ? m_line[m_at] : '\0';
}

bool JsonReader::take(char c)
{
    if (peek() != c)
        return false;
    ++m_at;
    return true;
}

void JsonReader::expect(char c)
{
    if (!take(c))
        failAtColumn(phrase("Json", "expected %1").arg(std::string(1, c)));
}

bool JsonReader::consumeNull()
{
    if (peek() != 'n' || !m_line.substr(m_at).starts_with("null"))
        return false;
    if (m_isStrict)
        failAtColumn(phrase(
            "Json", "a trace has no null; leave the field out, or write \"\" for “no server”"));
    else
        m_at += 4;
    return true;
}

bool JsonReader::enter(char bracket)
{
    const bool isObject = bracket == '{';
    if (peek() != bracket)
        failAtColumn(
            phrase("Json", "expected %1").arg(std::string(isObject ? "an object" : "a list")));
    else if (m_depth == (m_isStrict ? kMostStrictJsonDepth : kMostTolerantJsonDepth))
        failHere(phrase("Json", "objects and lists are nested too deeply"));
    if (!take(bracket) || take(isObject ? '}' : ']'))
        return false;
    ++m_depth;
    return true;
}

bool JsonReader::hasMore(char bracket)
{
    if (take(','))
        return true;
    if (!take(bracket))
        expect(m_isStrict ? bracket : ',');
    --m_depth;
    return false;
}

std::int64_t JsonReader::number()
{
    std::int64_t value = 0;
    if (failed() || consumeNull())
        return value;
    const auto [stop, error] =
        std::from_chars(m_line.data() + m_at, m_line.data() + m_line.size(), value);
    if (error != std::errc()) {
        failAtColumn(phrase("Json", "expected a whole number"));
        return 0;
    }
    m_at = static_cast<std::size_t>(stop - m_line.data());
    if (m_at < m_line.size() && m_line[m_at] == '.')
        m_at = std::min(m_line.find_first_not_of("0123456789eE+-", m_at + 1), m_line.size());
    return value;
}

std::uint64_t JsonReader::unsignedNumber()
{
    std::uint64_t value = 0;
    const bool beginsWithZero = peek() == '0';
    const char *begin = m_line.data() + m_at;
    const char *end = m_line.data() + m_line.size();
    const auto [stop, error] = std::from_chars(begin, end, value);
    if (error == std::errc::result_out_of_range)
        failAtColumn(phrase("Json", "this number is too large"));
    else if (error != std::errc() || (beginsWithZero && stop - begin > 1))
        failAtColumn(
            phrase("Json", "expected a string in quotes, a whole number, true, false, [ or {"));
    if (failed())
        return 0;
    m_at += static_cast<std::size_t>(stop - begin);
    if (stop != end && (*stop == '.' || *stop == 'e' || *stop == 'E'))
        failAtColumn(phrase("Json", "a trace has whole numbers only"));
    return value;
}

bool JsonReader::flag()
{
    if (failed() || consumeNull())
        return false;
    const std::string_view rest = m_line.substr(m_at);
    const bool isTrue = rest.starts_with("true");
    if (isTrue || rest.starts_with("false"))
        m_at += isTrue ? 4 : 5;
    else
        failAtColumn(m_isStrict ? phrase("Json", "a string must be in quotes")
                                : phrase("Json", "expected true or false"));
    return isTrue;
}

std::string_view JsonReader::rawText()
{
    if (!take('"')) {
        if (m_isStrict || !consumeNull())
            expect('"');
        return {};
    }
    const std::size_t begin = m_at;
    std::size_t end = begin;
    bool isPlain = true;
    bool hasEscapes = false;
    for (; end < m_line.size() && m_line[end] != '"'; ++end) {
        if (isPlainJson(m_line[end]))
            continue;
        isPlain = false;
        if (m_line[end] == '\\') {
            hasEscapes = true;
            ++end;
        }
    }
    const bool isClosed = end < m_line.size();
    if (m_isStrict ? !isPlain : hasEscapes && isClosed)
        checkStringCharacters();
    if (m_isStrict && failed())
        return {};
    m_at = std::min(end + 1, m_line.size());
    if (!isClosed)
        failHere(m_isStrict ? phrase("Json", "the closing \" of this string is missing")
                            : phrase("Json", "a text has no closing \""));
    return failed() ? std::string_view() : m_line.substr(begin, end - begin);
}

void JsonReader::checkStringCharacters()
{
    while (!failed() && m_at < m_line.size() && m_line[m_at] != '"') {
        if (m_line[m_at] == '\\')
            checkEscape();
        else if (static_cast<unsigned char>(m_line[m_at]) < 0x20)
            failHere(phrase("Json", "control character in a string; write it as \\u00XX"));
        else if (const std::size_t length = utf8Length(m_line.substr(m_at)); length > 0)
            m_at += length;
        else
            failHere(phrase("Json", "these bytes are not UTF-8; save the file as UTF-8"));
    }
}

void JsonReader::checkEscape()
{
    const char letter = m_at + 1 < m_line.size() ? m_line[m_at + 1] : '\0';
    if (std::string_view("\"\\/bfnrt").contains(letter)) {
        m_at += 2;
        return;
    }
    if (letter != 'u')
        return failHere(phrase("Json", "unknown escape sequence; for a backslash write \\\\"));
    const auto unit = parseUnicodeEscape(m_line.substr(m_at));
    if (!unit)
        return failHere(phrase("Json", "\\u needs four hexadecimal digits"));
    if (isHighSurrogate(*unit))
        m_at += kUnicodeEscapeLength;
    // A high surrogate must be followed by a low surrogate, and a low surrogate must not appear
    // alone.
    if (isHighSurrogate(*unit)
        != isLowSurrogate(parseUnicodeEscape(m_line.substr(m_at)).value_or(0)))
        return failHere(
            phrase("Json", "this \\u has one half of a surrogate pair; write both halves"));
    m_at += kUnicodeEscapeLength;
}

std::string JsonReader::unescaped(std::string_view raw)
{
    std::string out(raw.substr(0, raw.find('\\')));
    const auto takeUnit = [&raw] {
        const char32_t unit = parseUnicodeEscape(raw).value_or(0);
        raw.remove_prefix(kUnicodeEscapeLength);
        return unit;
    };
    for (raw.remove_prefix(out.size()); !raw.empty();) {
        if (raw[0] != '\\') {
            out += raw[0];
            raw.remove_prefix(1);
        } else if (raw[1] != 'u') {
            const std::size_t control = std::string_view("bfnrt").find(raw[1]);
            out += control == std::string_view::npos ? raw[1] : "\b\f\n\r\t"[control];
            raw.remove_prefix(2);
        } else if (const char32_t unit = takeUnit(); isHighSurrogate(unit)) {
            appendUtf8(out, 0x10000 + ((unit - 0xd800) << 10) + (takeUnit() - 0xdc00));
        } else {
            appendUtf8(out, unit);
        }
    }
    return out;
}

std::string JsonReader::valueAsText()
{
    if (peek() == '"')
        return text();
    const std::size_t begin = m_at;
    skip();
    return std::string(m_line.substr(begin, m_at - begin));
}

void JsonReader::skip()
{
    const char next = peek();
    if (next == '{')
        object([this](std::string_view) { skip(); });
    else if (next == '[')
        array([this](std::size_t) { skip(); });
    else if (next == '"')
        rawText();
    else if (next == 't' || next == 'f')
        flag();
    else if (!m_isStrict && std::string_view("-0123456789NI").contains(next))
        // Skip a number, NaN or Infinity.
        m_at = std::min(m_line.find_first_of(",]} \t", m_at), m_line.size());
    else
        number();
}

void JsonReader::finish()
{
    m_isValueComplete = !failed();
    if (peek() == '\0' && (!m_isStrict || m_at == m_line.size()))
        return;
    failAtColumn(
        m_isStrict ? phrase(
            "Json", "unexpected text after the JSON object; put each object on its own line")
                   : phrase("Json", "there is more text behind the JSON object"));
}

void JsonReader::fail(std::string problem)
{
    if (!failed())
        m_problem = std::move(problem);
}

void JsonReader::failAtColumn(const std::string &problem)
{
    fail(phrase("Json", "column %1: %2").arg(std::to_string(m_at + 1), problem));
}

void JsonReader::failHere(const std::string &problem)
{
    m_isStrict ? failAtColumn(problem) : fail(problem);
}

bool JsonReader::isCutOff() const
{
    // The longest token that can be cut in two is an escaped pair of surrogates.
    constexpr std::size_t kLongestPartialToken = 2 * kUnicodeEscapeLength - 1;
    const std::size_t rest = m_line.size() - m_at;
    if (!m_isStrict)
        return failed() && rest == 0;
    return failed() && m_at > 0 && !m_isValueComplete
           && (rest == 0 || (rest <= kLongestPartialToken && !m_line.ends_with('}')));
}

} // namespace flotilla
