#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>
#include <QStringDecoder>

#include <optional>

namespace flotilla {

/// Returns the encoding of a text that begins with these bytes.
[[nodiscard]] QStringConverter::Encoding encodingOf(QByteArrayView firstBytes);

/// Turns the text that people and programs hand in into UTF-8, piece by piece: scenarios, traces
/// and settings.
///
/// The first bytes tell the encoding: a byte-order mark, or the zeros of UTF-16 without one. Text in
/// UTF-8 passes unchanged and unchecked, without its mark.
class TextInput {
public:
    /// Returns the next piece. A character that is cut off waits for the piece after it.
    [[nodiscard]] QByteArray decode(QByteArrayView bytes);
    /// True if the text is in UTF-8, as far as it has been seen.
    [[nodiscard]] bool isUtf8() const { return !m_decoder; }
    /// True if something was no character of the text's encoding.
    [[nodiscard]] bool hasError() const { return m_decoder && m_decoder->hasError(); }

private:
    bool m_isEncodingKnown = false;
    std::optional<QStringDecoder> m_decoder;          ///< of another encoding than UTF-8
    QStringEncoder m_encoder{QStringConverter::Utf8}; ///< it keeps half of a surrogate pair
};

/// Returns a whole text in UTF-8; nothing if it is damaged: half a character in UTF-16 or UTF-32.
[[nodiscard]] std::optional<QByteArray> utf8Of(const QByteArray &bytes);

/// Returns the character that ends the lines of a whole text: LF (also behind a CR), or the CR of old
/// Macs where there is no LF at all.
[[nodiscard]] char detectLineEndingChar(QByteArrayView utf8);

/// Saves a file of settings as UTF-8 if an editor has left it in UTF-16, which QSettings can't read. A
/// file that can't be read or written stays as it is.
void mendSettingsFile(const QString &fileName);

} // namespace flotilla
