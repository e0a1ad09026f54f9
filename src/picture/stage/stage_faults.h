#pragma once

#include "picture/stage/stage_layout.h"

#include <QStringList>

namespace flotilla {

/// Returns a line for each part of the stage that overlaps another, is clipped, or is too small to
/// read. It is empty for a good layout.
[[nodiscard]] QStringList stageFaults(const StageLayout &layout, const LogColumns &columns);

} // namespace flotilla
