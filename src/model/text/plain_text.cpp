#include "model/text/plain_text.h"

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <utility>

namespace flotilla {

namespace {

std::uint8_t byteAt(std::string_view text, std::size_t at)
{
    return at < text.size() ? static_cast<std::uint8_t>(text[at]) : std::uint8_t{0};
}

bool isBetween(std::uint8_t byte, int low, int high)
{
    return byte >= low && byte <= high;
}

char32_t characterIn(std::string_view utf8)
{
    const auto byte = [&](std::size_t at) { return static_cast<std::uint8_t>(utf8[at]); };
    if (utf8.size() == 1)
        return byte(0);
    char32_t character = byte(0) & (0x7f >> utf8.size());
    for (std::size_t i = 1; i < utf8.size(); ++i)
        character = character << 6 | (byte(i) & 0x3f);
    return character;
}

bool doesSomething(char32_t c)
{
    const auto isFrom = [c](char32_t first, char32_t last) { return c >= first && c <= last; };
    return c < 0x20 || isFrom(0x7f, 0x9f)                                    // control characters
           || c == 0x61c || isFrom(0x200e, 0x200f) || isFrom(0x2028, 0x202e) // ends and directions
           || isFrom(0x2066, 0x2069);
}

/// True if the byte at `at` belongs to a number such as -5, 1.250,50, 10 000 or 12:30.
bool isByteOfNumber(std::string_view text, std::size_t at)
{
    const auto isDigit = [text](std::size_t place) {
        return isBetween(byteAt(text, place), '0', '9');
    };
    if (!isDigit(at + 1) || isDigit(at))
        return isDigit(at);
    if (at == 0 || !isDigit(at - 1))
        return text[at] == '-';
    return text[at] == ' ' ? isDigit(at + 2) && isDigit(at + 3)
                           : std::string_view(".,:/-'").contains(text[at]);
}

/// Returns the beginning and the end of the number that a cut at `at` would split. Returns `at`
/// twice if it splits no number, or a number of more than `longest` bytes.
std::pair<std::size_t, std::size_t> numberAroundCut(std::string_view text, std::size_t at,
                                                    std::size_t longest)
{
    std::size_t from = at;
    std::size_t to = at;
    while (to - from <= longest && from > 0 && isByteOfNumber(text, from - 1))
        --from;
    while (to - from <= longest && isByteOfNumber(text, to))
        ++to;
    return from < at && at < to && to - from <= longest ? std::pair(from, to) : std::pair(at, at);
}

std::size_t &charactersOfThread()
{
    thread_local std::size_t characters = kShownCharacters;
    return characters;
}

} // namespace

SentenceRoom::SentenceRoom(std::size_t characters)
    : m_outer(std::exchange(charactersOfThread(), characters))
{
}

SentenceRoom::~SentenceRoom()
{
    charactersOfThread() = m_outer;
}

std::size_t SentenceRoom::characters()
{
    return charactersOfThread();
}

bool hasEllipsis(std::string_view text)
{
    return text.contains("…");
}

/// Unicode 15, table 3-7: the second byte's range keeps out overlong forms, surrogates and what
/// lies beyond U+10FFFF.
std::size_t utf8Length(std::string_view text)
{
    if (text.empty())
        return 0;
    const std::uint8_t first = byteAt(text, 0);
    const std::uint8_t second = byteAt(text, 1);
    const bool thirdFits = isBetween(byteAt(text, 2), 0x80, 0xbf);
    if (first < 0x80)
        return 1;
    if (isBetween(first, 0xc2, 0xdf))
        return isBetween(second, 0x80, 0xbf) ? 2 : 0;
    if (isBetween(first, 0xe0, 0xef)) {
        const int low = first == 0xe0 ? 0xa0 : 0x80;
        const int high = first == 0xed ? 0x9f : 0xbf;
        return isBetween(second, low, high) && thirdFits ? 3 : 0;
    }
    if (isBetween(first, 0xf0, 0xf4)) {
        const int low = first == 0xf0 ? 0x90 : 0x80;
        const int high = first == 0xf4 ? 0x8f : 0xbf;
        const bool fourthFits = isBetween(byteAt(text, 3), 0x80, 0xbf);
        return isBetween(second, low, high) && thirdFits && fourthFits ? 4 : 0;
    }
    return 0;
}

std::string plainText(std::string_view text)
{
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        std::size_t printable = 0;
        while (isBetween(byteAt(text, printable), 0x20, 0x7e))
            ++printable;
        if (printable > 0) {
            out += text.substr(0, printable);
            text.remove_prefix(printable);
            continue;
        }
        const std::size_t length = utf8Length(text);
        const std::string_view shown = text.substr(0, length);
        const char32_t character = length == 0 ? 0 : characterIn(shown);
        if (length == 0) {
            out += "\xef\xbf\xbd";
        } else if (character == U'\n') {
            out += "\\n";
        } else if (character == U'\t') {
            out += "\\t";
        } else if (doesSomething(character)) {
            char escaped[8];
            std::snprintf(escaped, sizeof escaped, "\\u%04x", static_cast<unsigned>(character));
            out += escaped;
        } else {
            out += shown;
        }
        text.remove_prefix(length > 0 ? length : 1);
    }
    return out;
}

std::string beginningOf(std::string_view text, std::size_t characters)
{
    std::string_view rest = text;
    for (std::size_t shown = 0; shown < characters && !rest.empty(); ++shown)
        rest.remove_prefix(std::max<std::size_t>(utf8Length(rest), 1));
    return plainText(text.substr(0, text.size() - rest.size())) + (rest.empty() ? "" : "…");
}

std::string shortenedText(std::string_view text, std::size_t characters)
{
    const auto bytesOfFirst = [text](std::size_t count) {
        std::size_t bytes = 0;
        for (; count > 0 && bytes < text.size(); --count)
            bytes += std::max<std::size_t>(utf8Length(text.substr(bytes)), 1);
        return bytes;
    };
    if (text.size() <= characters || bytesOfFirst(characters) == text.size())
        return plainText(text);
    const std::size_t last = characters * 2 / 5;
    std::size_t first = bytesOfFirst(characters - last - 1);
    std::size_t end = text.size();
    for (std::size_t count = 0; count < last && end > first; ++count)
        for (int bytes = 0; bytes < 4 && end > first; ++bytes)
            if ((static_cast<unsigned char>(text[--end]) & 0xC0U) != 0x80U)
                break;
    // A few characters are left out with the middle, if that keeps the words whole.
    if (const auto space = text.rfind(' ', first - 1);
        text[first] != ' ' && space < first && first - space <= 4)
        first = space + 1;
    if (const auto space = text.find(' ', end); text[end - 1] != ' ' && space - end < last / 2)
        end = space;
    // A cut number would read as another amount.
    first = numberAroundCut(text, first, last).second;
    end = numberAroundCut(text, end, last).first;
    if (first >= end)
        return plainText(text);
    return plainText(text.substr(0, first)) + "…" + plainText(text.substr(end));
}

std::string commandWords(std::string_view command)
{
    return '"' + shortenedText(command) + '"';
}

std::string tracedCommand(std::string_view command)
{
    return '"' + beginningOf(command, 40) + '"';
}

std::string joinedWords(const std::vector<std::string> &texts, const char *separator)
{
    std::string all;
    for (const std::string &text : texts)
        all += all.empty() || text.empty() ? text : separator + text;
    return all;
}

} // namespace flotilla
