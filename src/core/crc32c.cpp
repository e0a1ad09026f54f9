#include "core/crc32c.h"

#include <array>
#include <bit>
#include <cstring>

#if defined(__GNUC__) && defined(__x86_64__)
#include <nmmintrin.h>
#elif defined(__ARM_FEATURE_CRC32)
#include <arm_acle.h>
#endif

namespace flotilla {

namespace {

constexpr std::uint32_t kPolynomial = 0x82f63b78; // its bits in reverse

/// [k][byte]: what a byte does to the checksum when k more bytes follow it.
constexpr auto kTables = [] {
    std::array<std::array<std::uint32_t, 256>, 8> tables{};
    for (std::uint32_t byte = 0; byte < 256; ++byte) {
        std::uint32_t crc = byte;
        for (int bit = 0; bit < 8; ++bit)
            crc = (crc >> 1) ^ ((crc & 1U) != 0 ? kPolynomial : 0);
        tables[0][byte] = crc;
    }
    for (std::size_t k = 1; k < tables.size(); ++k)
        for (std::size_t byte = 0; byte < 256; ++byte) {
            const std::uint32_t one = tables[k - 1][byte];
            tables[k][byte] = (one >> 8) ^ tables[0][one & 0xff];
        }
    return tables;
}();

template <typename Word>
Word takeWord(std::string_view &bytes)
{
    Word word = 0;
    std::memcpy(&word, bytes.data(), sizeof word);
    bytes.remove_prefix(sizeof word);
    return word;
}

#if defined(__GNUC__) && defined(__x86_64__)
#define FLOTILLA_CRC32C_INSTRUCTION
#if defined(__clang__) // for Windows, its sse4.2 does not include crc32
__attribute__((target("sse4.2,crc32")))
#else
__attribute__((target("sse4.2")))
#endif
std::uint32_t byInstruction(std::string_view bytes, std::uint32_t before)
{
    std::uint64_t crc = ~before;
    while (bytes.size() >= 8)
        crc = _mm_crc32_u64(crc, takeWord<std::uint64_t>(bytes));
    auto rest = static_cast<std::uint32_t>(crc);
    if (bytes.size() >= 4)
        rest = _mm_crc32_u32(rest, takeWord<std::uint32_t>(bytes));
    while (!bytes.empty())
        rest = _mm_crc32_u8(rest, takeWord<std::uint8_t>(bytes));
    return ~rest;
}

bool hasInstruction()
{
    static const bool has = __builtin_cpu_supports("sse4.2") != 0;
    return has;
}
#elif defined(__ARM_FEATURE_CRC32)
#define FLOTILLA_CRC32C_INSTRUCTION
std::uint32_t byInstruction(std::string_view bytes, std::uint32_t before)
{
    std::uint32_t crc = ~before;
    while (bytes.size() >= 8)
        crc = __crc32cd(crc, takeWord<std::uint64_t>(bytes));
    while (!bytes.empty())
        crc = __crc32cb(crc, takeWord<std::uint8_t>(bytes));
    return ~crc;
}

constexpr bool hasInstruction()
{
    return true;
}
#endif

} // namespace

std::uint32_t crc32c(std::string_view bytes, std::uint32_t before)
{
#ifdef FLOTILLA_CRC32C_INSTRUCTION
    if (hasInstruction())
        return byInstruction(bytes, before);
#endif
    return crc32cByTable(bytes, before);
}

std::uint32_t crc32cByTable(std::string_view bytes, std::uint32_t before)
{
    std::uint32_t crc = ~before;
    const auto step = [&crc](std::uint8_t byte) {
        crc = (crc >> 8) ^ kTables[0][(crc ^ byte) & 0xff];
    };
    while (std::endian::native == std::endian::little && bytes.size() >= 8) {
        const std::uint64_t word = takeWord<std::uint64_t>(bytes) ^ crc;
        crc = 0;
        for (std::size_t k = 0; k < 8; ++k)
            crc ^= kTables[7 - k][(word >> (8 * k)) & 0xff];
    }
    while (!bytes.empty())
        step(takeWord<std::uint8_t>(bytes));
    return ~crc;
}

} // namespace flotilla
