#include "explain/tally.h"
#include "model/sides.h"
#include "model/working_leader.h"
#include "picture/geometry.h"
#include "picture/marks.h"
#include "picture/stage/set_shapes.h"
#include "picture/stage/stage_parts.h"
#include "picture/text.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace flotilla {

namespace {

/// In a cluster with at least this many servers, a group that explains the headline, such as a
/// majority, is shown by a badge on each of its members. An outline could not show clearly which
/// servers it excludes.
constexpr std::size_t kLeastServersForBadges = 9;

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

/// Returns the configuration that decides whether one side of a partition has a majority. `side`
/// holds the running servers of that side. The configuration is normally taken from the most
/// up-to-date log among them (§6).
Configuration membersOfSide(const ClusterView &view, NodeSet side)
{
    const ServerView *best = nullptr;
    for (const ServerView &server : view.servers)
        if (side.contains(server.id) && (best == nullptr || endOf(server.log) > endOf(best->log)))
            best = &server;
    return best != nullptr ? membersFor(view, *best) : Configuration{view.voters};
}

Argument::Group groupOfSide(const ClusterView &view, NodeSet side, bool &hasMajority)
{
    const NodeSet running = side & runningAmong(view.servers);
    const Configuration members = membersOfSide(view, running);
    hasMajority = isMajorityOf(members, running);
    const QString count = QString::fromStdString(talliesWords(talliesOf(members, running)));
    if (hasMajority && !view.isMajority(running))
        return {side, {}, Text::tr("%1 voters in their logs").arg(count).toStdString()};
    const bool isAnyPaused =
        !side.where([&](NodeId id) { return view.server(id)->paused; }).empty();
    const QString words = hasMajority       ? Text::tr("%1: a majority")
                          : running == side ? Text::tr("%1: no majority")
                          : isAnyPaused     ? Text::tr("%1 running: no majority")
                                            : Text::tr("%1 up: no majority");
    return {side, {}, words.arg(count).toStdString()};
}

QPainterPath shapeOfSide(const ClusterLayout &layout, NodeSet side)
{
    return shapeAround(layout, side, layout.discRadius * 1.2);
}

/// Returns the sets of servers to draw. These are the sides of a partition if shownSides() returns
/// any. Otherwise they are the groups in PaintOptions::argument.
std::vector<DrawnSet> setsOf(const Drawing &drawing)
{
    const Argument &argument = drawing.options.argument;
    const qreal radius = drawing.layout.discRadius;
    std::vector<DrawnSet> sets;
    if (const auto sides = shownSides(drawing.view, argument).sides; !sides.empty()) {
        for (const NodeSet side : sides) {
            DrawnSet &set = sets.emplace_back();
            set.isSide = true;
            set.group = groupOfSide(drawing.view, side, set.isBold);
            set.shape = shapeOfSide(drawing.layout, side);
            if (drawing.options.hidesReach
                || (drawing.options.hidesOutcome && set.isBold && !drawing.view.isMajority(side)))
                set.group.label.clear();
        }
        return sets;
    }
    for (const Argument::Group &group : argument.groups) {
        if (drawing.layout.servers.size() >= kLeastServersForBadges)
            sets.push_back({group, {}, true, static_cast<int>(sets.size()) + 1});
        else
            sets.push_back({group, shapeAround(drawing.layout, group.servers,
                                               radius * (sets.empty() ? 1.17 : 1.3))});
    }
    return sets;
}

// Lengths, in multiples of a label's font size.
constexpr qreal kLabelLine = 1.25;
constexpr qreal kLabelMark = 1.3;

QSizeF labelSize(const Drawing &drawing, const QString &text, Lettering::Type type,
                 int serverSetBadgeNumber = 0)
{
    QSizeF size(0, type.pixels * 0.3);
    for (const QString &line : text.split(u'\n'))
        size = {std::max(size.width(), drawing.lettering.width(line, type)),
                size.height() + type.pixels * kLabelLine};
    return size + QSizeF(type.pixels * (serverSetBadgeNumber > 0 ? 1 + kLabelMark : 1), 0);
}

/// Breaks a text after its colon, or else at the first space in its second half, if there is one.
QString inTwoLines(QString text)
{
    const qsizetype colon = text.indexOf(QStringLiteral(": "));
    if (const qsizetype at = colon > 0 ? colon + 1 : text.indexOf(u' ', text.size() / 2); at > 0)
        text[at] = u'\n';
    return text;
}

/// Returns a badge on the edge of the disc of `server`. The badge shows that the server belongs to
/// the set with the number `serverSetBadgeNumber`.
Label setBadgeOn(const ClusterLayout &layout, NodeId server, int serverSetBadgeNumber)
{
    const qreal radius = layout.discRadius;
    const QPointF centre =
        layout.centreOf(server) + QPointF(serverSetBadgeNumber == 1 ? 0.84 : -0.84, 0.84) * radius;
    return {boxAround(centre, QSizeF(0.74, 0.74) * radius), {}, {0}, {}, {}, serverSetBadgeNumber};
}

/// Returns a free box next to a server's disc, facing away from the circle's centre if possible.
/// Tries the first `directions` of 16 directions, and returns a null rectangle if none is free.
QRectF placeBeside(const ClusterLayout &layout, const Room &room, NodeId server, QSizeF size,
                   int directions = 16)
{
    const QPointF centre = layout.centreOf(server);
    const QPointF out = centre - layout.rect.center();
    const int outwards = qRound(std::atan2(out.y(), out.x()) / (std::numbers::pi / 8));
    QRectF box({}, size);
    for (int i = 1; i <= directions; ++i) {
        const int aside = (i % 2 == 0 ? i : 1 - i) / 2;
        const qreal angle = (outwards + aside) * std::numbers::pi / 8;
        const QPointF way(std::cos(angle), std::sin(angle));
        box.moveCenter(centre + way * layout.discRadius);
        while (distance(box, centre) < layout.discRadius + 1.5)
            box.translate(way);
        if (room.fits(box))
            return box;
    }
    return {};
}

/// Finds a free position for the label of each set of servers. It prefers positions that are close
/// to the set, outside other sets, and on the set's side of a partition wall.
class LabelPlacer {
public:
    LabelPlacer(const Drawing &drawing, const std::vector<DrawnSet> &sets, const Room &room)
        : m_layout(drawing.layout), m_sets(sets), m_room(room),
          m_walls(wallsBetween(drawing.layout, partitionOf(drawing.view)))
    {
    }

