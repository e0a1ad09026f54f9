#include "etcd/peer_stream.h"

#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kNumberBytes = 8;

/// The first byte of a frame of "msgapp".
enum class AppendFrame : std::uint8_t { Heartbeat = 0, Short = 1, Long = 2 };

/// The index that the next short message goes on from.
std::uint64_t lastIndexOf(const WireMessage &message)
{
    return message.entries.empty() ? message.index : message.entries.back().index;
}

} // namespace

/// A frame that is being read.
struct PeerStreamReader::Cut {
    std::string_view bytes; ///< from the frame's first byte on
    std::size_t at;         ///< of that byte in the stream
    std::size_t used = 0;
    bool isWhole = true; ///< so far
    std::optional<Misfit> misfit = {};

    [[nodiscard]] std::string_view take(std::uint64_t count)
    {
        if (count > kMostFrameBytes - used && !misfit)
            misfit = {at + used, "a message of more than 64 MiB"};
        if (misfit || count > bytes.size() - used) {
            isWhole = false;
            return {};
        }
        const std::string_view taken = bytes.substr(used, count);
        used += count;
        return taken;
    }
    [[nodiscard]] std::uint64_t number() { return bigEndian(take(kNumberBytes)); }
};

std::optional<PeerFrame> PeerStreamReader::take(std::variant<WireMessage, Misfit> read,
                                                const Cut &cut)
{
    if (const auto *misfit = std::get_if<Misfit>(&read)) {
        m_misfit = *misfit;
        return std::nullopt;
    }
    PeerFrame frame{std::string(cut.bytes.substr(0, cut.used)), {}, false};
    auto &message = std::get<WireMessage>(read);
    const bool isHeartbeat = m_kind == PeerStream::Message && message.type == WireType::Heartbeat
                             && message.from == 0 && message.to == 0;
    if (!isHeartbeat)
        frame.message = std::move(message);
    return frame;
}

std::optional<PeerFrame> PeerStreamReader::nextMessage(Cut &cut)
{
    const std::uint64_t length = cut.number();
    const std::size_t begin = cut.at + cut.used;
    const std::string_view bytes = cut.take(length);
    if (!cut.isWhole)
        return std::nullopt;
    auto frame = take(readWireMessage(bytes, begin), cut);
    if (frame && m_kind == PeerStream::Append) {
        if (frame->message->type != WireType::App) {
            m_misfit = {begin, std::string(wireTypeName(frame->message->type))
                                   + " in the stream for MsgApp"};
            return std::nullopt;
        }
        m_term = frame->message->term;
        m_index = lastIndexOf(*frame->message);
    }
    return frame;
}

std::optional<PeerFrame> PeerStreamReader::nextShortAppend(Cut &cut)
{
    WireMessage message;
    message.from = m_from;
    message.to = m_to;
    message.term = message.logTerm = m_term;
    message.index = m_index;
    const std::uint64_t count = cut.number();
    for (std::uint64_t i = 0; i < count && cut.isWhole; ++i) {
        const std::uint64_t length = cut.number();
        const std::size_t begin = cut.at + cut.used;
        auto read = readWireEntry(cut.take(length), begin);
        if (const auto *misfit = std::get_if<Misfit>(&read)) {
            m_misfit = *misfit;
            return std::nullopt;
        }
        if (cut.isWhole)
            message.entries.push_back(std::move(std::get<WireEntry>(read)));
    }
    message.commit = cut.number();
    if (!cut.isWhole)
        return std::nullopt;
    m_index += count;
    auto frame = take(std::move(message), cut);
    frame->isShort = true;
    return frame;
}

std::optional<PeerFrame> PeerStreamReader::next()
{
    if (m_misfit || m_used == m_bytes.size())
        return std::nullopt;
    Cut cut{std::string_view(m_bytes).substr(m_used), m_at + m_used};
    std::optional<PeerFrame> frame;
    if (m_kind == PeerStream::Message) {
        frame = nextMessage(cut);
    } else {
        const auto kind = static_cast<std::uint8_t>(cut.take(1).front());
        if (kind == static_cast<std::uint8_t>(AppendFrame::Heartbeat))
            frame = PeerFrame{std::string(cut.bytes.substr(0, 1)), {}, false};
        else if (kind == static_cast<std::uint8_t>(AppendFrame::Short))
            frame = nextShortAppend(cut);
        else if (kind == static_cast<std::uint8_t>(AppendFrame::Long))
            frame = nextMessage(cut);
        else
            m_misfit = {cut.at, "a frame of the unknown kind " + std::to_string(kind)};
    }
    if (!m_misfit)
        m_misfit = cut.misfit;
    if (!frame)
        return std::nullopt;
    m_used += cut.used;
    if (m_used == m_bytes.size() || m_used > m_bytes.size() / 2) {
        m_bytes.erase(0, m_used);
        m_at += std::exchange(m_used, 0);
    }
    return frame;
}

std::string PeerStreamReader::takeRest()
{
    std::string rest = std::exchange(m_bytes, {}).substr(m_used);
    m_at += m_used + rest.size();
    m_used = 0;
    return rest;
}

std::string PeerStreamWriter::write(const PeerFrame &frame)
{
    if (m_kind == PeerStream::Message || !frame.message)
        return frame.bytes;
    const WireMessage &message = *frame.message;
    const bool follows = message.term == m_term && message.index == m_index;
    m_term = message.term;
    m_index = lastIndexOf(message);
    if (!frame.isShort || follows)
        return frame.bytes;
    const std::string bytes = wireBytes(message);
    std::string out(1, static_cast<char>(AppendFrame::Long));
    appendBigEndian(out, bytes.size());
    return out + bytes;
}

} // namespace flotilla
