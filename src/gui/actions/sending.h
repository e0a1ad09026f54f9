#pragma once

#include "session/snapshot.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// Returns the client that sends the user's commands: `preferred` if it exists, or else the first
/// client. External clients are skipped. Returns nullptr if no client is left.
[[nodiscard]] const ClientView *sendingClient(const Snapshot &shown,
                                              std::optional<NodeId> preferred = {});

/// True if the user can send client commands in this run. That needs a back end that supports them,
/// and a client to send them. If sendingClient() finds no client, the first command adds one.
/// Adding is possible only on the built-in servers, below the limit of kMaxClients, and not in a
/// lesson.
[[nodiscard]] bool takesCommands(const Snapshot &shown);

/// Returns the actions that submit `command`, and that add a client first if the run needs one. If
/// `server` is given, the client tries that server first. Requires takesCommands().
[[nodiscard]] std::vector<Action> sendingActions(const Snapshot &shown, const std::string &command,
                                                 std::optional<NodeId> server,
                                                 std::optional<NodeId> preferred = {});

/// Returns the action that adds a client with an unused name, such as C2. `shown.view` must not be
/// null.
[[nodiscard]] Action furtherClient(const Snapshot &shown);

} // namespace flotilla
