#pragma once

#include "gui/commands.h"
#include "session/snapshot.h"

namespace flotilla {

/// Hides the commands that the engine of this run never carries out, and shows the others.
void showPossibleCommands(const Commands &commands, const Capabilities &can);

} // namespace flotilla
