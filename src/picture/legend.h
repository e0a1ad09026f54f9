#pragma once

#include "model/view.h"
#include "picture/theme.h"

#include <QPainter>
#include <QSizeF>

namespace flotilla {

class Stamps;

/// How large paintLegend's box is.
[[nodiscard]] QSizeF legendSize(const Theme &theme);
/// How to read the picture: colours of the terms that the view shows, shapes and signs. stamps: see
/// paintMoving.
void paintLegend(QPainter &painter, const ClusterView &view, const Theme &theme, QPointF topLeft,
                 Stamps *stamps = nullptr);

} // namespace flotilla
