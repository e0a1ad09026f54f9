#include "core/snapshot.h"

#include "core/state_machine.h"

#include <optional>
#include <string_view>

namespace flotilla {

namespace {

constexpr int kNumberBytes = 8;

void putField(std::string &out, std::uint64_t number)
{
    for (int i = 0; i < kNumberBytes; ++i)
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
    if (data.empty())
        return state;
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

SnapshotPtr makeSnapshot(LogSnapshot facts, const StateMachine &state)
{
    std::string &data = facts.data;
    data.clear();
    putField(data, facts.logHash);
    for (const NodeSet set :
         {facts.configuration.voters, facts.configuration.next, facts.configuration.learners})
        putField(data, std::uint64_t{set.bits()});
    putField(data, state.sessions.size());
    for (const auto &[client, session] : state.sessions) {
        putField(data, client);
        putField(data, session.op);
        putField(data, session.answer);
    }
    putField(data, state.values.size());
    state.values.forEach([&](const std::string &key, const std::string &value) {
        putField(data, key);
        putField(data, value);
    });
    return std::make_shared<const LogSnapshot>(std::move(facts));
}

SnapshotPtr readSnapshot(Index lastIncludedIndex, Term lastIncludedTerm, std::string data)
{
    LogSnapshot facts{lastIncludedIndex, lastIncludedTerm, 0, {}, std::move(data)};
    if (!read(facts.data, facts))
        return nullptr;
    return std::make_shared<const LogSnapshot>(std::move(facts));
}

StateMachine stateIn(const LogSnapshot &snapshot)
{
    LogSnapshot facts;
    return read(snapshot.data, facts).value_or(StateMachine());
}

} // namespace flotilla
