#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace flotilla {

/// Reads a line of JSON once, from left to right. Other than in a trace, numbers may be negative and
/// values null, since the programs that are recorded have such numbers.
///
/// After a mistake every function returns an empty value, and problem() says what is wrong.
class JsonScan {
public:
    explicit JsonScan(std::string_view line) : m_line(line) {}

    /// Calls visit(key) for each member. It must take the value, with one of the functions below.
    template <typename Visit>
    void object(Visit &&visit)
    {
        if (!open('{', "an object"))
            return;
        while (goesOn('}')) {
            const std::string key = text();
            expect(':');
            if (!failed())
                visit(std::string_view(key));
        }
        --m_depth;
    }
    /// Calls visit(place) for each item, from 0.
    template <typename Visit>
    void array(Visit &&visit)
    {
        if (!open('[', "a list"))
            return;
        for (std::size_t place = 0; goesOn(']'); ++place)
            visit(place);
        --m_depth;
    }
    /// A whole number. Digits behind a point are left out.
    std::int64_t number();
    std::string text();
    bool flag();
    /// A text, or any other value as it is written.
    std::string anything();
    /// Takes any value.
    void skip();
    /// Takes null, if that is next.
    bool null();
    /// The object must be all of the line.
    void finish();

    void fail(std::string problem);
    [[nodiscard]] bool failed() const { return !m_problem.empty(); }
    [[nodiscard]] const std::string &problem() const { return m_problem; }
    /// True if the line ends too early.
    [[nodiscard]] bool isCutOff() const { return m_isCutOff; }

private:
    bool open(char bracket, const char *what);
    bool goesOn(char bracket);
    void expect(char c);
    void skipBlanks();
    [[nodiscard]] char peek();

    std::string_view m_line;
    std::size_t m_at = 0;
    int m_depth = 0;
    bool m_isFirst = false; ///< of an object's members, or a list's items
    bool m_isCutOff = false;
    std::string m_problem;
};

} // namespace flotilla
