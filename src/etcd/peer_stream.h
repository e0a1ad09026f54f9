#pragma once

#include "etcd/wire_message.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// The two streams that each member opens to each other one.
enum class PeerStreamKind {
    Append, ///< "msgapp": MsgApp only, in a short form where it can be
    Message ///< "message": all others
};

/// A message of a stream, or a heartbeat of the stream itself.
struct PeerFrame {
    std::string bytes;                  ///< as they were sent
    std::optional<WireMessage> message; ///< nothing: a heartbeat of the stream
    bool isShortFormAppend = false;     ///< parts of it follow from the frame before
};

/// Takes the bytes of a stream apart.
///
/// Bytes that it cannot read end that: from then on rest() has all that comes.
class PeerStreamReader {
public:
    /// A longer frame is not read.
    static constexpr std::size_t kMostFrameBytes = std::size_t{64} * 1024 * 1024;

    /// from, to: members' ids, which short messages leave out.
    PeerStreamReader(PeerStreamKind kind, std::uint64_t from, std::uint64_t to)
        : m_kind(kind), m_from(from), m_to(to)
    {
    }

    void add(std::string_view bytes) { m_buffer += bytes; }
    /// Returns nothing if no further frame is complete, or can be read (misfit()).
    [[nodiscard]] std::optional<PeerFrame> next();
    /// Returns why the stream cannot be read; its place counts from the stream's first byte.
    [[nodiscard]] const std::optional<DecodeError> &decodeError() const { return m_decodeError; }
    /// Takes what has come and cannot be read.
    [[nodiscard]] std::string takeUndecodedBytes();

private:
    struct FrameCursor;

    [[nodiscard]] std::optional<PeerFrame> nextMessage(FrameCursor &cursor);
    [[nodiscard]] std::optional<PeerFrame> nextShortAppend(FrameCursor &cursor);
    [[nodiscard]] std::optional<PeerFrame> makeFrame(std::variant<WireMessage, DecodeError> read,
                                                     const FrameCursor &cursor);

    PeerStreamKind m_kind;
    std::uint64_t m_from;
    std::uint64_t m_to;
    std::string m_buffer;
    std::size_t m_consumedBytes = 0;       ///< of m_bytes
    std::size_t m_bufferStartInStream = 0; ///< place of m_bytes in the stream
    std::uint64_t m_previousAppendTerm = 0;
    std::uint64_t m_previousAppendLastIndex = 0;
    std::optional<DecodeError> m_decodeError;
};

/// Puts messages into a stream. After a message was left out, or another one came in between, a short one would be
/// read wrongly; it is written in its long form then.
class PeerStreamWriter {
public:
    explicit PeerStreamWriter(PeerStreamKind kind) : m_kind(kind) {}
    [[nodiscard]] std::string write(const PeerFrame &frame);

private:
    PeerStreamKind m_kind;
    std::uint64_t m_previousAppendTerm = 0;
    std::uint64_t m_previousAppendLastIndex = 0;
};

} // namespace flotilla
