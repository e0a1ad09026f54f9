#include "core/entry.h"

#include "core/hash.h"

namespace flotilla {

namespace {

/// A configuration as one number: a bit for each server of each set, and one above them.
constexpr std::uint64_t kIsConfiguration = std::uint64_t{1} << (3 * kMaxServers);
constexpr std::uint64_t kAllServers = (std::uint64_t{1} << kMaxServers) - 1;

std::uint64_t numberOf(const Configuration &configuration)
{
    const auto bits = [](NodeSet set, std::size_t place) {
        return std::uint64_t{set.bits()} << (place * kMaxServers);
    };
    return kIsConfiguration | bits(configuration.voters, 0) | bits(configuration.next, 1)
           | bits(configuration.learners, 2);
}

} // namespace

CommandPtr makeCommand(std::string text, std::string client, std::uint64_t op)
{
    if (text.empty() && client.empty() && op == 0)
        return nullptr;
    Command command{std::move(text), std::move(client), op, 0};
    command.hash = hashOf(hashOf(command.text), hashOf(command.client), command.op);
    return std::make_shared<const Command>(std::move(command));
}

CommandPtr makeCommand(const Configuration &configuration)
{
    return makeCommand({}, {}, numberOf(configuration));
}

std::optional<Configuration> Entry::configuration() const
{
    if (!command || !command->client.empty() || (command->op & kIsConfiguration) == 0)
        return std::nullopt;
    const auto set = [this](std::size_t place) {
        return NodeSet::ofBits(
            static_cast<std::uint32_t>(command->op >> (place * kMaxServers) & kAllServers));
    };
    return Configuration{set(0), set(1), set(2)};
}

std::uint64_t Entry::hash() const
{
    return hashOf(term.value, command ? command->hash : 0);
}

bool Entry::operator==(const Entry &other) const
{
    if (term != other.term)
        return false;
    if (command == other.command)
        return true;
    return command && other.command && command->text == other.command->text
           && command->client == other.command->client && command->op == other.command->op;
}

} // namespace flotilla
