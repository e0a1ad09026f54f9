#include "etcd/proxy/http_reader.h"

#include "model/names.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::string_view kLineEnd = "\r\n";

bool equalsIgnoringAsciiCase(std::string_view a, std::string_view b)
{
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; };
    return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                      [&](char x, char y) { return lower(x) == lower(y); });
}

std::string_view trimmed(std::string_view text)
{
    while (!text.empty() && (text.front() == ' ' || text.front() == '\t'))
        text.remove_prefix(1);
    while (!text.empty() && (text.back() == ' ' || text.back() == '\t' || text.back() == '\r'))
        text.remove_suffix(1);
    return text;
}

std::string_view wordAt(std::string_view text, int wordIndex)
{
    if (text.empty())
        return text;
    for (; wordIndex > 0; --wordIndex)
        text.remove_prefix(std::min(text.find(' '), text.size() - 1) + 1);
    return text.substr(0, text.find(' '));
}

} // namespace

std::string_view HttpHead::method() const
{
    return wordAt(startLine, 0);
}

std::string_view HttpHead::path() const
{
    return wordAt(startLine, 1);
}

int HttpHead::status() const
{
    return static_cast<int>(
        std::min<std::uint64_t>(leadingNumber<std::uint64_t>(wordAt(startLine, 1), 10), 999));
}

std::string_view HttpHead::field(std::string_view name) const
{
    std::string_view rest = headerFieldLines;
    while (!rest.empty()) {
        const std::size_t end = std::min(rest.find('\n'), rest.size() - 1);
        const std::string_view line = rest.substr(0, end);
        rest.remove_prefix(end + 1);
        const std::size_t colon = line.find(':');
        if (colon != std::string_view::npos && equalsIgnoringAsciiCase(line.substr(0, colon), name))
            return trimmed(line.substr(colon + 1));
    }
    return {};
}

/// Removes the next line from the buffer and returns it, including its CRLF. Returns nothing if the
/// line is incomplete.
std::optional<std::string> HttpReader::takeLine()
{
    const std::size_t end = m_buffer.find(kLineEnd);
    if (end == std::string::npos)
        return std::nullopt;
    std::string line = m_buffer.substr(0, end + kLineEnd.size());
    m_buffer.erase(0, line.size());
    return line;
}

HttpReader::Piece HttpReader::takeBytes(std::size_t mostBytes)
{
    Piece piece;
    piece.body = m_buffer.substr(0, mostBytes);
    piece.raw = piece.body;
    m_buffer.erase(0, piece.raw.size());
    return piece;
}

std::optional<HttpReader::Piece> HttpReader::nextHead()
{
    const std::size_t end = m_buffer.find("\r\n\r\n");
    if (end == std::string::npos) {
        if (m_buffer.size() <= kMostHeadBytes)
            return std::nullopt;
        m_state = State::Passthrough; // This is not HTTP, so stop parsing.
        return takeBytes(m_buffer.size());
    }
    Piece piece = takeBytes(end + 4);
    std::string text = std::exchange(piece.body, {});
    const std::size_t first = text.find(kLineEnd) + kLineEnd.size();
    piece.head = HttpHead{text.substr(0, first - kLineEnd.size()), text.substr(first)};
    const HttpHead &head = *piece.head;
    const int status = m_readsResponses ? head.status() : 0;
    const std::string_view length = head.field("Content-Length");
    if (equalsIgnoringAsciiCase(head.field("Transfer-Encoding"), "chunked")) {
        m_state = State::ChunkSize;
    } else if (!length.empty() && length != "0") {
        m_state = State::SizedBody;
        m_bodyOrChunkBytesLeft = leadingNumber<std::uint64_t>(length, 10);
    } else if (status == 204 || status == 304 || (status >= 100 && status < 200)
               || !m_readsResponses || !length.empty()) {
        piece.isLastOfMessage = status < 100 || status >= 200;
    } else {
        m_state = State::Passthrough;
    }
    return piece;
}

std::optional<HttpReader::Piece> HttpReader::next()
{
    if (m_buffer.empty())
        return std::nullopt;
    switch (m_state) {
    case State::Head:
        return nextHead();
    case State::Passthrough:
        return takeBytes(m_buffer.size());
    case State::SizedBody:
    case State::ChunkData: {
        Piece piece = takeBytes(m_bodyOrChunkBytesLeft);
        m_bodyOrChunkBytesLeft -= piece.raw.size();
        if (m_bodyOrChunkBytesLeft == 0) {
            piece.isLastOfMessage = m_state == State::SizedBody;
            m_state = piece.isLastOfMessage ? State::Head : State::ChunkEnd;
        }
        return piece;
    }
    case State::ChunkSize:
    case State::ChunkEnd:
    case State::Trailer:
        break;
    }
    auto text = takeLine();
    if (!text && m_buffer.size() > kMostHeadBytes)
        m_state = State::Passthrough; // This is not HTTP, so stop parsing.
    if (!text)
        return std::nullopt;
    Piece piece;
    piece.raw = *std::move(text);
    if (m_state == State::ChunkSize) {
        m_bodyOrChunkBytesLeft = leadingNumber<std::uint64_t>(piece.raw, 16);
        m_state = m_bodyOrChunkBytesLeft == 0 ? State::Trailer : State::ChunkData;
    } else if (m_state == State::ChunkEnd) {
        m_state = State::ChunkSize;
    } else if (piece.raw == kLineEnd) {
        m_state = State::Head;
        piece.isLastOfMessage = true;
    }
    return piece;
}

} // namespace flotilla
