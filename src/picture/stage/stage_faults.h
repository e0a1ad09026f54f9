#pragma once

#include "picture/stage/stage_layout.h"

#include <QStringList>

namespace flotilla {

/// Looks for faults in a layout, such as overlapping servers, clipped clients or illegible log
/// rows. Returns one line of text for each fault that it finds.
[[nodiscard]] QStringList stageFaults(const StageLayout &layout, const LogColumns &columns);

} // namespace flotilla
