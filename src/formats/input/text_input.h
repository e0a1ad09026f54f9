#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>
#include <QStringDecoder>

#include <cstdint>
#include <optional>

namespace flotilla {

/// Returns the encoding that the byte-order mark in `firstBytes` names, or else UTF-8.
[[nodiscard]] QStringConverter::Encoding encodingOf(QByteArrayView firstBytes);

/// Decodes `bytes` with `encoding`, and drops a leading byte-order mark. Returns std::nullopt if
/// the bytes are invalid in that encoding.
[[nodiscard]] std::optional<QString> decodedAs(QStringConverter::Encoding encoding,
                                               QByteArrayView bytes);

/// Says whether decodeText() accepts NUL characters. A stored run may have a NUL in a command. In
/// other files, a NUL is a sign of a wrong encoding.
enum class NulCharacters : std::uint8_t { Refuse, Allow };

/// Decodes `bytes`, the content of the file `fileName`, in the encoding that encodingOf() detects.
/// On failure, the error gives the line and column of the first invalid character or refused NUL.
[[nodiscard]] Result<QString> decodeText(const QString &fileName, QByteArrayView bytes,
                                         NulCharacters nul = NulCharacters::Refuse);

/// Converts a file that a program has written, such as a trace, to UTF-8 chunk by chunk. Nothing is
/// validated, since the reader of such a file reports any damage itself.
class TextInput {
public:
    /// Creates a converter. Pass `firstCharacter` if the file is known to begin with that
    /// character; UTF-16 and UTF-32 are then detected even without a byte-order mark.
    explicit TextInput(char16_t firstCharacter = 0) : m_firstCharacter(firstCharacter) {}

    /// Converts the next chunk to UTF-8. A UTF-16 or UTF-32 character that is split between two
    /// chunks is returned with the second chunk.
    [[nodiscard]] QByteArray decode(QByteArrayView bytes);

private:
    char16_t m_firstCharacter;
    bool m_isEncodingKnown = false;
    std::optional<QStringDecoder> m_decoder; ///< Empty if the input is UTF-8.
    /// Encodes the decoded text as UTF-8. It is kept between calls of decode(), because a chunk may
    /// end in the middle of a surrogate pair.
    QStringEncoder m_encoder{QStringConverter::Utf8};
};

/// Returns the line-ending character of a complete text: CR if the text has CRs but no LF (classic
/// Mac OS), otherwise LF (also for CRLF).
[[nodiscard]] char detectLineEndingChar(QByteArrayView utf8);

} // namespace flotilla
