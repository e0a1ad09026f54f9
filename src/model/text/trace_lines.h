#pragma once

#include "core/result.h"

#include <cstddef>
#include <optional>
#include <string_view>

namespace flotilla {

/// The first line of a text. `line` excludes the line ending (LF, CRLF or CR), and `length`
/// includes it. `hasEnd` is false if the text ends without a line ending.
struct CutLine {
    std::string_view line;
    std::size_t length = 0;
    bool hasEnd = false;
};
[[nodiscard]] CutLine firstLine(std::string_view text);

/// An interface for reading the lines of a UTF-8 trace in order. The lines can be read several
/// times.
class TraceLines {
public:
    virtual ~TraceLines() = default;
    /// Goes back to the first line.
    virtual Result<Done> rewind() = 0;
    /// Returns the next line without its line ending, or nothing after the last line. A line that
    /// is too long for a trace may be returned in pieces. The returned view is valid until the next
    /// call of next() or rewind().
    virtual Result<std::optional<std::string_view>> next() = 0;
    /// Returns the fraction of the text that has been read, from 0 to 1.
    [[nodiscard]] virtual double share() const = 0;
};

/// Reads the lines of a text in memory. The text must outlive this object.
class TextLines final : public TraceLines {
public:
    explicit TextLines(std::string_view text) : m_text(text) {}

    Result<Done> rewind() override;
    Result<std::optional<std::string_view>> next() override;
    [[nodiscard]] double share() const override;

private:
    std::string_view m_text;
    std::size_t m_offset = 0;
};

} // namespace flotilla
