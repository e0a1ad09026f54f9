#include "picture/stage/set_shapes.h"

#include "picture/geometry.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace flotilla {

namespace {

using Points = std::vector<QPointF>;

/// Returns a positive value if the path from `a` through `b` to `c` turns clockwise on the screen.
qreal turnDirectionOf(QPointF a, QPointF b, QPointF c)
{
    return (b.x() - a.x()) * (c.y() - a.y()) - (b.y() - a.y()) * (c.x() - a.x());
}

QPointF directionOf(QPointF way)
{
    return way / std::max(distance(way, {}), 1e-9);
}

/// Returns the outward unit normal of an edge of a clockwise polygon.
QPointF outwardNormalOf(QPointF from, QPointF to)
{
    const QPointF along = directionOf(to - from);
    return {along.y(), -along.x()};
}

Points centresOf(const ClusterLayout &layout, NodeSet servers)
{
    Points centres;
    servers.forEach([&](NodeId id) {
        if (id.isServer() && layout.has(id))
            centres.push_back(layout.centreOf(id));
    });
    return centres;
}

/// Returns the convex hull, clockwise.
Points hullOf(Points points)
{
    std::ranges::sort(points, {}, [](QPointF point) { return std::pair(point.x(), point.y()); });
    if (points.size() < 3)
        return points;
    Points hull;
    for (int half = 0; half < 2; ++half) {
        const std::size_t start = hull.size();
        for (const QPointF point : points) {
            while (hull.size() >= start + 2
                   && turnDirectionOf(hull[hull.size() - 2], hull.back(), point) <= 0)
                hull.pop_back();
            hull.push_back(point);
        }
        hull.pop_back();
        std::ranges::reverse(points);
    }
    return hull;
}

QPointF middleOfCircle(const ClusterLayout &layout)
{
    QPointF sum;
    int count = 0;
    for (const ServerPlace &server : layout.servers)
        if (!server.isOutside) {
            sum += server.centre;
            ++count;
        }
    return sum / std::max(count, 1);
}

/// Returns the polygon `hull` with its edges bent towards `middle` where they pass a point of
/// `others` closer than `clearance`. Points within `clearance` of `middle` are ignored.
Points bentAroundOthers(const Points &hull, const Points &others, QPointF middle, qreal clearance)
{
    Points bent;
    for (std::size_t i = 0; i < hull.size(); ++i) {
        const QLineF edge(hull[i], hull[(i + 1) % hull.size()]);
        Points bends;
        for (const QPointF other : others) {
            const qreal along = QPointF::dotProduct(other - edge.p1(), edge.p2() - edge.p1());
            if (distance(edge, other) < clearance && distance(other, middle) > clearance
                && along > 0 && along < edge.length() * edge.length())
                bends.push_back(other + directionOf(middle - other) * clearance * 1.1);
        }
        std::ranges::sort(bends, {}, [&](QPointF point) { return distance(point, edge.p1()); });
        bent.push_back(edge.p1());
        bent.insert(bent.end(), bends.begin(), bends.end());
    }
    return bent;
}

/// A line that divides the plane in two. A point p is on the inner side if dot(p - through, normal)
/// <= 0.
struct DividingLine {
    QPointF through;
    QPointF normal;
};

/// Returns the line through the middle of the widest gap between two sets of points, with `one` on
/// its inner side. Returns nothing unless the gap is wider than `leastGap`.
std::optional<DividingLine> dividingLineBetween(const Points &one, const Points &other,
                                                qreal leastGap)
{
    std::optional<DividingLine> best;
    qreal widest = leastGap;
    const auto offer = [&](QPointF normal) {
        const auto place = [normal](QPointF point) { return QPointF::dotProduct(point, normal); };
        const qreal last = place(std::ranges::max(one, {}, place));
        const qreal first = place(std::ranges::min(other, {}, place));
        if (first - last > widest) {
            widest = first - last;
            best = {normal * (first + last) / 2, normal};
        }
    };
    for (const QPointF a : one)
        for (const QPointF b : other)
            offer(directionOf(b - a));
    for (const Points *points : {&one, &other})
        for (const QPointF a : *points)
            for (const QPointF b : *points)
                offer(outwardNormalOf(a, b));
    return best;
}

/// Returns the part of `line` on the inner side of `divide`, or a null line if there is no such
/// part.
QLineF clipped(const QLineF &line, const DividingLine &divide)
{
    const qreal first = QPointF::dotProduct(line.p1() - divide.through, divide.normal);
    const qreal last = QPointF::dotProduct(line.p2() - divide.through, divide.normal);
    if (first > 0 && last > 0)
        return {};
    if (first <= 0 && last <= 0)
        return line;
    const QPointF crossing = line.pointAt(first / (first - last));
    return first > 0 ? QLineF(crossing, line.p2()) : QLineF(line.p1(), crossing);
}

/// Returns the part of a dividing line that crosses the circle of the servers, clipped to
/// `layout.rect`.
QLineF chordAcrossCircle(const ClusterLayout &layout, const DividingLine &divide)
{
    const QPointF middle = middleOfCircle(layout);
    qreal radius = 0;
    for (const ServerPlace &server : layout.servers)
        if (!server.isOutside)
            radius = std::max(radius, distance(server.centre, middle) + layout.discRadius * 0.9);
    const qreal off = QPointF::dotProduct(divide.through - middle, divide.normal);
    const QPointF along = QPointF(-divide.normal.y(), divide.normal.x())
                          * std::sqrt(std::max(0.0, radius * radius - off * off));
    const QPointF foot = middle + divide.normal * off;
    QLineF line(foot - along, foot + along);
    const QRectF &rect = layout.rect;
    for (const DividingLine &border :
         {DividingLine{rect.topLeft(), {-1, 0}}, DividingLine{rect.topLeft(), {0, -1}},
          DividingLine{rect.bottomRight(), {1, 0}}, DividingLine{rect.bottomRight(), {0, 1}}})
        line = clipped(line, border);
    return line;
}

} // namespace

