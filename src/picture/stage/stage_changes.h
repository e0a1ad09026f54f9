#pragma once

#include "picture/stage/stage_layout.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Returns the boxes in which the stages of two views differ, if only timers and messages have moved.
/// Returns nothing if anything else may differ. Both stages have the same StageContent, without a
/// diagram and without highlighted messages.
[[nodiscard]] std::optional<std::vector<QRectF>> movedBetween(const ClusterView &before,
                                                              const ClusterView &after,
                                                              const ClusterLayout &layout,
                                                              const Theme &theme);

} // namespace flotilla
