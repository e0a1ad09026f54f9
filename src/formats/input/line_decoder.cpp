#include "formats/input/line_decoder.h"

#include "formats/input/text_input.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr QByteArrayView kMarkOfUtf8("\xef\xbb\xbf", 3);

/// Returns nothing while further bytes can change the answer.
std::optional<QStringConverter::Encoding> encodingOfStream(QByteArrayView begin, bool isAll)
{
    const QStringConverter::Encoding guess = encodingOf(begin);
    const bool isPlain = guess == QStringConverter::Utf8 && !begin.contains('\0');
    if (begin.size() < 4) {
        const bool isKnown = isPlain && begin.size() >= 2 && !kMarkOfUtf8.startsWith(begin);
        return isAll || isKnown ? std::optional(guess) : std::nullopt;
    }
    // A message may contain a NUL, so UTF-16 without a mark has to show in two characters. Only a
    // comment may continue in any script.
    const bool isSure = QStringConverter::encodingForData(begin) || begin.first(2).contains('#')
                        || encodingOf(begin.sliced(2)) == guess;
    return isSure ? guess : QStringConverter::Utf8;
}

/// PowerShell's >> appends UTF-16 to any file. One NUL may be part of a message.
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
    case Flaw::Mixed:
        return QStringLiteral(
            "the line is UTF-16, but the input began as UTF-8; save all of it as UTF-8");
    case Flaw::Damaged:
        return QStringLiteral("the line has half a character; save the file again, as UTF-8");
    }
    return {};
}

void LineDecoder::add(QByteArrayView bytes)
{
    m_bytes.remove(0, m_begin);
    m_searched -= std::exchange(m_begin, 0);
    m_bytes.append(bytes);
}

std::optional<InputLine> LineDecoder::next()
{
    if (!findEncoding())
        return std::nullopt;
    if (m_skipsLine) {
        m_skipsLine = !find(m_lineEnd);
        m_knowsLineEnd = true;
        m_searched += m_skipsLine ? 0 : m_lineEnd.size();
        m_begin = m_searched;
        if (m_skipsLine)
            return std::nullopt;
    }
    if (m_hasEnded && !std::exchange(m_knowsLineEnd, true) && !find(m_lineEnd)) {
        m_lineEnd = encodedAs(m_encoding, u"\r");
        m_searched = m_begin;
    }
    if (find(m_lineEnd)) {
        m_knowsLineEnd = true;
        return takeUpTo(m_searched);
    }
    if (m_hasEnded && m_begin < m_bytes.size())
        return takeUpTo(m_bytes.size());
    // No code unit takes less than a byte of UTF-8. A mark and a CR do not count.
    m_skipsLine =
        (m_searched - m_begin) / m_lineEnd.size() > kMaxInputLine + kMarkOfUtf8.size() + 1;
    return m_skipsLine ? std::optional(InputLine{{}, InputLine::Flaw::TooLong}) : std::nullopt;
}

bool LineDecoder::findEncoding()
{
    if (const auto found =
            m_lineEnd.isEmpty() ? encodingOfStream(m_bytes, m_hasEnded) : std::nullopt) {
        m_encoding = *found;
        m_lineEnd = encodedAs(m_encoding, u"\n");
    }
    return !m_lineEnd.isEmpty();
}

bool LineDecoder::find(QByteArrayView code)
{
    // In UTF-16, the same bytes can be the halves of two other characters.
    qsizetype at = m_bytes.indexOf(code, m_searched);
    while (at >= 0 && at % code.size() != 0)
        at = m_bytes.indexOf(code, at + 1);
    m_searched = at >= 0 ? at : std::max(m_begin, m_bytes.size() - m_bytes.size() % code.size());
    return at >= 0;
}

InputLine LineDecoder::takeUpTo(qsizetype end)
{
    QByteArray text = m_bytes.sliced(m_begin, end - m_begin);
    m_begin = m_searched = std::min(end + m_lineEnd.size(), m_bytes.size());
    // Each line may begin with a mark, since files may have been joined.
    if (m_encoding != QStringConverter::Utf8) {
        QStringDecoder decode(m_encoding);
        const QString wide = text.isEmpty() ? QString() : QString(decode(text));
        if (text.size() % m_lineEnd.size() != 0 || decode.hasError() || !wide.isValidUtf16())
            return {{}, InputLine::Flaw::Damaged};
        text = wide.toUtf8();
    } else {
        // The second byte of a line feed in UTF-16 begins the next line.
        const bool continues = m_wasMixed && text.startsWith('\0');
        if (continues)
            text.remove(0, 1);
        m_wasMixed = looksLikeUtf16(text) || (continues && text.contains('\0'));
        if (m_wasMixed)
            return {{}, InputLine::Flaw::Mixed};
        if (text.startsWith(kMarkOfUtf8))
            text.remove(0, kMarkOfUtf8.size());
    }
    if (text.endsWith('\r'))
        text.chop(1);
    return text.size() > kMaxInputLine ? InputLine{{}, InputLine::Flaw::TooLong} : InputLine{text};
}

} // namespace flotilla