    /// Tries positions near `set` for a label of `size`. Returns the chosen box, or a null
    /// rectangle if none of those positions is free.
    [[nodiscard]] QRectF place(const DrawnSet &set, QSizeF size) const
    {
        // If there is only one set, prefer the outside of the circle, where few messages pass.
        QRectF best;
        set.group.servers.forEach([&](NodeId id) {
            if (m_sets.size() == 1 && best.isNull() && m_layout.has(id))
                best = placeBeside(m_layout, m_room, id, size, 9);
        });
        if (!best.isNull())
            return best;
        constexpr int kRings = 12;
        constexpr int kPlacesPerRing = 16;
        const QPointF anchor = anchorOf(set);
        qreal leastCost = kNoRoomCost;
        for (int ring = 0; ring <= kRings; ++ring) {
            const qreal away = ring * m_layout.discRadius * 0.4;
            for (int i = 0; i < (ring == 0 ? 1 : kPlacesPerRing) && away < leastCost; ++i) {
                const qreal angle = 2 * std::numbers::pi * i / kPlacesPerRing;
                QRectF box({}, size);
                box.moveCenter(anchor + QPointF(std::cos(angle), std::sin(angle)) * away);
                if (const qreal cost = away + costOf(set, box, anchor); cost < leastCost) {
                    leastCost = cost;
                    best = box;
                }
            }
        }
        return best;
    }

    /// True if a label in `box` would cover a partition wall, or if a wall would run between the
    /// label and the centre of `set`.
    [[nodiscard]] bool crossesWall(const DrawnSet &set, const QRectF &box) const
    {
        return wallsCrossed(box, anchorOf(set)) > 0;
    }

private:
    static constexpr qreal kNoRoomCost = 1e6;

    /// Returns the weighted centre of a set's servers. Servers that are in no other set count
    /// double.
    [[nodiscard]] QPointF anchorOf(const DrawnSet &set) const
    {
        QPointF sum;
        qreal weights = 0;
        set.group.servers.forEach([&](NodeId id) {
            const auto has = [id](const DrawnSet &one) { return one.group.servers.contains(id); };
            const qreal weight = std::ranges::count_if(m_sets, has) > 1 ? 1 : 2;
            if (m_layout.has(id)) {
                sum += m_layout.centreOf(id) * weight;
                weights += weight;
            }
        });
        return sum / std::max(weights, 1.0);
    }

    [[nodiscard]] std::ptrdiff_t wallsCrossed(const QRectF &box, QPointF anchor) const
    {
        return std::ranges::count_if(m_walls, [&](const Wall &wall) {
            return !wall.line.isNull()
                   && (passes(wall.line, box, 2)
                       || wall.line.intersects({anchor, box.center()})
                              == QLineF::BoundedIntersection);
        });
    }

