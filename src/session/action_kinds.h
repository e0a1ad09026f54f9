#pragma once

// Classifies recorded actions, for repeating them in another branch and for comparing branches.

#include "model/action.h"

namespace flotilla {

/// True if `action` injects a server's message, or selects messages in flight by id or with a
/// maximum count. Such an action cannot be repeated as it was recorded, because another branch has
/// other messages.
[[nodiscard]] bool targetsSingleMessages(const Action &action);

/// Returns the command that an external client sends with an action, or nullptr.
[[nodiscard]] const Command *externalCommandOf(const Action &action);

/// True if `action` lets all election timers expire together, which provokes a split vote.
[[nodiscard]] bool alignsAllTimers(const Action &action);

/// True if `action` disturbs the cluster. Repairs, commands, membership changes and settings are no
/// faults, but stalling the disk of a server and holding all messages are.
[[nodiscard]] bool causesFault(const Action &action);

/// True if `action` restarts or resumes servers, or heals links.
[[nodiscard]] bool isRepair(const Action &action);

} // namespace flotilla
