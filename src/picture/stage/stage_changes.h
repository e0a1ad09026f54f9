#pragma once

#include "picture/stage/stage_layout.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Returns the boxes that need repainting when the stage changes from `before` to `after`. This
/// works for views that differ only in the time, the servers' timers and the messages in flight.
/// Returns nothing if the whole stage must be repainted instead, for example while a server is
/// saving. The caller must ensure that both frames have the same StageContent, and that neither
/// shows a diagram or a highlighted message.
[[nodiscard]] std::optional<std::vector<QRectF>> movedBetween(const ClusterView &before,
                                                              const ClusterView &after,
                                                              const ClusterLayout &layout,
                                                              const Theme &theme);

} // namespace flotilla
