#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QStringConverter>

#include <cstdint>
#include <optional>

namespace flotilla {

/// The most bytes of UTF-8 in a line of standard input.
inline constexpr qsizetype kMaxInputLine = qsizetype{4} << 20;

/// One line of a stream.
struct InputLine {
    enum class Flaw : std::uint8_t {
        None,
        TooLong,
        BrokenCharacter, ///< it has half a character of UTF-16 or UTF-32
        MixedEncodings,  ///< it is UTF-16, in a stream that began as UTF-8
    };

    /// Without its end; empty if there is a flaw. UTF-8 passes unchecked, and others become UTF-8.
    QByteArray text;
    Flaw flaw = Flaw::None;

    /// Returns the flaw in words, with the way out; "" if there is none.
    [[nodiscard]] QString flawWords() const;
};

/// Splits a stream into lines, in the encodings of TextInput. The pieces may have any size.
///
/// A line ends at LF, and loses one CR before it. Any other CR is data, unless the stream ends
/// without any LF.
class LineDecoder {
public:
    /// Takes the next piece. Call next() until it returns nothing, to keep the memory bounded.
    void add(QByteArrayView bytes);
    /// Notes the end of the stream, whose last line may lack its end.
    void end() { m_hasEnded = true; }
    [[nodiscard]] bool hasEnded() const { return m_hasEnded; }
    /// Returns the next line; nothing until it is whole, or known to be too long.
    [[nodiscard]] std::optional<InputLine> next();

private:
    [[nodiscard]] bool detectEncoding();
    /// Moves m_searched to the next character with this code, and returns false if there is none.
    [[nodiscard]] bool advanceSearchTo(QByteArrayView encodedChar);
    [[nodiscard]] InputLine takeLineUpTo(qsizetype end);

    QByteArray m_buffer;
    qsizetype m_lineStart = 0;      ///< of the current line in m_bytes
    qsizetype m_searchPosition = 0; ///< that line has no end before this place
    QStringConverter::Encoding m_encoding = QStringConverter::Utf8;
    QByteArray m_encodedLineEnding; ///< in that encoding; empty until it is known
    bool m_isLineEndFinal = false;
    bool m_lastLineHadMixedEncodings = false; ///< the line before
    bool m_isSkippingLongLine = false;        ///< it has been returned as too long
    bool m_hasEnded = false;
};

} // namespace flotilla