    /// True if a message between two servers can pass below `box`. A link that is cut counts too,
    /// because its undeliverable messages are drawn on it.
    [[nodiscard]] bool coversLink(const QRectF &box) const
    {
        const std::vector<ServerPlace> &servers = m_layout.servers;
        for (auto from = servers.begin(); from != servers.end(); ++from)
            for (auto to = servers.begin(); to != from; ++to)
                if (passes({from->centre, to->centre}, box, m_layout.message.across * 1.5))
                    return true;
        return false;
    }

    [[nodiscard]] qreal costOf(const DrawnSet &set, const QRectF &box, QPointF anchor) const
    {
        const qreal radius = m_layout.discRadius;
        if (!m_room.fits(box))
            return kNoRoomCost;
        qreal cost = radius * 6 * static_cast<qreal>(wallsCrossed(box, anchor));
        // Charge for links only once, however many the label covers. Covering links must stay
        // cheaper than lying on the wrong side of a wall.
        if (coversLink(box))
            cost += radius * 5;
        for (const DrawnSet &other : m_sets)
            if (&other != &set && other.shape.contains(box.center()))
                cost += radius * 2.5;
        return cost;
    }

    const ClusterLayout &m_layout;
    const std::vector<DrawnSet> &m_sets;
    const Room &m_room;
    std::vector<Wall> m_walls;
};

/// Returns the label of `set`, with its position. Tries two lines and smaller fonts until the label
/// fits; its box is null if it never does. For a side of a partition, it also keeps trying until
/// the label avoids the walls, and falls back to the first label that fitted.
Label placedLabelOfSet(const Drawing &drawing, const DrawnSet &set, const LabelPlacer &placer)
{
    const Theme &theme = drawing.theme;
    const QString line = QString::fromStdString(set.group.label);
    Label label{{},
                {},
                {0, set.isBold},
                set.isBold ? theme.ink : theme.quiet,
                theme.thin,
                set.serverSetBadgeNumber};
    Label onWall = label;
    for (const qreal scale : {1.0, 0.85, 0.7})
        for (const QString &text : {line, inTwoLines(line)}) {
            label.text = text;
            label.type.pixels = std::max(9.0, drawing.layout.readingSize * scale);
            label.box =
                placer.place(set, labelSize(drawing, text, label.type, set.serverSetBadgeNumber));
            if (!label.box.isNull() && !(set.isSide && placer.crossesWall(set, label.box)))
                return label;
            if (onWall.box.isNull())
                onWall = label;
        }
    return onWall;
}

void drawBoxedLabel(const Drawing &drawing, const Label &label)
{
    const QRectF &box = label.box;
    const qreal type = label.type.pixels;
    if (!drawing.options.exposes(box.adjusted(-4, -4, 4, 4)))
        return;
    const QStringList lines = label.text.split(u'\n');
    const qreal round = box.height() / 2 / static_cast<qreal>(lines.size());
    drawStamped(drawing,
                Stamps::look(Stamps::Figure::Label, qRound(box.width() * 8),
                             qRound(box.height() * 8), label.borderColour.rgba(), lines.size()),
                box.adjusted(-2, -2, 2, 2), [&](const Drawing &on) {
                    on.painter.setPen(QPen(label.borderColour, on.line(1)));
                    on.painter.setBrush(on.theme.panel);
                    on.painter.drawRoundedRect(box, round, round);
                });
    QPointF at = box.center();
    if (label.serverSetBadgeNumber > 0) {
        drawTickBadge(drawing, {box.left() + type * 0.9, at.y()}, type * 0.56,
                      label.serverSetBadgeNumber > 1);
        at.rx() += type * kLabelMark / 2;
    }
    at.ry() -= static_cast<qreal>(lines.size() - 1) * type * kLabelLine / 2;
    for (const QString &line : lines) {
        drawing.lettering.draw(at, line, label.type, label.ink);
        at.ry() += type * kLabelLine;
    }
}

void drawShapeOf(const Drawing &drawing, const Argument::Group &group, const QPainterPath &shape)
{
    const Theme &theme = drawing.theme;
    const bool isPlain = group.term == Term{};
    if (!isPlain && !group.isHypothetical && drawing.options.argument.groups.size() == 1) {
        // Draw only an outline. Servers in this term are tinted in its colour, and would vanish in
        // a shape of the same tint.
        drawing.painter.strokePath(shape, QPen(theme.ink, drawing.line(1.8)));
        return;
    }
    QPen edge(mixed(theme.termEdge(group.term), theme.paper, 0.6), drawing.line(1.2));
    if (group.isHypothetical)
        edge.setDashPattern({4, 3});
    // A tinted shape normally needs no outline. Draw one if the theme does not rely on colours, if
    // there are several groups, or if the group is hypothetical.
    const bool hasEdge =
        theme.spellsOut || drawing.options.argument.groups.size() > 1 || group.isHypothetical;
    drawing.painter.setPen(hasEdge ? edge : QPen(Qt::NoPen));
    drawing.painter.setBrush(isPlain ? translucent(theme.quiet, 0.12F)
                                     : translucent(theme.termColour(group.term), 0.22F));
    drawing.painter.drawPath(shape);
}

} // namespace

