#pragma once

#include "picture/layout.h"

namespace flotilla {

/// Lays out the servers and clients of the stage: members in a circle, other servers left of the
/// circle, and clients below it. `em` is the font size of labels, in pixels. `isEnlarged` means
/// that the user has enlarged the text. With `isPresented`, the discs of up to five members shrink
/// until a message with a command has room to move between them.
[[nodiscard]] ClusterLayout circleLayoutOf(const ClusterView &view, const QRectF &rect, qreal em,
                                           bool isEnlarged = false, bool isPresented = false);

} // namespace flotilla
