#pragma once

#include "picture/layout.h"

namespace flotilla {

/// Lays out the servers and clients of the stage: members in a circle, other servers left of the
/// circle, and clients below it. `em` is the font size of labels, in pixels. `isEnlarged` means
/// that the user has enlarged the text. If `isPresented` is true and there are at most five
/// members, the links keep their usual proportion to the discs even then.
[[nodiscard]] ClusterLayout circleLayoutOf(const ClusterView &view, const QRectF &rect, qreal em,
                                           bool isEnlarged = false, bool isPresented = false);

} // namespace flotilla
