#pragma once

#include "picture/stage/stage_layout.h"

#include <QStringList>

namespace flotilla {

/// Checks the servers, the clients and the log table for overlaps, clipping and illegible sizes.
/// Returns one line of text for each fault that it finds.
[[nodiscard]] QStringList stageFaults(const StageLayout &layout, const LogColumns &columns);

} // namespace flotilla
