#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace flotilla {

/// Reads one line of JSON from left to right.
///
/// After the first error the functions that read a value return an empty one, and problem()
/// describes that error.
class JsonReader {
public:
    enum class Mode {
        /// For input such as the recordings of other programs. text(), number() and flag() read
        /// null as "", 0 and false.
        Tolerant,
        /// For traces. The text must be UTF-8, null is an error, and every syntax error names its
        /// column.
        Strict
    };

    JsonReader(std::string_view line, Mode mode) : m_line(line), m_isStrict(mode == Mode::Strict) {}

    /// Reads an object, and calls visit(key) for each member. `visit` must read or skip the
    /// member's value.
    template <typename Visit>
    void object(const Visit &visit)
    {
        for (bool more = enter('{'); more; more = hasMore('}')) {
            const std::string key = text();
            expect(':');
            if (!failed())
                visit(std::string_view(key));
        }
    }
    /// Reads an array, and calls visit(position) for each item, counting from 0. `visit` must read
    /// or skip the item.
    template <typename Visit>
    void array(const Visit &visit)
    {
        std::size_t position = 0;
        for (bool more = enter('['); more; more = hasMore(']'))
            visit(position++);
    }
    /// Reads a number, which may be negative. Of a number with a decimal point, returns the part
    /// before the point.
    std::int64_t number();
    /// Reads a number without sign, point, exponent or leading zeros.
    std::uint64_t unsignedNumber();
    std::string text() { return unescaped(rawText()); }
    bool flag();
    /// Reads a value of any type. Returns the content if the value is a string, and otherwise the
    /// value's JSON text.
    std::string valueAsText();
    void skip();
    /// Records an error if more text follows on the line.
    void finish();

    /// Records `problem` as the error, unless an earlier error has been recorded.
    void fail(std::string problem);
    [[nodiscard]] bool failed() const { return !m_problem.empty(); }
    [[nodiscard]] const std::string &problem() const { return m_problem; }
    /// True if the error looks like the result of a truncated line.
    [[nodiscard]] bool isCutOff() const;

private:
    friend class JsonLine;

    /// Consumes the opening `bracket`, and returns true if an item follows. For an empty object or
    /// array, also consumes the closing bracket and returns false. Also returns false after an
    /// error.
    bool enter(char bracket);
    /// Consumes a comma and returns true, or consumes the closing `bracket` and returns false. If
    /// neither follows, records an error and returns false.
    bool hasMore(char bracket);
    /// Reads a string, and returns the text between its quotes with the escapes still in it.
    std::string_view rawText();
    [[nodiscard]] static std::string unescaped(std::string_view raw);
    void checkStringCharacters();
    void checkEscape();
    /// Skips blanks, and returns the next character without consuming it. Returns 0 at the end of
    /// the line and after an error.
    char peek();
    bool take(char c);
    void expect(char c);
    bool consumeNull();
    void failAtColumn(const std::string &problem);
    /// Records `problem` as the error. In strict mode, the message also names the current column.
    void failHere(const std::string &problem);

    std::string_view m_line;
    bool m_isStrict;
    std::size_t m_at = 0;
    int m_depth = 0;
    bool m_isValueComplete = false; ///< True if finish() was reached without an error.
    std::string m_problem;
};

} // namespace flotilla
