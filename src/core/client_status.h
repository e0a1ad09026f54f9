#pragma once

#include "core/entry.h"
#include "core/message.h"
#include "core/types.h"

#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// What a client knows of its commands.
struct ClientStatus {
    NodeId server;                  ///< the one that it asks, or would ask next
    bool open = false;              ///< a command is on its way
    bool unknown = false;           ///< no answer came in time: it may or may not have taken effect
    std::uint64_t op = 0;           ///< the number of the last command that was sent
    std::size_t waiting = 0;        ///< commands in line behind it
    std::uint64_t answered = 0;     ///< commands that were acknowledged
    std::optional<Index> lastIndex; ///< where the last acknowledged command was committed
    std::optional<NodeId>
        redirectedFrom; ///< the server that sent it on, of the open or last command
    Outcome lastOutcome = Outcome::Ok; ///< of the last command that has ended

    [[nodiscard]] bool done() const { return !open && waiting == 0; }
    /// Returns the number of commands without an answer.
    [[nodiscard]] std::size_t unanswered() const { return waiting + (open ? 1 : 0); }
    bool operator==(const ClientStatus &) const = default;
};

/// Where a command was committed, by the answer to it; nothing where it was a call, whose answer is
/// the state machine's.
[[nodiscard]] std::optional<Index> committedAt(const Command &command, const std::string &answer);

} // namespace flotilla
