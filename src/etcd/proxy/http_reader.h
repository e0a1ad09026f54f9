#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// The start line and the header fields of an HTTP request or response.
struct HttpHead {
    std::string startLine; ///< For example "GET /version HTTP/1.1" or "HTTP/1.1 200 OK".
    std::string headerFieldLines;

    /// Returns the method of a request, such as "GET".
    [[nodiscard]] std::string_view method() const;
    [[nodiscard]] std::string_view path() const;
    /// Returns the status code of a response, or 0 if the start line has no status code.
    [[nodiscard]] int status() const;
    /// Returns the value of the header field `name` (case-insensitive), or "" if it is missing.
    [[nodiscard]] std::string_view field(std::string_view name) const;
};

/// Parses one direction of an HTTP/1.1 connection incrementally, as its bytes arrive.
class HttpReader {
public:
    static constexpr std::size_t kMostHeadBytes = std::size_t{64} * 1024;

    struct Piece {
        std::string raw;              ///< The bytes as they were received.
        std::optional<HttpHead> head; ///< Set if this piece is the head of a request or response.
        std::string body; ///< A part of the body, without the framing of chunked encoding.
        /// True if a request or a final response (not 1xx) is known to end here.
        bool isLastOfMessage = false;
    };

    explicit HttpReader(bool readsResponses) : m_readsResponses(readsResponses) {}

    void add(std::string_view bytes) { m_buffer += bytes; }
    /// Returns the next piece, or nothing if more bytes are needed.
    [[nodiscard]] std::optional<Piece> next();

private:
    /// The part of a request or response that the next byte belongs to. In Passthrough, all further
    /// bytes are returned as body, without parsing.
    enum class State { Head, SizedBody, ChunkSize, ChunkData, ChunkEnd, Trailer, Passthrough };

    [[nodiscard]] std::optional<Piece> nextHead();
    [[nodiscard]] std::optional<std::string> takeLine();
    [[nodiscard]] Piece takeBytes(std::size_t mostBytes);

    bool m_readsResponses;
    std::string m_buffer;
    State m_state = State::Head;
    /// The number of bytes still missing from the current body or chunk.
    std::uint64_t m_bodyOrChunkBytesLeft = 0;
};

} // namespace flotilla
