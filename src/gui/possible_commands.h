#pragma once

#include "gui/commands.h"
#include "session/snapshot.h"

namespace flotilla {

/// Shows or hides the commands that need a capability of the back end, according to `can`. It works
/// from a fixed list of commands, and leaves the others unchanged.
void showPossibleCommands(const Commands &commands, const Capabilities &can);

} // namespace flotilla
