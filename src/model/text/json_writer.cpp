#include "model/text/json_writer.h"

#include "model/text/plain_text.h"

#include <algorithm>
#include <cstdint>

namespace flotilla {

namespace {

void appendJsonEscape(std::string &out, char c)
{
    constexpr std::string_view kHex = "0123456789abcdef";
    out += '\\';
    if (c == '"' || c == '\\') {
        out += c;
    } else if (c == '\n' || c == '\t') {
        out += c == '\n' ? 'n' : 't';
    } else {
        out += "u00";
        out += kHex[static_cast<std::uint8_t>(c) >> 4];
        out += kHex[static_cast<std::uint8_t>(c) & 0xf];
    }
}

} // namespace

JsonWriter &JsonWriter::key(std::string_view name)
{
    value(name);
    m_out += ':';
    return *this;
}

JsonWriter &JsonWriter::value(std::string_view text)
{
    // Most strings are short and need no escapes. They are appended in one piece.
    std::array<char, 64> quoted{};
    if (text.size() + 2 > quoted.size())
        return writeEscapedString(text);
    char *end = quoted.data();
    *end++ = '"';
    for (const char c : text) {
        if (!isPlainJson(c))
            return writeEscapedString(text);
        *end++ = c;
    }
    *end++ = '"';
    return writeToken({quoted.data(), end});
}

JsonWriter &JsonWriter::writeEscapedString(std::string_view text)
{
    writeToken("\"");
    while (!text.empty()) {
        const std::size_t length = utf8Length(text);
        if (isPlainJson(text.front()))
            m_out += text.front();
        else if (length > 1)
            m_out.append(text.substr(0, length));
        else if (length == 1)
            appendJsonEscape(m_out, text.front());
        else
            m_out += "\xef\xbf\xbd";
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    m_out += '"';
    return *this;
}

} // namespace flotilla
