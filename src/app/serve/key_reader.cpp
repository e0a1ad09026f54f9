#include "app/serve/key_reader.h"

#ifndef _WIN32

#include "model/text/plain_text.h"

#include <array>
#include <climits>
#include <cwchar>

#include <poll.h>
#include <unistd.h>

namespace flotilla {

namespace {

/// How long to wait for the next byte of a key that consists of several bytes.
constexpr int kKeyByteTimeoutMillis = 250;
constexpr std::size_t kMostBufferedKeyBytes = std::size_t{16} << 20U;
/// A byte that is not valid UTF-8 is represented as this value plus the byte. The sum is a lone
/// surrogate, so it cannot be confused with a real character.
constexpr wchar_t kInvalidByteBase = 0xDC00;

} // namespace

void KeyReader::readAhead(int millis)
{
    std::array<char, 4096> bytes{};
    for (pollfd input{STDIN_FILENO, POLLIN, 0}; canReadMore() && poll(&input, 1, millis) > 0;
         millis = 0) {
        // Ctrl+C discards pending input, so read() may find nothing although poll() reported data.
        // An empty read therefore does not prove that the input has ended.
        const auto count = read(STDIN_FILENO, bytes.data(), bytes.size());
        if (count <= 0) {
            m_hasHungUp = (input.revents & (POLLHUP | POLLERR | POLLNVAL)) != 0;
            return;
        }
        m_buffer.insert(m_buffer.end(), bytes.begin(), bytes.begin() + count);
    }
}

bool KeyReader::canReadMore() const
{
    return !m_hasHungUp && m_buffer.size() < kMostBufferedKeyBytes;
}

std::size_t KeyReader::bufferedLineCount() const
{
    std::size_t lines = 0;
    bool isEmpty = true;
    for (const char byte : m_buffer) {
        const bool isEnd = byte == '\n' || byte == '\r';
        lines += isEnd && !isEmpty ? 1 : 0;
        isEmpty = isEnd;
    }
    return lines;
}

std::optional<char> KeyReader::takeByte()
{
    if (m_buffer.empty())
        readAhead(kKeyByteTimeoutMillis);
    if (m_buffer.empty())
        return std::nullopt;
    const char byte = m_buffer.front();
    m_buffer.pop_front();
    return byte;
}

std::wstring KeyReader::takeEscapeSequence()
{
    constexpr std::size_t kMostSequenceLength = 32;
    std::wstring key = L"\033";
    const auto isIncomplete = [&] {
        const bool isSequence = key.size() > 1 && (key[1] == L'[' || key[1] == L'O');
        return key.size() == 1 || (isSequence && (key.size() == 2 || key.back() < L'@'));
    };
    while (isIncomplete()) {
        const auto byte = key.size() < kMostSequenceLength ? takeByte() : std::nullopt;
        if (!byte)
            return {};
        key += static_cast<wchar_t>(static_cast<unsigned char>(*byte));
    }
    return key.size() == 2 || m_isKnownSequence(key) ? key : std::wstring();
}

std::wstring KeyReader::takeKey()
{
    const char first = takeByte().value_or('\033');
    if (first == '\033')
        return takeEscapeSequence();
    const auto lead = static_cast<unsigned char>(first);
    const std::size_t length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1;
    std::string bytes(1, first);
    while (bytes.size() < length && static_cast<unsigned char>(bytes.back()) >= 0x80) {
        const auto byte = takeByte();
        if (!byte)
            break;
        bytes += *byte;
    }
    std::wstring key(1, L'\0');
    std::mbstate_t state{};
    if (utf8Length(bytes) == bytes.size()) {
        std::mbrtowc(key.data(), bytes.data(), bytes.size(), &state);
        return key;
    }
    key.clear();
    for (const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        key += static_cast<wchar_t>(byte < 0x80 ? byte : kInvalidByteBase + byte);
    }
    return key;
}

std::string KeyReader::typedBytesOf(std::wstring_view line)
{
    std::string bytes;
    for (const wchar_t c : line) {
        std::array<char, MB_LEN_MAX> part{};
        std::mbstate_t state{};
        if (c >= kInvalidByteBase && c <= kInvalidByteBase + 0xFF)
            bytes += static_cast<char>(c - kInvalidByteBase);
        else if (const std::size_t count = std::wcrtomb(part.data(), c, &state);
                 count <= part.size())
            bytes.append(part.data(), count);
    }
    return bytes;
}

} // namespace flotilla

#endif
