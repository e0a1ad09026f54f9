#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>
#include <QStringDecoder>

#include <optional>

namespace flotilla {

/// Detects the encoding of a text from its first bytes. The default is UTF-8.
[[nodiscard]] QStringConverter::Encoding encodingOf(QByteArrayView firstBytes);

/// Converts input text, such as scenarios, traces and settings, to UTF-8 chunk by chunk.
///
/// The encoding is detected from the start of the first chunk: a byte-order mark, or the zero bytes
/// of UTF-16 text without a mark. UTF-8 input is not validated, and only loses its byte-order mark.
class TextInput {
public:
    /// Converts the next chunk to UTF-8. A UTF-16 or UTF-32 character that is split between two
    /// chunks is returned with the second chunk.
    [[nodiscard]] QByteArray decode(QByteArrayView bytes);
    /// True if the input is UTF-8, or if no input has arrived yet.
    [[nodiscard]] bool isUtf8() const { return !m_decoder; }
    /// True if Qt's decoder has reported an error in UTF-16 or UTF-32 input. False does not prove
    /// that the input is valid.
    [[nodiscard]] bool hasError() const { return m_decoder && m_decoder->hasError(); }

private:
    bool m_isEncodingKnown = false;
    std::optional<QStringDecoder> m_decoder; ///< Empty if the input is UTF-8.
    /// Encodes the decoded text as UTF-8. It is kept between calls of decode(), because a chunk may
    /// end in the middle of a surrogate pair.
    QStringEncoder m_encoder{QStringConverter::Utf8};
};

/// Converts a complete text to UTF-8. Returns std::nullopt if UTF-16 or UTF-32 input has a decoding
/// error or an odd number of bytes.
[[nodiscard]] std::optional<QByteArray> utf8Of(const QByteArray &bytes);

/// Returns the line-ending character of a complete text: CR if the text has CRs but no LF (classic
/// Mac OS), otherwise LF (also for CRLF).
[[nodiscard]] char detectLineEndingChar(QByteArrayView utf8);

/// Rewrites a settings file as UTF-8 if an editor has saved it as UTF-16 or UTF-32, which QSettings
/// cannot read. The file stays unchanged if it cannot be read, decoded or written.
void mendSettingsFile(const QString &fileName);

} // namespace flotilla
