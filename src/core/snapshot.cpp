#include "core/snapshot.h"

#include "core/hash.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <string_view>

namespace flotilla {

namespace {

constexpr std::size_t kNumberBytes = 8;

void putField(std::string &out, std::uint64_t number)
{
    for (std::size_t i = 0; i < kNumberBytes; ++i)
        out += static_cast<char>(number >> (8 * i) & 0xffU);
}

void putField(std::string &out, std::string_view text)
{
    putField(out, text.size());
    out += text;
}

/// Reads what putField() wrote; past the end it reads zeros, and is broken.
class SnapshotReader {
public:
    explicit SnapshotReader(std::string_view bytes) : m_left(bytes) {}

    std::uint64_t number()
    {
        std::uint64_t value = 0;
        const std::string_view bytes = take(kNumberBytes);
        for (std::size_t i = bytes.size(); i-- > 0;)
            value = value << 8 | static_cast<unsigned char>(bytes[i]);
        return value;
    }
    std::string text() { return std::string(take(number())); }
    NodeSet servers()
    {
        return NodeSet::ofBits(static_cast<std::uint32_t>(number() & ((1U << kMaxServers) - 1)));
    }
    /// Calls read() as often as the next number says, unless something is missing.
    template <typename Read>
    void repeat(Read read)
    {
        for (std::uint64_t count = number(); count > 0 && !m_isBroken; --count)
            read();
    }
    [[nodiscard]] bool isWhole() const { return !m_isBroken && m_left.empty(); }

private:
    std::string_view take(std::uint64_t size)
    {
        m_isBroken = m_isBroken || size > m_left.size();
        if (m_isBroken)
            return {};
        const std::string_view taken = m_left.substr(0, size);
        m_left.remove_prefix(size);
        return taken;
    }

    std::string_view m_left;
    bool m_isBroken = false;
};

/// Nothing if these are not the bytes of a snapshot.
std::optional<StateMachine> read(std::string_view data, LogSnapshot &facts)
{
    StateMachine state;
    SnapshotReader reader(data);
    facts.logHash = reader.number();
    facts.configuration = {reader.servers(), reader.servers(), reader.servers()};
    reader.repeat([&] {
        StateMachine::Session &session = state.sessions[reader.text()];
        session.op = reader.number();
        session.answer = reader.text();
    });
    reader.repeat([&] {
        std::string key = reader.text();
        state.values.apply({Call::Kind::Put, std::move(key), reader.text(), {}});
    });
    return reader.isWhole() ? std::optional(std::move(state)) : std::nullopt;
}

} // namespace

SnapshotData::SnapshotData(std::uint64_t logHash, const Configuration &configuration,
                           StateMachine state)
    : m_state(std::move(state))
{
    putField(m_head, logHash);
    for (const NodeSet set : {configuration.voters, configuration.next, configuration.learners})
        putField(m_head, std::uint64_t{set.bits()});
    putField(m_head, m_state.sessions.size());
    for (const auto &[client, session] : m_state.sessions) {
        putField(m_head, client);
        putField(m_head, session.op);
        putField(m_head, session.answer);
    }
    putField(m_head, m_state.values.all().size());
    m_size = m_head.size();
    m_pairs.reserve(m_state.values.all().size());
    for (const auto &pair : m_state.values.all()) {
        m_size += 2 * kNumberBytes + pair.first.size() + pair.second.view().size();
        m_pairs.push_back({m_size, &pair});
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
    if (offset < m_head.size())
        addPart(m_head, m_head.size());
    auto pair = std::partition_point(m_pairs.begin(), m_pairs.end(),
                                     [&](const Pair &each) { return each.end <= offset; });
    for (std::string part; bytes.size() < count; ++pair) {
        part.clear();
        putField(part, pair->keyAndValue->first);
        putField(part, pair->keyAndValue->second.view());
        addPart(part, pair->end);
    }
    return bytes;
}

std::size_t SnapshotData::digest() const
{
    const std::hash<std::string_view> hash;
    std::uint64_t all = hash(m_head);
    for (const auto &[key, value] : m_state.values.all())
        all = hashOf(all, hash(key), hash(value.view()));
    return static_cast<std::size_t>(all);
}

SnapshotPtr makeSnapshot(LogSnapshot facts, const StateMachine &state)
{
    facts.data = SnapshotData(facts.logHash, facts.configuration, state);
    return std::make_shared<const LogSnapshot>(std::move(facts));
}

SnapshotPtr readSnapshot(Index lastIncludedIndex, Term lastIncludedTerm, std::string_view data)
{
    LogSnapshot facts{lastIncludedIndex, lastIncludedTerm, 0, {}, {}};
    if (data.empty())
        return std::make_shared<const LogSnapshot>(std::move(facts));
    const auto state = read(data, facts);
    return state ? makeSnapshot(std::move(facts), *state) : nullptr;
}

} // namespace flotilla
