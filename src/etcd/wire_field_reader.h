#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// Why bytes cannot be read, and where they stand.
struct DecodeError {
    std::size_t at = 0; ///< of the first byte that does not fit
    std::string why;

    bool operator==(const DecodeError &) const = default;
};

/// A field of a protobuf message: a number, or bytes.
struct WireField {
    std::uint64_t number = 0;
    bool isBytes = false;
    std::uint64_t value = 0;
    std::string_view bytes; ///< as long as the message's bytes last
    std::size_t at = 0;     ///< where the field begins
    std::size_t payloadOffset = 0;
};

/// Reads the fields of a protobuf message in their order.
class WireFieldReader {
public:
    /// at: the place of the first byte, for misfits.
    explicit WireFieldReader(std::string_view bytes, std::size_t offset = 0)
        : m_bytes(bytes), m_baseOffset(offset)
    {
    }

    /// Returns nothing at the end, and if the rest cannot be read (misfit()).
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

/// Appends a field that is a number, or bytes.
void appendField(std::string &out, std::uint32_t number, std::uint64_t value);
void appendField(std::string &out, std::uint32_t number, std::string_view bytes);

/// A number of 8 bytes, the highest first.
[[nodiscard]] std::uint64_t readBigEndian(std::string_view bytes);
void appendBigEndian(std::string &out, std::uint64_t value);

} // namespace flotilla
