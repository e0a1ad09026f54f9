#include "text/plain_text.h"

#include "text/json.h"

#include <cstdint>
#include <cstdio>

namespace flotilla {

namespace {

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

} // namespace

std::string plainText(std::string_view text)
{
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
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

} // namespace flotilla
