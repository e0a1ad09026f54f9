#pragma once

#include "picture/stage/stage_layout.h"

#include <QStringList>

namespace flotilla {

/// Returns one line of text for each part of the stage that overlaps another part, is clipped, or
/// is too small to read. The list is empty for a good layout.
[[nodiscard]] QStringList stageFaults(const StageLayout &layout, const LogColumns &columns);

} // namespace flotilla