bool showsContradictingSets(const Drawing &drawing)
{
    return drawing.options.argument.isBroken && drawing.options.argument.groups.size() > 1;
}

/// If `argument` has groups of servers, they are normally drawn instead of the partition's sides.
/// The exception is the pair of voter sets that is shown by default during joint consensus. That
/// phase may last a long time, and should not hide a partition.
ShownSides shownSides(const ClusterView &view, const Argument &argument)
{
    if (!argument.groups.empty() && !(argument.isShownByDefault && argument.groups.size() > 1))
        return {};
    std::vector<NodeSet> sides = partitionOf(view);
    const bool hasOutlines = !sides.empty() && !argument.groups.empty();
    return {std::move(sides), hasOutlines};
}

void drawSides(const Drawing &drawing)
{
    for (const NodeSet side : shownSides(drawing.view, drawing.options.argument).sides)
        drawShapeOf(drawing, {side, {}, {}}, shapeOfSide(drawing.layout, side));
}

void drawWalls(const Drawing &drawing, const std::vector<Wall> &walls)
{
    const qreal width = drawing.line(std::clamp(drawing.layout.discRadius * 0.09, 2.5, 5.0));
    drawing.painter.setPen(QPen(drawing.theme.alarm, width, Qt::SolidLine, Qt::RoundCap));
    for (const Wall &wall : walls)
        if (!wall.line.isNull())
            drawing.painter.drawLine(wall.line);
}

std::vector<Label> drawSets(const Drawing &drawing, Room &room)
{
    const Theme &theme = drawing.theme;
    const ClusterLayout &layout = drawing.layout;
    const Argument &argument = drawing.options.argument;
    std::vector<Label> labels;
    const auto add = [&](const Label &label) {
        room.take(label.box);
        if (!label.box.isNull())
            labels.push_back(label);
        return !label.box.isNull();
    };
    const auto addNotes = [&](bool areStressed) {
        const Lettering::Type type{
            std::clamp(layout.discRadius * 0.4, 9.0, layout.readingSize * 0.9), true};
        const QColor ink = areStressed && argument.isBroken ? theme.alarm : theme.ink;
        for (const Argument::Note &note : argument.notes)
            if (const QString text = QString::fromStdString(note.text);
                note.isStressed == areStressed && layout.has(note.server)
                && !isNoteInsideDisc(drawing, note))
                add({placeBeside(layout, room, note.server, labelSize(drawing, text, type)), text,
                     type, ink, areStressed ? ink : theme.thin});
    };
    const std::vector<DrawnSet> sets = setsOf(drawing);
    for (const DrawnSet &set : sets)
        set.group.servers.forEach([&](NodeId id) {
            if (set.serverSetBadgeNumber > 0 && layout.has(id))
                add(setBadgeOn(layout, id, set.serverSetBadgeNumber));
        });
    addNotes(true);
    const LabelPlacer placer(drawing, sets, room);
    for (const DrawnSet &set : sets) {
        if (!set.isSide)
            drawShapeOf(drawing, set.group, set.shape);
        if (!set.group.label.empty())
            add(placedLabelOfSet(drawing, set, placer));
    }
    addNotes(false);
    return labels;
}

void drawLabels(const Drawing &drawing, const std::vector<Label> &labels)
{
    const Theme &theme = drawing.theme;
    const Argument &argument = drawing.options.argument;
    const QColor stress = argument.isBroken ? theme.alarm : theme.ink;
    QPainter &painter = drawing.painter;
    argument.stressed.forEach([&](NodeId id) {
        const QRectF figure = figureOf(drawing.layout, drawing.view, drawing.at, id);
        painter.setPen(QPen(stress, drawing.line(2.5)));
        painter.setBrush(Qt::NoBrush);
        if (id.isServer())
            painter.drawEllipse(figure);
        else
            painter.drawRoundedRect(figure, drawing.layout.readingSize * 0.55,
                                    drawing.layout.readingSize * 0.55);
    });
    for (const Label &label : labels) {
        if (label.text.isEmpty())
            drawTickBadge(drawing, label.box.center(), label.box.width() / 2,
                          label.serverSetBadgeNumber > 1);
        else
            drawBoxedLabel(drawing, label);
    }
}

} // namespace flotilla
