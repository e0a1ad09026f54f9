#pragma once

#include "picture/stage/stage_parts.h"

#include <vector>

namespace flotilla {

/// Returns ":41207" or "port closed" beside each server, as far as there is room, and takes it.
[[nodiscard]] std::vector<Label> placePorts(const Drawing &drawing, Room &room);
/// Draws them on paper, since the outline of a set may pass there.
void drawPorts(const Drawing &drawing, const std::vector<Label> &ports);

} // namespace flotilla
