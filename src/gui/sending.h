#pragma once

#include "session/snapshot.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// Returns the client through which the window sends: the preferred one, or else the first.
/// External clients are left out. Returns nullptr if the run has no other.
[[nodiscard]] const ClientView *sendingClient(const Snapshot &shown,
                                              std::optional<NodeId> preferred = {});

/// True if the window can send commands. A run without a client, such as one of `drive` or
/// `serve`, gets one with its first command. A lesson keeps the clients that it has.
[[nodiscard]] bool takesCommands(const Snapshot &shown);

/// Returns the actions that send a command, first to `server` if one is given. Requires
/// takesCommands().
[[nodiscard]] std::vector<Action> sendingActions(const Snapshot &shown, const std::string &command,
                                                 std::optional<NodeId> server,
                                                 std::optional<NodeId> preferred = {});

/// Returns the action that adds C1, C2 and so on: the next name that is free. Requires a view.
[[nodiscard]] Action furtherClient(const Snapshot &shown);

} // namespace flotilla
