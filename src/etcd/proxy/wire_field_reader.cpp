#include "etcd/proxy/wire_field_reader.h"

#include <utility>

namespace flotilla {

namespace {

enum ProtobufWireType : std::uint8_t { Varint = 0, Bytes = 2 };

void appendVarint(std::string &out, std::uint64_t value)
{
    for (; value >= 0x80; value >>= 7U)
        out += static_cast<char>((value & 0x7fU) | 0x80U);
    out += static_cast<char>(value);
}

} // namespace

std::nullopt_t WireFieldReader::fail(std::size_t offset, std::string why)
{
    m_decodeError = {m_baseOffset + offset, std::move(why)};
    return std::nullopt;
}

std::optional<std::uint64_t> WireFieldReader::readVarint()
{
    const std::size_t begin = m_position;
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
        if (m_position == m_bytes.size())
            return fail(begin, "a number is cut off");
        const auto byte = static_cast<std::uint8_t>(m_bytes[m_position++]);
        value |= std::uint64_t{byte & 0x7fU} << shift;
        if (byte < 0x80)
            return value;
    }
    return fail(begin, "a number has more than 10 bytes");
}

std::optional<WireField> WireFieldReader::next()
{
    if (m_decodeError || m_position == m_bytes.size())
        return std::nullopt;
    WireField field;
    field.at = m_baseOffset + m_position;
    const std::size_t begin = m_position;
    const auto key = readVarint();
    if (!key)
        return std::nullopt;
    field.number = *key >> 3U;
    const auto kind = static_cast<std::uint8_t>(*key & 7U);
    if (kind != Varint && kind != Bytes)
        return fail(begin, "field " + std::to_string(field.number)
                               + " has the unexpected wire type " + std::to_string(kind));
    const auto value = readVarint();
    if (!value)
        return std::nullopt;
    field.value = *value;
    field.isBytes = kind == Bytes;
    if (!field.isBytes)
        return field;
    if (*value > m_bytes.size() - m_position)
        return fail(begin, "field " + std::to_string(field.number) + " is cut off");
    field.payloadOffset = m_baseOffset + m_position;
    field.bytes = m_bytes.substr(m_position, *value);
    m_position += *value;
    return field;
}

void appendField(std::string &out, std::uint32_t number, std::uint64_t value)
{
    appendVarint(out, std::uint64_t{number} << 3U | Varint);
    appendVarint(out, value);
}

void appendField(std::string &out, std::uint32_t number, std::string_view bytes)
{
    appendVarint(out, std::uint64_t{number} << 3U | Bytes);
    appendVarint(out, bytes.size());
    out += bytes;
}

std::uint64_t readBigEndian(std::string_view bytes)
{
    std::uint64_t value = 0;
    for (const char byte : bytes.substr(0, 8))
        value = value << 8U | static_cast<std::uint8_t>(byte);
    return value;
}

void appendBigEndian(std::string &out, std::uint64_t value)
{
    for (unsigned shift = 64; shift > 0; shift -= 8)
        out += static_cast<char>(value >> (shift - 8) & 0xffU);
}

} // namespace flotilla
