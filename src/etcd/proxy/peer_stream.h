#pragma once

#include "etcd/proxy/wire_message.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// The two kinds of long-lived HTTP stream that each member opens to every other member.
enum class PeerStreamKind {
    Append, ///< The "msgapp" stream: carries MsgApp, in a short form where possible.
    Message ///< The "message" stream: carries mainly the other message types, but no MsgSnap.
};

/// One frame of a stream: a Raft message, or a heartbeat that keeps the stream alive.
struct PeerFrame {
    std::string bytes;                  ///< The frame's bytes as they were sent.
    std::optional<WireMessage> message; ///< Empty if the frame is a stream heartbeat.
    /// True for a short MsgApp, whose term and index follow from the previous message.
    bool isShortFormAppend = false;
};

/// Splits the bytes of a stream into frames.
///
/// Decoding stops for good at the first invalid frame. That frame and all later bytes are then
/// available from takeUndecodedBytes().
class PeerStreamReader {
public:
    /// The size limit of a frame. A longer frame is a decode error.
    static constexpr std::size_t kMostFrameBytes = std::size_t{64} * 1024 * 1024;

    /// Creates a reader for a stream from member `from` to member `to` (etcd member ids). The
    /// reader needs these ids because short MsgApp frames omit them.
    PeerStreamReader(PeerStreamKind kind, std::uint64_t from, std::uint64_t to)
        : m_kind(kind), m_from(from), m_to(to)
    {
    }

    void add(std::string_view bytes) { m_buffer += bytes; }
    /// Returns the next frame, or nothing if it is incomplete or invalid (see decodeError()).
    [[nodiscard]] std::optional<PeerFrame> next();
    /// Returns the error that stopped decoding, if any. Its offset counts from the start of the
    /// stream.
    [[nodiscard]] const std::optional<DecodeError> &decodeError() const { return m_decodeError; }
    /// Removes and returns the buffered bytes that have not been decoded.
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
    std::size_t m_consumedBytes = 0;       ///< The number of bytes of m_buffer that are decoded.
    std::size_t m_bufferStartInStream = 0; ///< The offset of m_buffer in the stream.
    std::uint64_t m_previousAppendTerm = 0;
    std::uint64_t m_previousAppendLastIndex = 0;
    std::optional<DecodeError> m_decodeError;
};

/// Produces the bytes to send for each forwarded frame of a stream.
///
/// A short MsgApp depends on the previous message. If messages were dropped or reordered, the
/// receiver would misread a short MsgApp, so the writer uses the long form instead.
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
