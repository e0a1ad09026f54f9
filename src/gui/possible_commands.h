#pragma once

#include "gui/commands.h"
#include "session/snapshot.h"

namespace flotilla {

/// Hides the commands that the run's back end does not support according to `can`, and shows the
/// supported ones. Commands that do not depend on the back end are left unchanged.
void showPossibleCommands(const Commands &commands, const Capabilities &can);

} // namespace flotilla
