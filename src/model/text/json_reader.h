#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace flotilla {

/// Reads one line of JSON from left to right.
///
/// After the first error every function returns an empty value, and problem() describes the error.
class JsonReader {
public:
    enum class Mode {
        /// For recordings, which other programs write: null is read as an empty value, numbers may
        /// be negative, and digits after a point are ignored.
        Tolerant,
        /// For traces: UTF-8 only, no null, and every syntax error names its column.
        Strict
    };

    JsonReader(std::string_view line, Mode mode) : m_line(line), m_isStrict(mode == Mode::Strict) {}

    /// Calls visit(key) for each member. It must read or skip the value.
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
    /// Calls visit(position) for each item, counted from 0. It must read or skip the item.
    template <typename Visit>
    void array(const Visit &visit)
    {
        std::size_t position = 0;
        for (bool more = enter('['); more; more = hasMore(']'))
            visit(position++);
    }
    std::int64_t number();
    /// Reads a number without sign, point, exponent or leading zeros.
    std::uint64_t unsignedNumber();
    std::string text() { return unescaped(rawText()); }
    bool flag();
    /// Returns the characters of a string, or any other value as it is written.
    std::string valueAsText();
    void skip();
    /// Fails unless the line ends here.
    void finish();

    /// Keeps the problem, unless there is an earlier one.
    void fail(std::string problem);
    [[nodiscard]] bool failed() const { return !m_problem.empty(); }
    [[nodiscard]] const std::string &problem() const { return m_problem; }
    /// True if the problem is that the line ends too early.
    [[nodiscard]] bool isCutOff() const;

private:
    friend class JsonLine;

    /// Reads an opening bracket. Returns false if the object or array is empty, and reads its end.
    bool enter(char bracket);
    /// Reads a comma and returns true, or reads the closing bracket.
    bool hasMore(char bracket);
    /// Returns a string as it is written, without its quotes.
    std::string_view rawText();
    [[nodiscard]] static std::string unescaped(std::string_view raw);
    void checkStringCharacters();
    void checkEscape();
    /// Skips blanks and returns the next character; 0 at the end and after an error.
    char peek();
    bool take(char c);
    void expect(char c);
    bool consumeNull();
    void failAtColumn(const std::string &problem);
    /// Names the column in strict mode only.
    void failHere(const std::string &problem);

    std::string_view m_line;
    bool m_isStrict;
    std::size_t m_at = 0;
    int m_depth = 0;
    bool m_isValueComplete = false; ///< finish() was reached without an error
    std::string m_problem;
};

} // namespace flotilla