QPainterPath shapeAround(const ClusterLayout &layout, NodeSet servers, qreal outlineRadius)
{
    Points others;
    for (std::size_t i = 0; i < layout.servers.size(); ++i)
        if (!servers.contains(Names::serverId(i)) && !layout.servers[i].isOutside)
            others.push_back(layout.servers[i].centre);
    const Points corners =
        bentAroundOthers(hullOf(centresOf(layout, servers)), others, middleOfCircle(layout),
                         outlineRadius + layout.discRadius);
    QPainterPath path;
    path.setFillRule(Qt::WindingFill);
    if (corners.size() == 1)
        path.addEllipse(corners.front(), outlineRadius, outlineRadius);
    for (std::size_t i = 0; corners.size() > 1 && i < corners.size(); ++i) {
        const QPointF before = corners[(i + corners.size() - 1) % corners.size()];
        const QPointF corner = corners[i];
        const QPointF after = corners[(i + 1) % corners.size()];
        const QPointF in = outwardNormalOf(before, corner);
        const QPointF out = outwardNormalOf(corner, after);
        const bool isHollow = turnDirectionOf(before, corner, after) < -1e-6;
        const QPointF start =
            corner
            + (isHollow ? (in + out) / std::max(0.5, 1 + QPointF::dotProduct(in, out)) : in)
                  * outlineRadius;
        if (i == 0)
            path.moveTo(start);
        else
            path.lineTo(start);
        const QLineF from({}, in);
        if (const qreal sweep = QLineF({}, out).angleTo(from); !isHollow && sweep < 270)
            path.arcTo(QRectF(corner - QPointF(outlineRadius, outlineRadius),
                              QSizeF(2 * outlineRadius, 2 * outlineRadius)),
                       from.angle(), -sweep);
    }
    path.closeSubpath();
    return path;
}

std::vector<Wall> wallsBetween(const ClusterLayout &layout, const std::vector<NodeSet> &sides)
{
    const std::size_t count = sides.size();
    std::vector<std::optional<DividingLine>> divides(count * count);
    for (std::size_t a = 0; a < count; ++a)
        for (std::size_t b = a + 1; b < count; ++b) {
            const Points one = centresOf(layout, sides[a]);
            const Points other = centresOf(layout, sides[b]);
            if (const auto divide =
                    one.empty() || other.empty()
                        ? std::nullopt
                        : dividingLineBetween(one, other, layout.discRadius * 0.5)) {
                divides[a * count + b] = divide;
                divides[b * count + a] = {divide->through, -divide->normal};
            }
        }
    std::vector<Wall> walls;
    for (std::size_t a = 0; a < count; ++a)
        for (std::size_t b = a + 1; b < count; ++b) {
            const auto &own = divides[a * count + b];
            if (!own)
                continue;
            QLineF line = chordAcrossCircle(layout, *own);
            for (std::size_t third = 0; third < count; ++third) {
                const auto &fromA = divides[a * count + third];
                const auto &fromB = divides[b * count + third];
                if (!fromA || !fromB || line.isNull())
                    continue;
                // This third side has one dividing line with side `a` and one with side `b`. Clip
                // the wall at each of these lines separately, and keep the longer piece, to avoid a
                // gap where the walls meet.
                const QLineF one = clipped(line, *fromA);
                const QLineF other = clipped(line, *fromB);
                line = one.length() > other.length() ? one : other;
            }
            walls.push_back({sides[a], sides[b], line});
        }
    return walls;
}

bool isWalledOff(const std::vector<Wall> &walls, NodeId one, NodeId other)
{
    return std::ranges::any_of(walls, [&](const Wall &wall) {
        return (wall.one.contains(one) && wall.other.contains(other))
               || (wall.one.contains(other) && wall.other.contains(one));
    });
}

} // namespace flotilla
