#pragma once

#include "picture/layout.h"

#include <QLineF>
#include <QPainterPath>

#include <vector>

namespace flotilla {

// The geometry of sets of servers in the circle.

/// Returns an outline that encloses `servers` and tries to bend around the other members.
/// `outlineRadius` is the distance from an enclosed server's centre to the outline, in pixels.
[[nodiscard]] QPainterPath shapeAround(const ClusterLayout &layout, NodeSet servers,
                                       qreal outlineRadius);

/// A straight wall between two sides of a partition.
struct Wall {
    NodeSet one;
    NodeSet other;
    QLineF line; ///< Null if the wall is clipped away, as when a third side lies in between.
};

/// Returns a wall for each pair of sides that have a wide enough straight gap between them.
[[nodiscard]] std::vector<Wall> wallsBetween(const ClusterLayout &layout,
                                             const std::vector<NodeSet> &sides);
/// True if `walls` has a wall between the sides of these servers, even one whose line is null.
[[nodiscard]] bool isWalledOff(const std::vector<Wall> &walls, NodeId one, NodeId other);

} // namespace flotilla
