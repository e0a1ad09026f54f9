#pragma once

#include "gui/input/commands.h"
#include "session/snapshot.h"

namespace flotilla {

/// Shows or hides each command of a fixed list, depending on whether the run's back end supports it
/// according to `can`. Other commands are left unchanged.
void showPossibleCommands(const Commands &commands, const Capabilities &can);

} // namespace flotilla
