#include "formats/input/line_decoder.h"

#include "formats/input/text_input.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr qsizetype kLongestByteOrderMark = 4;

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
    case Flaw::NotText:
        return QStringLiteral("the input is not UTF-8, or a character of "
                              "this line is damaged; save it as UTF-8");
    case Flaw::EndsInput:
        return QStringLiteral("this line has a NUL, so the input is binary, or UTF-16 without a "
                              "byte-order mark; save it as UTF-8. The rest is left out%1")
            .arg(skippedLineCount == 0 ? QString()
                 : skippedLineCount == 1
                     ? QStringLiteral(", and so is the previous line")
                     : QStringLiteral(", and so are the previous %1 lines").arg(skippedLineCount));
    }
    return {};
}

void LineDecoder::add(QByteArrayView bytes)
{
    if (m_hasEndedAtNul)
        return;
    m_mustSearchForNul = !m_isFromTerminal;
    m_buffer.remove(0, m_lineStart);
    m_searchPosition -= std::exchange(m_lineStart, 0);
    m_buffer.append(bytes);
}

std::optional<InputLine> LineDecoder::next()
{
    if (m_hasEndedAtNul || !detectEncoding())
        return std::nullopt;
    if (std::exchange(m_mustSearchForNul, false))
        if (const qsizetype nul =
                find(QByteArray(m_encodedLineEnding.size(), '\0'), m_searchPosition);
            nul >= 0)
            return endAtNul(nul);
    if (m_isSkippingLongLine) {
        m_isSkippingLongLine = !advanceSearchToLineEnding();
        m_isLineEndFinal = true;
        m_searchPosition += m_isSkippingLongLine ? 0 : m_encodedLineEnding.size();
        m_lineStart = m_searchPosition;
        if (m_isSkippingLongLine)
            return std::nullopt;
    }
    if (m_hasEnded && !std::exchange(m_isLineEndFinal, true) && !advanceSearchToLineEnding()) {
        m_encodedLineEnding = encodedAs(m_encoding, u"\r");
        m_searchPosition = m_lineStart;
    }
    if (advanceSearchToLineEnding()) {
        m_isLineEndFinal = true;
        return takeLineUpTo(m_searchPosition);
    }
    if (m_hasEnded && m_lineStart < m_buffer.size())
        return takeLineUpTo(m_buffer.size());
    // Detect a line that is too long without decoding it: each code unit becomes at least one byte
    // of UTF-8. Leave room for a byte-order mark and a CR, which do not count towards the limit.
    m_isSkippingLongLine = (m_searchPosition - m_lineStart) / m_encodedLineEnding.size()
                           > kMaxInputLine + kLongestByteOrderMark + 1;
    return m_isSkippingLongLine ? std::optional(InputLine{{}, InputLine::Flaw::TooLong})
                                : std::nullopt;
}

bool LineDecoder::detectEncoding()
{
    constexpr QByteArrayView kFirstBytesOfMarks("\xef\xfe\xff\0", 4);
    if (m_encodedLineEnding.isEmpty()
        && (m_hasEnded || m_buffer.size() >= kLongestByteOrderMark
            || (!m_buffer.isEmpty() && !kFirstBytesOfMarks.contains(m_buffer.front())))) {
        m_encoding = encodingOf(m_buffer);
        m_encodedLineEnding = encodedAs(m_encoding, u"\n");
    }
    return !m_encodedLineEnding.isEmpty();
}

qsizetype LineDecoder::find(QByteArrayView encodedChar, qsizetype from) const
{
    // Skip matches that do not begin at a character boundary. In UTF-16, such a match consists of
    // the second byte of one character and the first byte of the next.
    qsizetype at = m_buffer.indexOf(encodedChar, from);
    while (at >= 0 && at % encodedChar.size() != 0)
        at = m_buffer.indexOf(encodedChar, at + 1);
    return at;
}

bool LineDecoder::advanceSearchToLineEnding()
{
    const qsizetype at = find(m_encodedLineEnding, m_searchPosition);
    const qsizetype wholeUnits = m_buffer.size() - m_buffer.size() % m_encodedLineEnding.size();
    m_searchPosition = at >= 0 ? at : std::max(m_lineStart, wholeUnits);
    return at >= 0;
}

InputLine LineDecoder::endAtNul(qsizetype nul)
{
    m_hasEnded = m_hasEndedAtNul = true;
    InputLine line{{}, InputLine::Flaw::EndsInput};
    for (qsizetype at = find(m_encodedLineEnding, m_searchPosition); at >= 0 && at < nul;
         at = find(m_encodedLineEnding, at + 1))
        ++line.skippedLineCount;
    return line;
}

InputLine LineDecoder::takeLineUpTo(qsizetype end)
{
    // Any line may begin with a byte-order mark, since the input may be concatenated files.
    const auto decoded =
        decodedAs(m_encoding, QByteArrayView(m_buffer).sliced(m_lineStart, end - m_lineStart));
    m_lineStart = m_searchPosition = std::min(end + m_encodedLineEnding.size(), m_buffer.size());
    if (!decoded || decoded->contains(QChar()))
        return {{}, InputLine::Flaw::NotText};
    QByteArray text = decoded->toUtf8();
    if (text.endsWith('\r'))
        text.chop(1);
    return text.size() > kMaxInputLine ? InputLine{{}, InputLine::Flaw::TooLong} : InputLine{text};
}

} // namespace flotilla
