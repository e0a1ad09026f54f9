#pragma once

#include "explain/argument.h"
#include "picture/stage/set_shapes.h"

#include <QPolygonF>

#include <optional>
#include <vector>

namespace flotilla {

/// A set of servers as it is drawn: a shape behind the servers, and a label.
struct DrawnSet {
    Argument::Group group;
    QPainterPath shape;
    bool isBold = true;
    /// The set's number, counted from 1, if it is shown by badges on its servers; `shape` is then
    /// empty. Otherwise 0.
    int serverSetBadgeNumber = 0;
    bool isSide = false; ///< True if the set is one side of a partition.
};

/// Returns a free box of `size` next to the disc of `server`. Tries `directions` of 16 evenly
/// spaced directions, beginning with those that point away from the centre of the layout. Returns a
/// null rectangle if no box in those directions is free.
[[nodiscard]] QRectF placeBeside(const ClusterLayout &layout, const Room &room, NodeId server,
                                 QSizeF size, int directions = 16);

/// Returns the line that connects a label in `box` to the point `tie`. The line starts at the
/// nearest point of the label's horizontal centre line, not counting the label's rounded ends.
[[nodiscard]] QLineF tieLineOf(const QRectF &box, QPointF tie);

/// Finds a free position for the label of one set of servers. A reader must see to which shape the
/// label belongs. So the label should stay off the other sets' shapes, and on its own side of the
/// wall that marks a partition. Keeping the label off the links has a lower priority.
class SetLabelPlacer {
public:
    /// Keeps references to `layout`, `room` and `walls`. `set` must be an element of `sets`.
    SetLabelPlacer(const ClusterLayout &layout, const Room &room, const std::vector<Wall> &walls,
                   const std::vector<DrawnSet> &sets, const DrawnSet &set);

    /// Returns the best box for a label of `size`, or a null rectangle if there is no room.
    [[nodiscard]] QRectF place(QSizeF size) const;
    /// Returns the point on the set's outline at which the line from a label in `box` ends. Returns
    /// std::nullopt if the label needs no line, because its centre lies in this set's shape and in
    /// no other. Also returns std::nullopt if the set has no outline.
    [[nodiscard]] std::optional<QPointF> tieOf(const QRectF &box) const;
    /// True if a label in `box` would cover a wall, or if a wall would run between it and the set.
    [[nodiscard]] bool crossesWall(const QRectF &box) const;
    /// True if a label in `box` stays clear of walls, other sets' shapes and links. The label of a
    /// majority must also keep off the clients' paths. If the label needs a line to its
    /// shape, that line must be short, and must not cross a server or another set's shape.
    [[nodiscard]] bool isClear(const QRectF &box) const;
    /// Returns the sum of the penalties for a label in `box`; lower is better. A penalty of 1
    /// weighs as much as one disc radius of distance from the set.
    [[nodiscard]] qreal costOf(const QRectF &box) const;

private:
    [[nodiscard]] bool isInOtherShape(QPointF point) const;
    [[nodiscard]] bool coversLink(const QRectF &box) const;
    [[nodiscard]] bool coversClientPath(const QRectF &box) const;
    [[nodiscard]] bool isInCircle(const QRectF &box) const;
    [[nodiscard]] bool isLineHidden(const QRectF &box) const;

    const ClusterLayout &m_layout;
    const Room &m_room;
    const std::vector<Wall> &m_walls;
    NodeSet m_servers;
    bool m_isOnlySet;
    /// The polygon through the servers of the circle; empty for the side of a partition.
    QPolygonF m_circle;
    QPolygonF m_outline; ///< Empty for a set that is shown by badges.
    std::vector<QPolygonF> m_otherOutlines;
    /// The points of the outline at which the line from the label may end. Points in or near
    /// another set's shape, and points in occupied space, are left out as long as other points
    /// remain.
    std::vector<QPointF> m_tiePoints;
    /// The weighted centre of the set's servers, around which place() searches. A server that
    /// belongs to no other set has double weight.
    QPointF m_anchor;
};

} // namespace flotilla
