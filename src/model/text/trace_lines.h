#pragma once

#include "core/result.h"

#include <cstddef>
#include <optional>
#include <string_view>

namespace flotilla {

/// A line at the beginning of a text, and how much of the text it takes with its end: LF, CRLF or CR.
struct CutLine {
    std::string_view line;
    std::size_t length = 0;
    bool hasEnd = false;
};
[[nodiscard]] CutLine firstLine(std::string_view text);

/// The lines of a trace in UTF-8, one after another and as often as they are needed.
class TraceLines {
public:
    virtual ~TraceLines() = default;
    /// Goes back to the first line.
    virtual Result<Done> rewind() = 0;
    /// Returns the next line without its end, which lasts until the next call; nothing after the last.
    virtual Result<std::optional<std::string_view>> next() = 0;
    /// Returns the share of the text that has been read, 0 to 1.
    [[nodiscard]] virtual double share() const = 0;
};

/// The lines of a text in memory, which must outlive it.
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
