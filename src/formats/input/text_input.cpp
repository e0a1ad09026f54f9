#include "formats/input/text_input.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla {

QStringConverter::Encoding encodingOf(QByteArrayView firstBytes)
{
    return QStringConverter::encodingForData(firstBytes).value_or(QStringConverter::Utf8);
}

std::optional<QString> decodedAs(QStringConverter::Encoding encoding, QByteArrayView bytes)
{
    QStringDecoder decoder(encoding, QStringConverter::Flag::Stateless);
    QString text = bytes.isEmpty() ? QString() : QString(decoder.decode(bytes));
    // Check the byte count and the surrogate pairs here, because Qt's UTF-16 and UTF-32 decoders
    // report neither a truncated code unit nor an unpaired surrogate.
    const qsizetype unitBytes = QByteArray(QStringEncoder(encoding).encode(u"\n")).size();
    if (decoder.hasError() || bytes.size() % unitBytes != 0 || !text.isValidUtf16())
        return std::nullopt;
    return text;
}

Result<QString> decodeText(const QString &fileName, QByteArrayView bytes, NulCharacters nul)
{
    const auto text = decodedAs(encodingOf(bytes), bytes);
    if (text && (nul == NulCharacters::Allow || !text->contains(QChar())))
        return *text;
    // Locate the first bad character for the error message. Converting to UTF-8 and back turns each
    // invalid character into U+FFFD, which can be searched for.
    const QByteArray utf8 = TextInput().decode(bytes);
    const QString shown = QString::fromUtf8(utf8);
    const auto found = std::ranges::find_if(shown, [&](QChar character) {
        return character.isNull() ? nul == NulCharacters::Refuse
                                  : !text && character == QChar::ReplacementCharacter;
    });
    const QStringView before(shown.begin(), found);
    const QChar lineEnd = QLatin1Char(detectLineEndingChar(utf8));
    const QString why =
        found != shown.end() && found->isNull()
            ? QCoreApplication::translate("TextInput",
                                          "this is a NUL, so the file is binary, or UTF-16 without "
                                          "a byte-order mark; save it as UTF-8")
            : QCoreApplication::translate("TextInput", "the file is not UTF-8, or this "
                                                       "character is damaged; save it as UTF-8");
    return inputError(QStringLiteral("%1:%2:%3: %4")
                          .arg(fileName, QString::number(before.count(lineEnd) + 1),
                               QString::number(before.size() - before.lastIndexOf(lineEnd)), why));
}

QByteArray TextInput::decode(QByteArrayView bytes)
{
    if (!m_isEncodingKnown && !bytes.isEmpty()) {
        m_isEncodingKnown = true;
        const auto encoding = QStringConverter::encodingForData(bytes, m_firstCharacter);
        if (encoding == QStringConverter::Utf8)
            bytes = bytes.sliced(3);
        else if (encoding)
            m_decoder.emplace(*encoding);
    }
    if (!m_decoder)
        return bytes.toByteArray();
    const QString text = m_decoder->decode(bytes);
    return m_encoder.encode(text);
}

char detectLineEndingChar(QByteArrayView utf8)
{
    return utf8.contains('\n') || !utf8.contains('\r') ? '\n' : '\r';
}

} // namespace flotilla
