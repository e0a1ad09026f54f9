#include "picture/cluster_painter.h"
#include "picture/diagram/diagram.h"
#include "picture/geometry.h"
#include "picture/lettering.h"
#include "picture/marks.h"
#include "picture/stage/stage_words.h"

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

class DiagramPainter {
public:
    DiagramPainter(QPainter &painter, const Diagram &diagram, const Theme &theme,
                   const PaintOptions &marks)
        : m_painter(painter), m_diagram(diagram), m_theme(theme), m_options(marks),
          m_lettering(painter, theme),
          m_markScale(std::min(diagram.em, diagram.laneSpacing / 2) / 13)
    {
    }

    void paint(const ClusterView &view)
    {
        const QRectF &rect = m_diagram.rect;
        const QRectF &plot = m_diagram.plot;
        m_painter.save();
        m_painter.setClipRect(QRectF(QPointF(plot.left(), rect.top()), rect.bottomRight()),
                              Qt::IntersectClip);
        drawBackground();
        for (const Diagram::Label &label : m_diagram.labels)
            drawCalloutLine(label);
        for (const Diagram::StateSegment &segment : m_diagram.stateSegments)
            drawStateSegment(segment);
        for (const Diagram::Arrow &arrow : m_diagram.arrows)
            if (arrow.isDrawn && !isSelectedOrHovered(arrow))
                drawArrow(arrow, false);
        drawEvents();
        dimFuture();
        for (const Diagram::Arrow &arrow : m_diagram.arrows)
            if (isSelectedOrHovered(arrow))
                drawArrow(arrow, true);
        m_painter.restore();
        // Qt 6.4 ignores clipping in SVG output, so paint over the margins on both sides.
        m_painter.fillRect(QRectF(QPointF(0, rect.top()), QPointF(plot.left(), rect.bottom())),
                           m_theme.paper);
        m_painter.fillRect(QRectF(rect.topRight(), QSizeF(rect.left(), rect.height())),
                           m_theme.paper);
        for (const Diagram::Label &label : m_diagram.labels)
            drawLabel(label);
        for (const Diagram::Lane &lane : m_diagram.lanes)
            drawLaneName(lane, view.server(lane.id));
    }

private:
    [[nodiscard]] QPen pen(const QColor &colour, qreal width, const QList<qreal> &dashes = {}) const
    {
        QPen made(colour, width * m_theme.lineScale, Qt::SolidLine, Qt::FlatCap);
        if (!dashes.isEmpty())
            made.setDashPattern(dashes);
        return made;
    }

    void drawBackground()
    {
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(mixed(m_theme.ink, m_theme.paper, 0.05));
        for (const Diagram::FoldedWait &fold : m_diagram.foldedWaits)
            m_painter.drawRoundedRect(fold.band, 5, 5);
        m_painter.setPen(pen(m_theme.alarm, 1, {5, 4}));
        for (const QRectF &wall : m_diagram.partitionBoxes) {
            m_painter.fillRect(wall, translucent(m_theme.alarm, 0.06F));
            m_painter.drawLine(wall.topLeft(), wall.topRight());
            m_painter.drawLine(wall.bottomLeft(), wall.bottomRight());
        }
        const qreal end = std::min(m_diagram.axis.points().back().x, m_diagram.rect.right());
        for (const Diagram::Lane &lane : m_diagram.lanes) {
            const qreal y = lane.nameBox.center().y();
            m_painter.setPen(pen(m_theme.thin, 1));
            m_painter.drawLine(QLineF(end, y, m_diagram.rect.right(), y));
            m_painter.setPen(pen(mixed(m_theme.quiet, m_theme.paper, 0.6), 1.2));
            if (lane.id.isClient())
                m_painter.drawLine(QLineF(m_diagram.plot.left(), y, end, y));
        }
        m_painter.setPen(pen(m_theme.quiet, 1.2));
        const QPointF half(0, m_diagram.em * 0.3);
        for (const QLineF &bracket : m_diagram.leaderlessBrackets) {
            m_painter.drawLine(bracket);
            for (const QPointF &point : {bracket.p1(), bracket.p2()})
                m_painter.drawLine(point - half, point + half);
        }
    }

    void drawStateSegment(const Diagram::StateSegment &segment)
    {
        const Standing &standing = segment.standing;
        const QColor colour = standing.term == Term{} ? mixed(m_theme.quiet, m_theme.paper, 0.4)
                              : m_theme.spellsOut     ? m_theme.termEdge(standing.term)
                                                      : m_theme.termColour(standing.term);
        const qreal width = std::max(2.0, (standing.role == Role::Leader ? 8 : 3) * m_markScale);
        if (!standing.up)
            m_painter.setPen(pen(mixed(m_theme.quiet, m_theme.paper, 0.6), 1.2, {2, 3}));
        else if (standing.paused || standing.blocked)
            m_painter.setPen(pen(colour, 8 * m_markScale, {0.2, 0.4}));
        else if (seeksVotes(standing.role))
            m_painter.setPen(pen(colour, width * 1.6, {1.2, 0.6}));
        else
            m_painter.setPen(pen(colour, width));
        m_painter.drawLine(segment.line);
    }

