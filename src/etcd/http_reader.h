#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// The first lines of an HTTP request or response.
struct HttpHead {
    std::string startLine; ///< its first line: "GET /version HTTP/1.1", "HTTP/1.1 200 OK"
    std::string headerFieldLines;

    /// Returns the method and the path of a request.
    [[nodiscard]] std::string_view method() const;
    [[nodiscard]] std::string_view path() const;
    /// Returns a response's status, or 0.
    [[nodiscard]] int status() const;
    /// Returns a field's value, or "". name: in any case.
    [[nodiscard]] std::string_view field(std::string_view name) const;
};

/// Takes one direction of an HTTP/1.1 connection apart, as it comes.
class HttpReader {
public:
    static constexpr std::size_t kMostHeadBytes = std::size_t{64} * 1024;

    struct Piece {
        std::string raw;              ///< the bytes as they came
        std::optional<HttpHead> head; ///< the piece is a head
        std::string body;             ///< a part of the body, without what chunks add
        bool isLastOfMessage = false; ///< of the request or response
    };

    explicit HttpReader(bool readsResponses) : m_readsResponses(readsResponses) {}

    void add(std::string_view bytes) { m_buffer += bytes; }
    /// Returns nothing if more bytes are needed.
    [[nodiscard]] std::optional<Piece> next();

private:
    /// Where the next byte belongs.
    enum class State { Head, SizedBody, ChunkSize, ChunkData, ChunkEnd, Trailer, Passthrough };

    [[nodiscard]] std::optional<Piece> nextHead();
    [[nodiscard]] std::optional<std::string> takeLine();
    [[nodiscard]] Piece takeBytes(std::size_t mostBytes);

    bool m_readsResponses;
    std::string m_buffer;
    State m_state = State::Head;
    std::uint64_t m_bodyOrChunkBytesLeft = 0; ///< of the body, or of a chunk
};

} // namespace flotilla
