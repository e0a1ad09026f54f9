#pragma once

#include "picture/stage/stage_parts.h"

#include <vector>

namespace flotilla {

/// Returns a label such as ":41207" or "port closed" beside each server, and reserves its space in
/// `room`. A label that does not fit is left out. The result is empty if `drawing` does not list
/// one port per server.
[[nodiscard]] std::vector<Label> placePorts(const Drawing &drawing, Room &room);
/// Draws the port labels on an opaque background, because the outline of a server set may pass
/// behind them.
void drawPorts(const Drawing &drawing, const std::vector<Label> &ports);

} // namespace flotilla
