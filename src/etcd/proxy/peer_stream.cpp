#include "etcd/proxy/peer_stream.h"

#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kNumberBytes = 8;

/// The kind of a frame in the "msgapp" stream, as given by the frame's first byte.
enum class AppendFrameKind : std::uint8_t { Heartbeat = 0, Short = 1, Long = 2 };

/// Returns the index of the message's last entry, or its previous index if it has no entries. The
/// next short MsgApp continues from that index.
std::uint64_t lastIndexOf(const WireMessage &message)
{
    return message.entries.empty() ? message.index : message.entries.back().index;
}

} // namespace

/// The read position within the frame that is being decoded.
struct PeerStreamReader::FrameCursor {
    std::string_view bytes;   ///< The buffered bytes, starting at the frame's first byte.
    std::size_t streamOffset; ///< The offset of the frame's first byte in the stream.
    std::size_t consumed = 0;
    bool isComplete = true; ///< False once a read has lacked bytes or exceeded the size limit.
    std::optional<DecodeError> decodeError = {};

    [[nodiscard]] std::string_view take(std::uint64_t count)
    {
        if (count > kMostFrameBytes - consumed && !decodeError)
            decodeError = {streamOffset + consumed, "a message of more than 64 MiB"};
        if (decodeError || count > bytes.size() - consumed) {
            isComplete = false;
            return {};
        }
        const std::string_view taken = bytes.substr(consumed, count);
        consumed += count;
        return taken;
    }
    [[nodiscard]] std::uint64_t takeNumber() { return readBigEndian(take(kNumberBytes)); }
};

std::optional<PeerFrame> PeerStreamReader::makeFrame(std::variant<WireMessage, DecodeError> read,
                                                     const FrameCursor &cursor)
{
    if (const auto *decodeError = std::get_if<DecodeError>(&read)) {
        m_decodeError = *decodeError;
        return std::nullopt;
    }
    PeerFrame frame{std::string(cursor.bytes.substr(0, cursor.consumed)), {}, false};
    auto &message = std::get<WireMessage>(read);
    const bool isHeartbeat = m_kind == PeerStreamKind::Message
                             && message.type == WireType::Heartbeat && message.from == 0
                             && message.to == 0;
    if (!isHeartbeat)
        frame.message = std::move(message);
    return frame;
}

std::optional<PeerFrame> PeerStreamReader::nextMessage(FrameCursor &cursor)
{
    const std::uint64_t length = cursor.takeNumber();
    const std::size_t begin = cursor.streamOffset + cursor.consumed;
    const std::string_view bytes = cursor.take(length);
    if (!cursor.isComplete)
        return std::nullopt;
    auto frame = makeFrame(readWireMessage(bytes, begin), cursor);
    if (frame && m_kind == PeerStreamKind::Append) {
        if (frame->message->type != WireType::App) {
            m_decodeError = {begin, std::string(wireTypeName(frame->message->type))
                                        + " in the stream for MsgApp"};
            return std::nullopt;
        }
        m_previousAppendTerm = frame->message->term;
        m_previousAppendLastIndex = lastIndexOf(*frame->message);
    }
    return frame;
}

std::optional<PeerFrame> PeerStreamReader::nextShortAppend(FrameCursor &cursor)
{
    WireMessage message;
    message.from = m_from;
    message.to = m_to;
    message.term = message.logTerm = m_previousAppendTerm;
    message.index = m_previousAppendLastIndex;
    const std::uint64_t count = cursor.takeNumber();
    for (std::uint64_t i = 0; i < count && cursor.isComplete; ++i) {
        const std::uint64_t length = cursor.takeNumber();
        const std::size_t begin = cursor.streamOffset + cursor.consumed;
        auto read = readWireEntry(cursor.take(length), begin);
        if (const auto *decodeError = std::get_if<DecodeError>(&read)) {
            m_decodeError = *decodeError;
            return std::nullopt;
        }
        if (cursor.isComplete)
            message.entries.push_back(std::move(std::get<WireEntry>(read)));
    }
    message.commit = cursor.takeNumber();
    if (!cursor.isComplete)
        return std::nullopt;
    m_previousAppendLastIndex += count;
    auto frame = makeFrame(std::move(message), cursor);
    frame->isShortFormAppend = true;
    return frame;
}

std::optional<PeerFrame> PeerStreamReader::next()
{
    if (m_decodeError || m_consumedBytes == m_buffer.size())
        return std::nullopt;
    FrameCursor cursor{std::string_view(m_buffer).substr(m_consumedBytes),
                       m_bufferStartInStream + m_consumedBytes};
    std::optional<PeerFrame> frame;
    if (m_kind == PeerStreamKind::Message) {
        frame = nextMessage(cursor);
    } else {
        const auto kind = static_cast<std::uint8_t>(cursor.take(1).front());
        if (kind == std::to_underlying(AppendFrameKind::Heartbeat))
            frame = PeerFrame{std::string(cursor.bytes.substr(0, 1)), {}, false};
        else if (kind == std::to_underlying(AppendFrameKind::Short))
            frame = nextShortAppend(cursor);
        else if (kind == std::to_underlying(AppendFrameKind::Long))
            frame = nextMessage(cursor);
        else
            m_decodeError = {cursor.streamOffset,
                             "a frame of the unknown kind " + std::to_string(kind)};
    }
    if (!m_decodeError)
        m_decodeError = cursor.decodeError;
    if (!frame)
        return std::nullopt;
    m_consumedBytes += cursor.consumed;
    if (m_consumedBytes == m_buffer.size() || m_consumedBytes > m_buffer.size() / 2) {
        m_buffer.erase(0, m_consumedBytes);
        m_bufferStartInStream += std::exchange(m_consumedBytes, 0);
    }
    return frame;
}

std::string PeerStreamReader::takeUndecodedBytes()
{
    std::string rest = std::exchange(m_buffer, {}).substr(m_consumedBytes);
    m_bufferStartInStream += m_consumedBytes + rest.size();
    m_consumedBytes = 0;
    return rest;
}

std::string PeerStreamWriter::write(const PeerFrame &frame)
{
    if (m_kind == PeerStreamKind::Message || !frame.message)
        return frame.bytes;
    const WireMessage &message = *frame.message;
    const bool follows =
        message.term == m_previousAppendTerm && message.index == m_previousAppendLastIndex;
    m_previousAppendTerm = message.term;
    m_previousAppendLastIndex = lastIndexOf(message);
    if (!frame.isShortFormAppend || follows)
        return frame.bytes;
    const std::string bytes = encodeForWire(message);
    std::string out(1, static_cast<char>(AppendFrameKind::Long));
    appendBigEndian(out, bytes.size());
    return out + bytes;
}

} // namespace flotilla