    [[nodiscard]] bool isSelected(const Diagram::Arrow &arrow) const
    {
        return m_options.focusedMessage == arrow.passage.id
               || std::ranges::binary_search(m_options.litMessages, arrow.passage.id);
    }

    [[nodiscard]] bool isSelectedOrHovered(const Diagram::Arrow &arrow) const
    {
        return isSelected(arrow) || m_options.hoveredMessage == arrow.passage.id;
    }

    void drawArrow(const Diagram::Arrow &arrow, bool isBold)
    {
        const Passage &passage = arrow.passage;
        const Message &message = *passage.message;
        if (arrow.line.length() < 1)
            return;
        const bool isOfClient = message.from.isClient() || message.to.isClient();
        const bool isLost = passage.fate == Fate::Lost;
        QColor colour = isOfClient ? m_theme.ink : m_theme.termEdge(message.term);
        if (isSelected(arrow))
            colour = m_theme.accent;
        else if (isLost && !isBold)
            colour = mixed(colour, m_theme.paper, 0.55);
        m_painter.setPen(isReply(message) ? pen(colour, isBold ? 2 : 1, {4, 2.5})
                                          : pen(colour, isBold ? 2.4 : 1.2));
        const qreal head = std::max(5.0, 7.5 * m_markScale);
        const QPointF heading = (arrow.line.p2() - arrow.line.p1()) / arrow.line.length();
        const QPointF tip = arrow.line.p2() - heading * 2.5 * m_markScale;
        m_painter.drawLine(arrow.line.p1(), isLost ? tip : tip - heading * head / 2);
        if (isLost)
            drawCross(m_painter, tip, head / 2, m_theme.alarm);
        else
            drawArrowHead(m_painter, tip, heading, head, colour);
        if (!isOfClient && arrow.line.length() > head * 3)
            drawMessageTypeMark(message, typeMarkPositionOf(arrow.line), head * 0.62, colour);
    }

    /// Returns the point on the arrow `line` at which to draw the mark for its message type. That
    /// is half a lane before the tip, or the middle of an arrow that spans less than one lane.
    [[nodiscard]] QPointF typeMarkPositionOf(const QLineF &line) const
    {
        return line.pointAt(
            1 - 0.5 * m_diagram.laneSpacing / std::max(std::abs(line.dy()), m_diagram.laneSpacing));
    }

    /// Draws the mark that shows a message's type. A diamond is a RequestVote, a hollow diamond is
    /// a granted vote, and a square is an AppendEntries with entries. A refusal is a circle with a
    /// bar, because a cross already means a dropped message. Other messages get no mark.
    void drawMessageTypeMark(const Message &message, QPointF at, qreal half, const QColor &colour)
    {
        m_painter.setPen(pen(colour, 1.2));
        m_painter.setBrush(isReply(message) ? m_theme.paper : colour);
        const QPointF right(half, 0);
        const QPointF down(0, half * 1.2);
        if (isRefusal(message)) {
            m_painter.drawEllipse(at, half * 1.2, half * 1.2);
            m_painter.setPen(pen(m_theme.ink, 2));
            m_painter.drawLine(at - right * 0.75, at + right * 0.75);
        } else if (std::holds_alternative<RequestVote>(message.body)
                   || std::holds_alternative<RequestVoteReply>(message.body)) {
            m_painter.drawPolygon(QPolygonF({at - right, at - down, at + right, at + down}));
        } else if (const auto *append = std::get_if<AppendEntries>(&message.body);
                   append != nullptr && !append->entries.empty()) {
            m_painter.drawRect(boxAround(at, QSizeF(1.6, 1.6) * half));
        }
    }

    /// Draws a dotted line from a label above the lanes down to its event. Does nothing for a label
    /// without `y`. The labels are painted later, so they cover the line.
    void drawCalloutLine(const Diagram::Label &label)
    {
        if (!label.y)
            return;
        m_painter.setPen(pen(m_theme.quiet, 1, {1.5, 2.5}));
        m_painter.drawLine(QLineF(label.x, label.rect.bottom() + 2, label.x, *label.y));
    }

    void drawDeletion(QPointF at)
    {
        const QRectF cell = boxAround(at, QSizeF(1.3, 1) * std::max(8.0, 13 * m_markScale));
        m_painter.setPen(pen(m_theme.alarm, 1.5));
        m_painter.setBrush(m_theme.paper);
        m_painter.drawRoundedRect(cell, 2, 2);
        m_painter.drawLine(cell.bottomLeft(), cell.topRight());
    }

