#include "core/snapshot.h"

#include "core/hash.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <string_view>

namespace flotilla {

namespace {

constexpr std::size_t kNumberBytes = 8;

void appendSnapshotField(std::string &out, std::uint64_t number)
{
    for (std::size_t i = 0; i < kNumberBytes; ++i)
        out += static_cast<char>(number >> (8 * i) & 0xffU);
}

void appendSnapshotField(std::string &out, std::string_view text)
{
    appendSnapshotField(out, text.size());
    out += text;
}

/// Reads the fields that appendSnapshotField() wrote. Reading past the end yields zeros and empty
/// strings, and makes hasReadExactlyAll() return false.
class SnapshotReader {
public:
    explicit SnapshotReader(std::string_view bytes) : m_remaining(bytes) {}

    std::uint64_t readNumber()
    {
        std::uint64_t value = 0;
        const std::string_view bytes = takeBytes(kNumberBytes);
        for (std::size_t i = bytes.size(); i-- > 0;)
            value = value << 8 | static_cast<unsigned char>(bytes[i]);
        return value;
    }
    std::string readText() { return std::string(takeBytes(readNumber())); }
    NodeSet readServerSet()
    {
        return NodeSet::ofBits(
            static_cast<std::uint32_t>(readNumber() & ((1U << kMaxServers) - 1)));
    }
    /// Reads a count, then calls `read` that many times. Stops early if the data is truncated.
    template <typename Read>
    void readList(Read read)
    {
        for (std::uint64_t count = readNumber(); count > 0 && !m_hasOverrun; --count)
            read();
    }
    [[nodiscard]] bool hasReadExactlyAll() const { return !m_hasOverrun && m_remaining.empty(); }

private:
    std::string_view takeBytes(std::uint64_t size)
    {
        m_hasOverrun = m_hasOverrun || size > m_remaining.size();
        if (m_hasOverrun)
            return {};
        const std::string_view taken = m_remaining.substr(0, size);
        m_remaining.remove_prefix(size);
        return taken;
    }

    std::string_view m_remaining;
    bool m_hasOverrun = false;
};

/// Parses `data`, fills in the log hash and the configuration of `metadata`, and returns the state.
/// Returns std::nullopt if `data` is malformed.
std::optional<StateMachine> decodeSnapshotData(std::string_view data, LogSnapshot &metadata)
{
    StateMachine state;
    SnapshotReader reader(data);
    metadata.logHash = reader.readNumber();
    metadata.configuration = {reader.readServerSet(), reader.readServerSet(),
                              reader.readServerSet()};
    reader.readList([&] {
        StateMachine::Session &session = state.sessions[reader.readText()];
        session.op = reader.readNumber();
        session.answer = reader.readText();
    });
    reader.readList([&] {
        std::string key = reader.readText();
        state.values.apply({Call::Kind::Put, std::move(key), reader.readText(), {}});
    });
    return reader.hasReadExactlyAll() ? std::optional(std::move(state)) : std::nullopt;
}

} // namespace

SnapshotData::SnapshotData(std::uint64_t logHash, const Configuration &configuration,
                           StateMachine state)
    : m_state(std::move(state))
{
    appendSnapshotField(m_headerBytes, logHash);
    for (const NodeSet set : {configuration.voters, configuration.next, configuration.learners})
        appendSnapshotField(m_headerBytes, std::uint64_t{set.bits()});
    appendSnapshotField(m_headerBytes, m_state.sessions.size());
    for (const auto &[client, session] : m_state.sessions) {
        appendSnapshotField(m_headerBytes, client);
        appendSnapshotField(m_headerBytes, session.op);
        appendSnapshotField(m_headerBytes, session.answer);
    }
    appendSnapshotField(m_headerBytes, m_state.values.all().size());
    m_size = m_headerBytes.size();
    m_keyValuePositions.reserve(m_state.values.all().size());
    for (const auto &pair : m_state.values.all()) {
        m_size += 2 * kNumberBytes + pair.first.size() + pair.second.view().size();
        m_keyValuePositions.push_back({m_size, &pair});
    }
}

std::string SnapshotData::substr(std::size_t offset, std::size_t count) const
{
    offset = std::min(offset, m_size);
    count = std::min(count, m_size - offset);
    std::string bytes;
    bytes.reserve(count);
    const auto addPart = [&](std::string_view part, std::size_t end) {
        const std::size_t begin = end - part.size();
        bytes += part.substr(offset + bytes.size() - begin, count - bytes.size());
    };
    if (offset < m_headerBytes.size())
        addPart(m_headerBytes, m_headerBytes.size());
    auto pair =
        std::partition_point(m_keyValuePositions.begin(), m_keyValuePositions.end(),
                             [&](const KeyValuePosition &each) { return each.end <= offset; });
    for (std::string part; bytes.size() < count; ++pair) {
        part.clear();
        appendSnapshotField(part, pair->keyAndValue->first);
        appendSnapshotField(part, pair->keyAndValue->second.view());
        addPart(part, pair->end);
    }
    return bytes;
}

std::size_t SnapshotData::digest() const
{
    const std::hash<std::string_view> hash;
    std::uint64_t all = hash(m_headerBytes);
    for (const auto &[key, value] : m_state.values.all())
        all = hashOf(all, hash(key), hash(value.view()));
    return static_cast<std::size_t>(all);
}

SnapshotPtr makeSnapshot(LogSnapshot metadata, const StateMachine &state)
{
    metadata.data = SnapshotData(metadata.logHash, metadata.configuration, state);
    return std::make_shared<const LogSnapshot>(std::move(metadata));
}

SnapshotPtr readSnapshot(Index lastIncludedIndex, Term lastIncludedTerm, std::string_view data)
{
    LogSnapshot metadata{lastIncludedIndex, lastIncludedTerm, 0, {}, {}};
    if (data.empty())
        return std::make_shared<const LogSnapshot>(std::move(metadata));
    const auto state = decodeSnapshotData(data, metadata);
    return state ? makeSnapshot(std::move(metadata), *state) : nullptr;
}

} // namespace flotilla
