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

/// Returns a free box next to a server's disc, facing away from the circle's centre if possible.
/// Tries the first `directions` of 16 directions, and returns a null rectangle if none is free.
[[nodiscard]] QRectF placeBeside(const ClusterLayout &layout, const Room &room, NodeId server,
                                 QSizeF size, int directions = 16);

/// Returns the shortest line from the axis of a label in `box` to the point `tie`.
[[nodiscard]] QLineF tieLineOf(const QRectF &box, QPointF tie);

/// Finds a free position for the label of one set of servers. Above all, a reader must see to which
/// shape the label belongs. So it stays off the other shapes and on its side of a partition wall.
/// Only then does it avoid the links.
class SetLabelPlacer {
public:
    /// Keeps references to its arguments. `set` must be an element of `sets`.
    SetLabelPlacer(const ClusterLayout &layout, const Room &room, const std::vector<Wall> &walls,
                   const std::vector<DrawnSet> &sets, const DrawnSet &set);

    /// Returns the best box for a label of `size`, or a null rectangle if there is no room.
    [[nodiscard]] QRectF place(QSizeF size) const;
    /// Returns the point of the set's outline to which a label in `box` has to be tied by a line.
    /// Returns nothing if the label's centre lies where only this set's shape is.
    [[nodiscard]] std::optional<QPointF> tieOf(const QRectF &box) const;
    /// True if a label in `box` would cover a wall, or if a wall would run between it and the set.
    [[nodiscard]] bool crossesWall(const QRectF &box) const;
    /// True if a label in `box`, and its line, stay clear of walls, other shapes and links.
    [[nodiscard]] bool isClear(const QRectF &box) const;

private:
    [[nodiscard]] bool isInOtherShape(QPointF point) const;
    [[nodiscard]] bool coversLink(const QRectF &box) const;
    /// Returns how bad a label in `box` would be, in disc radii.
    [[nodiscard]] qreal costOf(const QRectF &box) const;

    const ClusterLayout &m_layout;
    const Room &m_room;
    const std::vector<Wall> &m_walls;
    NodeSet m_servers;
    bool m_isOnlySet;
    QPolygonF m_outline; ///< Empty for a set that is shown by badges.
    std::vector<QPolygonF> m_otherOutlines;
    /// The points of the outline at which the line from the label may end. Points inside another
    /// set's shape are left out, unless no point would remain.
    std::vector<QPointF> m_tiePoints;
    QPointF m_anchor; ///< The centre of the servers. Those in no other set count double.
};

} // namespace flotilla