    /// Draws the crashes, the commits and the deleted entries.
    void drawEvents()
    {
        const Diagram::StateSegment *last = nullptr;
        for (const Diagram::StateSegment &segment : m_diagram.stateSegments) {
            if (last != nullptr && last->standing.server == segment.standing.server
                && last->standing.up && !segment.standing.up)
                drawCross(m_painter, segment.line.p1(), std::max(4.0, 6.5 * m_markScale),
                          m_theme.alarm);
            last = &segment;
        }
        m_painter.setPen(pen(m_theme.ink, 2.4));
        const QPointF half(0, 9 * m_markScale);
        for (const QPointF &commit : m_diagram.commitMarks)
            m_painter.drawLine(commit - half, commit + half);
        for (const QPointF &deletion : m_diagram.deletionMarks)
            drawDeletion(deletion);
    }

    /// If the diagram extends past the current time, marks that time with a vertical line and dims
    /// what has been painted to the right of the line so far.
    void dimFuture()
    {
        const QRectF &rect = m_diagram.rect;
        const qreal now = m_diagram.now;
        if (now >= m_diagram.axis.points().back().x || now > rect.right())
            return;
        const QColor veil = translucent(m_theme.paper, 0.6F);
        m_painter.fillRect(
            QRectF(QPointF(std::max(now + 1, rect.left()), rect.top()), rect.bottomRight()), veil);
        m_painter.setPen(pen(m_theme.accent, 1.5));
        m_painter.drawLine(QLineF(now, m_diagram.plot.top(), now, m_diagram.plot.bottom()));
    }

    void drawLabel(const Diagram::Label &label)
    {
        using enum Diagram::Label::Tone;
        const qreal size = m_diagram.labelSize;
        const qreal strength = label.x > m_diagram.now + 0.5 ? 0.55 : 1;
        const QColor &ink = label.tone == Alarm    ? m_theme.alarm
                            : label.tone == Strong ? m_theme.ink
                                                   : m_theme.quiet;
        const auto isOn = [&](const Diagram::Arrow &arrow) {
            return arrow.isDrawn && passes(arrow.line, label.rect, 1);
        };
        const auto pointsThrough = [&](const Diagram::Label &other) {
            return other.y
                   && passes({other.x, other.rect.bottom() + 2, other.x, *other.y}, label.rect, 1);
        };
        if (std::ranges::any_of(m_diagram.arrows, isOn)
            || std::ranges::any_of(m_diagram.labels, pointsThrough))
            m_painter.fillRect(label.rect.adjusted(-1, 0, 1, 0), m_theme.paper);
        const qreal y = label.rect.center().y();
        if (label.hasCrown)
            drawCrown(m_painter, {label.rect.left() + size * 0.58, y}, size * 0.58,
                      mixed(m_theme.ink, m_theme.paper, strength));
        m_lettering.draw({label.rect.right(), y}, label.text, {size, label.tone != Quiet},
                         mixed(ink, m_theme.paper, strength), Lettering::Anchor::Right);
    }

    /// Draws a lane's name box in the style of the stage: filled for a leader, and hollow for a
    /// server that is down.
    void drawLaneName(const Diagram::Lane &lane, const ServerView *server)
    {
        const bool isUp = server != nullptr && server->up;
        const Term term = isUp ? server->status.currentTerm : Term{};
        const bool leads = isUp && server->status.role == Role::Leader;
        const bool isDown = lane.id.isServer() && !isUp;
        const bool isLit = m_options.focused == lane.id
                           || std::ranges::contains(m_options.lit, lane.id)
                           || std::ranges::contains(m_options.picked, Hit(lane.id));
        if (isLit || m_options.hovered == lane.id)
            m_painter.setPen(pen(isLit ? m_theme.accent : m_theme.quiet, 2));
        else
            m_painter.setPen(
                isDown ? pen(m_theme.quiet, 1, {3, 3})
                       : pen(isUp && term != Term{} ? m_theme.termColour(term) : m_theme.thin, 1));
        m_painter.setBrush(leads            ? m_theme.termColour(term)
                           : term != Term{} ? m_theme.termTint(term)
                           : isDown         ? m_theme.paper
                                            : m_theme.panel);
        const qreal radius = lane.nameBox.height() * (lane.id.isServer() ? 0.5 : 0.2);
        m_painter.drawRoundedRect(lane.nameBox, radius, radius);
        const Lettering::Type type{std::clamp(lane.nameBox.height() * 0.8, 7.0, m_diagram.em),
                                   true};
        m_lettering.draw(lane.nameBox.center(),
                         m_lettering.fittedAmong(lane.name, namesIn(m_diagram.lanes), type,
                                                 lane.nameBox.width() - 6),
                         type,
                         leads    ? m_theme.termInk(term)
                         : isDown ? m_theme.quiet
                                  : m_theme.ink);
    }

    QPainter &m_painter;
    const Diagram &m_diagram;
    const Theme &m_theme;
    const PaintOptions &m_options;
    Lettering m_lettering;
    qreal m_markScale; ///< The scale factor for marks and thick lines; 1 at their normal size.
};

} // namespace

void paintDiagram(QPainter &painter, const Diagram &diagram, const ClusterView &view,
                  const Theme &theme, const PaintOptions &marks)
{
    DiagramPainter(painter, diagram, theme, marks).paint(view);
}

} // namespace flotilla
