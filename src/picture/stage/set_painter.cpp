#include "explain/tally.h"
#include "model/sides.h"
#include "model/working_leader.h"
#include "picture/geometry.h"
#include "picture/marks.h"
#include "picture/stage/set_label_placer.h"
#include "picture/stage/stage_parts.h"
#include "picture/text.h"

#include <algorithm>

namespace flotilla {

namespace {

/// In a cluster with at least this many servers, a group that explains the headline, such as a
/// majority, is shown by a badge on each of its members. An outline could not show clearly which
/// servers it excludes.
constexpr std::size_t kLeastServersForBadges = 9;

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

/// How the shape around a group of servers is drawn. Its label has the same look.
struct SetLook {
    QColor tint; ///< Translucent; invalid if the shape is only an outline.
    QPen edge;
    bool hasEdge = true; ///< False if only the label gets `edge`, and the shape has no outline.
};

SetLook lookOfSet(const Drawing &drawing, const Argument::Group &group)
{
    const Theme &theme = drawing.theme;
    const bool isPlain = group.term == Term{};
    const std::size_t groups = drawing.options.argument.groups.size();
    // Draw only an outline. The discs of servers in the group's term have that term's colour, and
    // would be hard to see on a shape of the same colour.
    if (!isPlain && !group.isHypothetical && groups == 1)
        return {{}, QPen(theme.ink, drawing.line(1.8))};
    QPen edge(mixed(theme.termEdge(group.term), theme.paper, 0.6), drawing.line(1.2));
    if (group.isHypothetical)
        edge.setDashPattern({4, 3});
    // A tinted shape normally needs no outline. Draw one if the theme does not rely on colours, if
    // there are several groups, or if the group is hypothetical.
    return {isPlain ? translucent(theme.quiet, 0.12F)
                    : translucent(theme.termColour(group.term), 0.22F),
            edge, theme.spellsOut || groups > 1 || group.isHypothetical};
}

/// Returns the label of `set`, with its position. Tries wrapping the text and smaller fonts until
/// the label is clear of walls, other shapes and links. If no attempt is clear, returns the first
/// attempt that fits; for a side of a partition, an attempt that avoids the walls is preferred. The
/// label's box is null if no attempt fits.
Label placedLabelOfSet(const Drawing &drawing, const DrawnSet &set, const SetLabelPlacer &placer)
{
    const Theme &theme = drawing.theme;
    const QString line = QString::fromStdString(set.group.label);
    Label label{{},
                {},
                {0, set.isBold},
                set.isBold ? theme.ink : theme.quiet,
                theme.thin,
                set.serverSetBadgeNumber};
    if (set.serverSetBadgeNumber == 0) {
        const SetLook look = lookOfSet(drawing, set.group);
        label.borderColour = look.edge.color();
        label.isDashed = set.group.isHypothetical;
        if (look.tint.isValid())
            label.fill = mixed(look.tint.rgb(), theme.paper, look.tint.alphaF());
        if (look.tint.isValid() && !set.isBold)
            label.ink = mixed(theme.ink, theme.quiet, 0.3);
    }
    Label fallback = label;
    bool isFallbackOnWall = true;
    for (const qreal scale : {1.0, 0.85, 0.7}) {
        if (scale < 0.8 && !isFallbackOnWall)
            break; // The smallest font is used only if no label fits yet, or to avoid a wall.
        for (const QString &text : {line, inTwoLines(line)}) {
            label.text = text;
            label.type.pixels = std::max(9.0, drawing.layout.readingSize * scale);
            label.box =
                placer.place(labelSize(drawing, text, label.type, set.serverSetBadgeNumber));
            if (label.box.isNull())
                continue;
            label.tie = placer.tieOf(label.box);
            if (placer.isClear(label.box))
                return label;
            const bool isOnWall = set.isSide && placer.crossesWall(label.box);
            if (fallback.box.isNull() || (isFallbackOnWall && !isOnWall)) {
                fallback = label;
                isFallbackOnWall = isOnWall;
            }
        }
    }
    return fallback;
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
                             qRound(box.height() * 8), label.borderColour.rgba(), lines.size(),
                             label.fill.rgba(), label.isDashed),
                box.adjusted(-2, -2, 2, 2), [&](const Drawing &on) {
                    QPen border(label.borderColour, on.line(label.fill.isValid() ? 1.4 : 1));
                    if (label.isDashed)
                        border.setDashPattern({4, 3});
                    on.painter.setPen(border);
                    on.painter.setBrush(label.fill.isValid() ? label.fill : on.theme.panel);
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

/// Draws the line from a label to its shape, with a dot at its end.
void drawTie(const Drawing &drawing, const Label &label)
{
    if (!label.tie)
        return;
    const QColor colour = mixed(label.borderColour, drawing.theme.ink, 0.75);
    drawing.painter.setPen(QPen(colour, drawing.line(1.6)));
    drawing.painter.drawLine(tieLineOf(label.box, *label.tie));
    drawing.painter.setPen(Qt::NoPen);
    drawing.painter.setBrush(colour);
    drawing.painter.drawEllipse(*label.tie, drawing.line(2.8), drawing.line(2.8));
}

void drawShapeOf(const Drawing &drawing, const Argument::Group &group, const QPainterPath &shape)
{
    const SetLook look = lookOfSet(drawing, group);
    drawing.painter.setPen(look.hasEdge ? look.edge : QPen(Qt::NoPen));
    drawing.painter.setBrush(look.tint.isValid() ? QBrush(look.tint) : QBrush());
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

std::vector<Label> placeServerNotes(const Drawing &drawing, Room &room)
{
    const Theme &theme = drawing.theme;
    const ClusterLayout &layout = drawing.layout;
    const Argument &argument = drawing.options.argument;
    std::vector<Label> labels;
    const auto add = [&](const Label &label) {
        room.take(label.box);
        if (!label.box.isNull())
            labels.push_back(label);
    };
    if (layout.servers.size() >= kLeastServersForBadges)
        for (const DrawnSet &set : setsOf(drawing))
            set.group.servers.forEach([&](NodeId id) {
                if (set.serverSetBadgeNumber > 0 && layout.has(id))
                    add(setBadgeOn(layout, id, set.serverSetBadgeNumber));
            });
    const Lettering::Type type{std::clamp(layout.discRadius * 0.4, 9.0, layout.readingSize * 0.9),
                               true};
    for (const bool areStressed : {true, false}) {
        const QColor ink = areStressed && argument.isBroken ? theme.alarm : theme.ink;
        for (const Argument::Note &note : argument.notes)
            if (const QString text = QString::fromStdString(note.text);
                note.isStressed == areStressed && layout.has(note.server)
                && !isNoteInsideDisc(drawing, note))
                add({placeBeside(layout, room, note.server, labelSize(drawing, text, type)), text,
                     type, ink, areStressed ? ink : theme.thin});
    }
    return labels;
}

std::vector<Label> drawSets(const Drawing &drawing, Room &room)
{
    const std::vector<DrawnSet> sets = setsOf(drawing);
    if (sets.empty())
        return {};
    const std::vector<Wall> walls = wallsBetween(drawing.layout, partitionOf(drawing.view));
    std::vector<Label> labels;
    for (const DrawnSet &set : sets) {
        if (!set.isSide)
            drawShapeOf(drawing, set.group, set.shape);
        if (set.group.label.empty())
            continue;
        const Label label =
            placedLabelOfSet(drawing, set, {drawing.layout, room, walls, sets, set});
        room.take(label.box);
        if (!label.box.isNull())
            labels.push_back(label);
    }
    for (const Label &label : labels)
        drawTie(drawing, label);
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
