#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QStringConverter>

#include <cstdint>
#include <optional>

namespace flotilla {

/// The maximum length of a line that LineDecoder accepts, in bytes of UTF-8.
inline constexpr qsizetype kMaxInputLine = qsizetype{4} << 20;

/// One line of a stream.
struct InputLine {
    enum class Flaw : std::uint8_t {
        None,
        TooLong,
        NotText, ///< The line has an invalid character, or a NUL that was typed at a terminal.
        /// The line has a NUL and is not from a terminal. LineDecoder returns no further lines.
        EndsInput,
    };

    /// The line in valid UTF-8, without its line ending; empty if `flaw` is set.
    QByteArray text;
    Flaw flaw = Flaw::None;
    /// With Flaw::EndsInput, the number of lines directly before this one that were discarded
    /// because they arrived in the same chunk as the NUL.
    int skippedLineCount = 0;

    /// Returns an error message that describes `flaw`, or "" for Flaw::None.
    [[nodiscard]] QString flawWords() const;
};

/// Splits a byte stream into lines, in the encoding that encodingOf() detects. The input may arrive
/// in chunks of any size.
///
/// Unless the input is from a terminal, a NUL ends it: the encoding is probably wrong, so even the
/// line endings are unreliable. Earlier lines in the same chunk as the NUL are discarded too.
///
/// A line ends at LF, and one CR before the LF is removed. Any other CR is normally data. But if
/// the stream ends without any LF, its lines are split at CR. That fallback does not apply if
/// next() has already rejected the stream as one overlong line.
class LineDecoder {
public:
    /// Creates a decoder. If `isFromTerminal` is true, a NUL counts as a typing error: its line
    /// gets InputLine::Flaw::NotText, and the input continues.
    explicit LineDecoder(bool isFromTerminal = false) : m_isFromTerminal(isFromTerminal) {}

    /// Appends a chunk of input. Afterwards, call next() until it returns std::nullopt, so that the
    /// buffer stays bounded.
    void add(QByteArrayView bytes);
    /// Marks the end of the stream, so that next() also returns a last line without a line ending.
    void end() { m_hasEnded = true; }
    [[nodiscard]] bool hasEnded() const { return m_hasEnded; }
    /// Returns the next line, or std::nullopt if no complete line is buffered or more bytes are
    /// needed to detect the encoding. A line that is too long may be returned before it is
    /// complete, with Flaw::TooLong.
    [[nodiscard]] std::optional<InputLine> next();

private:
    [[nodiscard]] bool detectEncoding();
    /// Returns the offset of `encodedChar`, a character in the stream's encoding, at or after
    /// `from`. Returns -1 if the buffer has none.
    [[nodiscard]] qsizetype find(QByteArrayView encodedChar, qsizetype from) const;
    /// Advances m_searchPosition to the next line ending. Returns false if the buffer has none.
    [[nodiscard]] bool advanceSearchToLineEnding();
    [[nodiscard]] InputLine endAtNul(qsizetype nul);
    [[nodiscard]] InputLine takeLineUpTo(qsizetype end);

    QByteArray m_buffer;
    qsizetype m_lineStart = 0; ///< The offset of the current line in m_buffer.
    /// The offset in m_buffer at which the search for the end of the current line continues.
    qsizetype m_searchPosition = 0;
    QStringConverter::Encoding m_encoding = QStringConverter::Utf8;
    /// The line-ending character in m_encoding; empty until the encoding is known.
    QByteArray m_encodedLineEnding;
    bool m_isLineEndFinal = false;
    bool m_isFromTerminal;
    bool m_mustSearchForNul = false;
    bool m_hasEndedAtNul = false;
    /// The current line has been reported as too long, and its remainder is being discarded.
    bool m_isSkippingLongLine = false;
    bool m_hasEnded = false;
};

} // namespace flotilla
