#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <concepts>
#include <string>
#include <string_view>
#include <type_traits>

namespace flotilla {

/// Appends compact JSON to a string, and adds the commas.
///
///     JsonWriter json(out);
///     json.object([&] { json.field("ok", true).key("ids").array([&] { json.value(7); }); });
///
/// The writer keeps no state besides the string, so several writers can append to the same string.
class JsonWriter {
public:
    explicit JsonWriter(std::string &out) : m_out(out) {}

    /// Writes a string. Bytes that are not UTF-8 become U+FFFD.
    JsonWriter &value(std::string_view text);
    /// Writes a number, true or false.
    template <std::integral Number>
    JsonWriter &value(Number number)
    {
        if constexpr (std::is_same_v<Number, bool>) {
            return writeToken(number ? "true" : "false");
        } else {
            std::array<char, 24> digits{};
            return writeToken(
                {digits.data(), std::to_chars(digits.data(), &digits.back(), number).ptr});
        }
    }
    /// Writes the key of the next value.
    JsonWriter &key(std::string_view name);
    /// Writes a key that is a string literal and needs no escapes. This is a fast path, because a
    /// trace has millions of such keys.
    template <std::size_t size>
    JsonWriter &key(const char (&name)[size])
    {
        std::array<char, size + 3> text{',', '"'};
        std::copy_n(name, size - 1, &text[2]);
        text[size + 1] = '"';
        text[size + 2] = ':';
        m_out += std::string_view(text.data(), text.size()).substr(needsComma() ? 0 : 1);
        return *this;
    }
    template <typename Name, typename Value>
    JsonWriter &field(const Name &name, const Value &content)
    {
        return key(name).value(content);
    }
    /// Writes an object; writeFields() writes its content.
    template <typename Write>
    JsonWriter &object(const Write &writeFields)
    {
        return writeEnclosed('{', writeFields, '}');
    }
    /// Writes an array; writeItems() writes its content.
    template <typename Write>
    JsonWriter &array(const Write &writeItems)
    {
        return writeEnclosed('[', writeItems, ']');
    }

private:
    [[nodiscard]] bool needsComma() const
    {
        const char last = m_out.empty() ? '\n' : m_out.back();
        return last != ':' && last != '{' && last != '[' && last != ',' && last != '\n';
    }
    /// Appends `json` unchanged, with a comma in front if it follows another value.
    JsonWriter &writeToken(std::string_view json)
    {
        if (needsComma())
            m_out += ',';
        m_out += json;
        return *this;
    }
    JsonWriter &writeEscapedString(std::string_view text);
    template <typename Write>
    JsonWriter &writeEnclosed(char open, const Write &writeContent, char close)
    {
        writeToken({&open, 1});
        writeContent();
        m_out += close;
        return *this;
    }

    std::string &m_out;
};

} // namespace flotilla
