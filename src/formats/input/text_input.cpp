#include "formats/input/text_input.h"

#include "formats/files/held_files.h"

#include <algorithm>

namespace flotilla {

QStringConverter::Encoding encodingOf(QByteArrayView firstBytes)
{
    if (const auto marked = QStringConverter::encodingForData(firstBytes))
        return *marked;
    // Input without a byte-order mark is assumed to begin with an ASCII character, which in UTF-16
    // has exactly one zero byte.
    if (firstBytes.size() >= 2 && firstBytes[0] != 0 && firstBytes[1] == 0)
        return QStringConverter::Utf16LE;
    if (firstBytes.size() >= 2 && firstBytes[0] == 0 && firstBytes[1] != 0)
        return QStringConverter::Utf16BE;
    return QStringConverter::Utf8;
}

QByteArray TextInput::decode(QByteArrayView bytes)
{
    if (!m_isEncodingKnown && !bytes.isEmpty()) {
        m_isEncodingKnown = true;
        const auto encoding = encodingOf(bytes);
        if (encoding != QStringConverter::Utf8)
            m_decoder.emplace(encoding);
        else if (bytes.startsWith("\xef\xbb\xbf"))
            bytes = bytes.sliced(3);
    }
    if (!m_decoder)
        return bytes.toByteArray();
    const QString text = m_decoder->decode(bytes);
    return m_encoder.encode(text);
}

std::optional<QByteArray> utf8Of(const QByteArray &bytes)
{
    TextInput input;
    QByteArray text = input.decode(bytes);
    // An odd byte count means that the last character is incomplete, which the decoder would not
    // report as an error.
    const bool isWhole = input.isUtf8() || (!input.hasError() && bytes.size() % 2 == 0);
    return isWhole ? std::optional(std::move(text)) : std::nullopt;
}

void mendSettingsFile(const QString &fileName)
{
    const QByteArray bytes = bytesOfFile(fileName);
    const auto text = utf8Of(bytes);
    TextInput input;
    (void)input.decode(QByteArrayView(bytes).first(std::min(bytes.size(), qsizetype{4})));
    if (!input.isUtf8() && text)
        (void)saveFile(fileName, *text);
}

char detectLineEndingChar(QByteArrayView utf8)
{
    return utf8.contains('\n') || !utf8.contains('\r') ? '\n' : '\r';
}

} // namespace flotilla
