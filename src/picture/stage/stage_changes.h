#pragma once

#include "picture/stage/stage_layout.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Returns the boxes that need repainting between two views that differ only in the time, the
/// servers' timers and the messages in flight. Returns nothing if more of the picture may differ,
/// as when a stack of waiting messages appears or a server is saving. The whole stage must then be
/// repainted. The caller must ensure that both frames have the same StageContent, and that neither
/// shows a diagram or a highlighted message.
[[nodiscard]] std::optional<std::vector<QRectF>> movedBetween(const ClusterView &before,
                                                              const ClusterView &after,
                                                              const ClusterLayout &layout,
                                                              const Theme &theme);

} // namespace flotilla
