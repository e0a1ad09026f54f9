#pragma once

#include "core/configuration.h"
#include "core/types.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// What somebody asked the state machine to do; shared by every log and message that carries it.
struct Command {
    std::string text;
    /// The session that it belongs to (§8): a client's name and its running number; "" and 0 where
    /// it came straight into a server's core. Without a client the number stands for a configuration.
    std::string client;
    std::uint64_t op = 0;
    /// A hash of the fields above, made once.
    std::uint64_t hash = 0;
};

/// Null stands for the empty command, which a new leader's no-op is.
using CommandPtr = std::shared_ptr<const Command>;

[[nodiscard]] CommandPtr makeCommand(std::string text, std::string client = {},
                                     std::uint64_t op = 0);

/// The command of an entry that changes the cluster's members (§6).
[[nodiscard]] CommandPtr makeCommand(const Configuration &configuration);

/// One entry of the log: the term in which a leader received it, and the command (Figure 2).
struct Entry {
    Term term;
    CommandPtr command;

    [[nodiscard]] std::string_view value() const
    {
        return command ? std::string_view(command->text) : std::string_view();
    }
    [[nodiscard]] bool fromClient() const { return command && !command->client.empty(); }
    /// Nothing unless it changes the cluster's members.
    [[nodiscard]] std::optional<Configuration> configuration() const;
    [[nodiscard]] std::uint64_t hash() const;
    /// Equal in every field, whoever holds it.
    bool operator==(const Entry &other) const;
};

} // namespace flotilla
