#pragma once

// Classifies actions, for repeating them in other runs and for comparing runs.

#include "model/action.h"

namespace flotilla {

/// What an action means for the cluster.
enum class ActionKind {
    Command, ///< A client, an external client or the user gives the cluster a command.
    /// Disturbs the cluster. This includes making a server's disk blocking, and holding messages.
    Fault,
    Repair,  ///< Ends a fault.
    Setting, ///< Changes options of the servers, the clients, the disks or the network.
    Other,   ///< For example a transfer, a membership change or the delivery of a held message.
};

[[nodiscard]] ActionKind kindOf(const Action &action);

/// True if `action` injects a server's message, or selects messages in flight by id or with a
/// maximum count. Such an action cannot be repeated as it was recorded, because another branch has
/// other messages.
[[nodiscard]] bool targetsSingleMessages(const Action &action);

/// Returns the command that an external client sends with an action, or nullptr.
[[nodiscard]] const Command *externalCommandOf(const Action &action);

/// True if `action` lets all election timers expire together, which provokes a split vote.
[[nodiscard]] bool alignsAllTimers(const Action &action);

} // namespace flotilla
