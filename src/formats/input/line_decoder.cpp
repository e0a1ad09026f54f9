#include "formats/input/line_decoder.h"

#include "formats/input/text_input.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr QByteArrayView kUtf8ByteOrderMark("\xef\xbb\xbf", 3);

/// Detects the encoding of a stream from its first bytes. Returns std::nullopt if more bytes are
/// needed to decide. `isWholeStream` says that no more bytes will come.
std::optional<QStringConverter::Encoding> encodingOfStream(QByteArrayView firstBytes,
                                                           bool isWholeStream)
{
    const QStringConverter::Encoding guess = encodingOf(firstBytes);
    const bool isPlain = guess == QStringConverter::Utf8 && !firstBytes.contains('\0');
    if (firstBytes.size() < 4) {
        const bool isKnown =
            isPlain && firstBytes.size() >= 2 && !kUtf8ByteOrderMark.startsWith(firstBytes);
        return isWholeStream || isKnown ? std::optional(guess) : std::nullopt;
    }
    // Without a byte-order mark, one NUL does not prove UTF-16, because UTF-8 input may contain a
    // NUL too. So the second character must also look like UTF-16. This is not required if the text
    // begins with #, because a comment may continue with non-Latin characters.
    const bool isSure = QStringConverter::encodingForData(firstBytes)
                        || firstBytes.first(2).contains('#')
                        || encodingOf(firstBytes.sliced(2)) == guess;
    return isSure ? guess : QStringConverter::Utf8;
}

/// True if `line`, from a UTF-8 stream, looks like UTF-16. Windows PowerShell's >> operator can
/// cause this, because by default it appends UTF-16 even to a UTF-8 file. A NUL in the middle of a
/// line is not enough evidence, since it may be part of the user's text.
bool looksLikeUtf16(QByteArrayView line)
{
    return line.startsWith("\xff\xfe") || line.startsWith("\xfe\xff")
           || line.endsWith(QByteArrayView("\r\0", 2))
           || (line.size() >= 4 && line.back() == '\0' && line.count('\0') * 2 == line.size());
}

QByteArray encodedAs(QStringConverter::Encoding encoding, QStringView text)
{
    QStringEncoder encode(encoding);
    return encode(text);
}

} // namespace

QString InputLine::flawWords() const
{
    switch (flaw) {
    case Flaw::None:
        break;
    case Flaw::TooLong:
        return QStringLiteral("the line is too long: a line has at most %1 bytes")
            .arg(kMaxInputLine);
    case Flaw::MixedEncodings:
        return QStringLiteral(
            "the line is UTF-16, but the input began as UTF-8; save all of it as UTF-8");
    case Flaw::BrokenCharacter:
        return QStringLiteral("the line has half a character; save the file again, as UTF-8");
    }
    return {};
}

void LineDecoder::add(QByteArrayView bytes)
{
    m_buffer.remove(0, m_lineStart);
    m_searchPosition -= std::exchange(m_lineStart, 0);
    m_buffer.append(bytes);
}

std::optional<InputLine> LineDecoder::next()
{
    if (!detectEncoding())
        return std::nullopt;
    if (m_isSkippingLongLine) {
        m_isSkippingLongLine = !advanceSearchTo(m_encodedLineEnding);
        m_isLineEndFinal = true;
        m_searchPosition += m_isSkippingLongLine ? 0 : m_encodedLineEnding.size();
        m_lineStart = m_searchPosition;
        if (m_isSkippingLongLine)
            return std::nullopt;
    }
    if (m_hasEnded && !std::exchange(m_isLineEndFinal, true)
        && !advanceSearchTo(m_encodedLineEnding)) {
        m_encodedLineEnding = encodedAs(m_encoding, u"\r");
        m_searchPosition = m_lineStart;
    }
    if (advanceSearchTo(m_encodedLineEnding)) {
        m_isLineEndFinal = true;
        return takeLineUpTo(m_searchPosition);
    }
    if (m_hasEnded && m_lineStart < m_buffer.size())
        return takeLineUpTo(m_buffer.size());
    // Detect a line that is too long without decoding it: each code unit becomes at least one byte
    // of UTF-8. Leave room for a byte-order mark and a CR, which do not count towards the limit.
    m_isSkippingLongLine = (m_searchPosition - m_lineStart) / m_encodedLineEnding.size()
                           > kMaxInputLine + kUtf8ByteOrderMark.size() + 1;
    return m_isSkippingLongLine ? std::optional(InputLine{{}, InputLine::Flaw::TooLong})
                                : std::nullopt;
}

bool LineDecoder::detectEncoding()
{
    if (const auto found =
            m_encodedLineEnding.isEmpty() ? encodingOfStream(m_buffer, m_hasEnded) : std::nullopt) {
        m_encoding = *found;
        m_encodedLineEnding = encodedAs(m_encoding, u"\n");
    }
    return !m_encodedLineEnding.isEmpty();
}

bool LineDecoder::advanceSearchTo(QByteArrayView encodedChar)
{
    // Skip matches that do not begin at a character boundary. In UTF-16, such a match consists of
    // the second byte of one character and the first byte of the next.
    qsizetype at = m_buffer.indexOf(encodedChar, m_searchPosition);
    while (at >= 0 && at % encodedChar.size() != 0)
        at = m_buffer.indexOf(encodedChar, at + 1);
    m_searchPosition =
        at >= 0 ? at
                : std::max(m_lineStart, m_buffer.size() - m_buffer.size() % encodedChar.size());
    return at >= 0;
}

InputLine LineDecoder::takeLineUpTo(qsizetype end)
{
    QByteArray text = m_buffer.sliced(m_lineStart, end - m_lineStart);
    m_lineStart = m_searchPosition = std::min(end + m_encodedLineEnding.size(), m_buffer.size());
    // Any line may begin with a byte-order mark, since the input may be concatenated files.
    if (m_encoding != QStringConverter::Utf8) {
        QStringDecoder decode(m_encoding);
        const QString wide = text.isEmpty() ? QString() : QString(decode(text));
        if (text.size() % m_encodedLineEnding.size() != 0 || decode.hasError()
            || !wide.isValidUtf16())
            return {{}, InputLine::Flaw::BrokenCharacter};
        text = wide.toUtf8();
    } else {
        // A UTF-16LE line feed is the bytes LF and NUL. If the previous line was UTF-16, it was cut
        // at the LF, so the NUL begins this line and must be removed.
        const bool continues = m_lastLineHadMixedEncodings && text.startsWith('\0');
        if (continues)
            text.remove(0, 1);
        m_lastLineHadMixedEncodings = looksLikeUtf16(text) || (continues && text.contains('\0'));
        if (m_lastLineHadMixedEncodings)
            return {{}, InputLine::Flaw::MixedEncodings};
        if (text.startsWith(kUtf8ByteOrderMark))
            text.remove(0, kUtf8ByteOrderMark.size());
    }
    if (text.endsWith('\r'))
        text.chop(1);
    return text.size() > kMaxInputLine ? InputLine{{}, InputLine::Flaw::TooLong} : InputLine{text};
}

} // namespace flotilla
