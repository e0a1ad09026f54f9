#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// Says why some bytes cannot be decoded, and where the problem is.
struct DecodeError {
    std::size_t at = 0; ///< The offset of the field, number or frame that is invalid.
    std::string why;

    bool operator==(const DecodeError &) const = default;
};

/// One field of a protobuf message. It holds either a varint (`value`) or a byte string (`bytes`).
struct WireField {
    std::uint64_t number = 0;
    bool isBytes = false;
    std::uint64_t value = 0;
    /// Points into the message's buffer, and is valid as long as that buffer is.
    std::string_view bytes;
    std::size_t at = 0;            ///< The offset of the field's first byte.
    std::size_t payloadOffset = 0; ///< The offset of the first byte of `bytes`.
};

/// Reads the fields of a protobuf message in their order.
class WireFieldReader {
public:
    /// Prepares to read `bytes`. `offset` is their position in the enclosing data, and is added to
    /// the offsets in fields and errors.
    explicit WireFieldReader(std::string_view bytes, std::size_t offset = 0)
        : m_bytes(bytes), m_baseOffset(offset)
    {
    }

    /// Returns the next field, or nothing at the end of the message or after an error. A field that
    /// is malformed, or is neither a varint nor a byte string, is an error; see decodeError().
    [[nodiscard]] std::optional<WireField> next();
    [[nodiscard]] const std::optional<DecodeError> &decodeError() const { return m_decodeError; }

private:
    [[nodiscard]] std::optional<std::uint64_t> readVarint();
    std::nullopt_t fail(std::size_t offset, std::string why);

    std::string_view m_bytes;
    std::size_t m_baseOffset;
    std::size_t m_position = 0;
    std::optional<DecodeError> m_decodeError;
};

/// Appends the protobuf field with this field number to `out`, as a varint or as a byte string.
void appendField(std::string &out, std::uint32_t number, std::uint64_t value);
void appendField(std::string &out, std::uint32_t number, std::string_view bytes);

/// Reads the first 8 bytes of `bytes` as a big-endian number.
[[nodiscard]] std::uint64_t readBigEndian(std::string_view bytes);
void appendBigEndian(std::string &out, std::uint64_t value);

} // namespace flotilla
