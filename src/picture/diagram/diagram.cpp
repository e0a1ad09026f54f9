#include "picture/diagram/diagram.h"

#include "picture/geometry.h"

#include <algorithm>

namespace flotilla {

qreal Diagram::y(NodeId id) const
{
    const auto lane = std::ranges::find(lanes, id, &Lane::id);
    return lane == lanes.end() ? plot.bottom() : lane->nameBox.center().y();
}

const Diagram::Arrow *Diagram::arrowAt(QPointF point) const
{
    if (point.x() < plot.left())
        return nullptr;
    const Arrow *found = nullptr;
    qreal nearest = em / 2;
    for (const Arrow &arrow : arrows) {
        if (const qreal away = distance(arrow.line, point); arrow.isDrawn && away < nearest) {
            nearest = away;
            found = &arrow;
        }
    }
    return found;
}

Hit Diagram::hitAt(QPointF point) const
{
    for (const Lane &lane : lanes)
        if (lane.nameBox.contains(point))
            return lane.id;
    const Arrow *arrow = arrowAt(point);
    return arrow != nullptr && arrow->isInFlight ? Hit(MessageHit{arrow->passage.id}) : Hit();
}

QRectF Diagram::rectOf(const Hit &what) const
{
    for (const Lane &lane : lanes)
        if (what == Hit(lane.id))
            return lane.nameBox;
    for (const Arrow &arrow : arrows)
        if (what == Hit(MessageHit{arrow.passage.id}))
            return QRectF(arrow.line.p1(), arrow.line.p2()).normalized().adjusted(-2, -2, 2, 2);
    return {};
}

std::pair<std::uint64_t, std::uint64_t> Diagram::visibleMoments() const
{
    return {axis.pointAt(plot.left()).moment,
            std::min(axis.pointAt(rect.right()).moment, axis.points().back().moment - 1)};
}

DiagramWishes::Anchor Diagram::anchor() const
{
    const std::vector<TimeAxis::Point> &points = axis.points();
    const TimeAxis::Point point = axis.pointAt(plot.center().x());
    // The last point of the axis moves as the run grows, so it cannot be the anchor.
    const TimeAxis::Point &step =
        point.moment == points.back().moment ? *(points.end() - 2) : point;
    return {step.moment, step.x};
}

} // namespace flotilla
