#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// The first lines of an HTTP request or response.
struct HttpHead {
    std::string start; ///< its first line: "GET /version HTTP/1.1", "HTTP/1.1 200 OK"
    std::string fields;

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
        bool isEnd = false;           ///< of the request or response
    };

    explicit HttpReader(bool responses) : m_responses(responses) {}

    void add(std::string_view bytes) { m_bytes += bytes; }
    /// Returns nothing if more bytes are needed.
    [[nodiscard]] std::optional<Piece> next();

private:
    /// Where the next byte belongs.
    enum class Part { Head, Length, Size, Chunk, ChunkEnd, Trailer, All };

    [[nodiscard]] std::optional<Piece> nextHead();
    [[nodiscard]] std::optional<std::string> line();
    [[nodiscard]] Piece take(std::size_t most);

    bool m_responses;
    std::string m_bytes;
    Part m_part = Part::Head;
    std::uint64_t m_left = 0; ///< of the body, or of a chunk
};

} // namespace flotilla
