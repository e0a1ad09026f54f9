#include "picture/geometry.h"
#include "picture/marks.h"
#include "picture/stage/stage_parts.h"

#include <algorithm>

namespace flotilla {

void drawHighlightBackground(const Drawing &drawing, const QRectF &box, bool isHovered,
                             bool isFocused, bool isHighlighted, bool isRound)
{
    if (!isHovered && !isFocused && !isHighlighted)
        return;
    const Theme &theme = drawing.theme;
    const bool hasEdge = isFocused || theme.spellsOut;
    drawing.painter.setPen(hasEdge ? QPen(theme.accent, drawing.line(isFocused ? 2 : 1))
                                   : QPen(Qt::NoPen));
    drawing.painter.setBrush(translucent(theme.accent, isHighlighted ? 0.2F : 0.1F));
    const qreal round =
        isRound ? box.height() / 2 : std::min(box.height() * 0.18, drawing.layout.readingSize);
    drawing.painter.drawRoundedRect(box, round, round);
}

namespace {

constexpr int kRingDegree = 16; // Qt measures arcs in sixteenths of a degree.
constexpr int kRingSector = 15 * kRingDegree;
// A timer's arc may be drawn in two parts: whole sectors from a cached image, and the moving end.
// The parts overlap by this angle, to hide the seam.
constexpr int kRingOverlap = 4 * kRingDegree;

int remainingAngleOf(const TimerView &timer, Instant at)
{
    return qRound(std::clamp(ratioOf(timer.due - at, timer.due - timer.set), 0.0, 1.0) * 360
                  * kRingDegree);
}

} // namespace

QRectF changedPartOfTimerArc(const TimerView &timer, const QRectF &ring, qreal width,
                             Instant before, Instant after)
{
    const int was = remainingAngleOf(timer, before);
    const int is = remainingAngleOf(timer, after);
    if (was == is)
        return {};
    const auto pointAt = [&ring](int angle) {
        return ring.center()
               + QLineF::fromPolar(ring.width() / 2, 90 - qreal(angle) / kRingDegree).p2();
    };
    const QRectF line =
        // The arc's whole sectors come from a cached image. If their number has changed, repaint
        // the whole ring; otherwise repaint just the moving end.
        was / kRingSector != is / kRingSector
            ? ring
            : QRectF(pointAt(is - is % kRingSector - kRingOverlap), pointAt(std::max(was, is)))
                  .normalized();
    return line.adjusted(-width, -width, width, width);
}

/// Long arcs are slow to draw. So if `drawing` has an image cache, the arc's whole sectors come
/// from there, and only its moving end is drawn directly.
void drawTimerRing(const Drawing &drawing, const TimerView &timer, const QRectF &ring, qreal width,
                   const QColor &colour, const QColor &track)
{
    const int angle = remainingAngleOf(timer, drawing.at);
    const int stamped = drawing.stamps != nullptr ? angle - angle % kRingSector : angle;
    const auto drawArc = [&](QPainter &painter, int from, int to) {
        painter.setPen(QPen(colour, width, Qt::SolidLine, Qt::FlatCap));
        painter.drawArc(ring, 90 * kRingDegree - from, from - to);
    };
    drawStamped(drawing,
                Stamps::look(Stamps::Figure::Ring, qRound(ring.width() * 64), qRound(width * 64),
                             colour.rgba(), track.rgba(), stamped),
                ring.adjusted(-width, -width, width, width), [&](const Drawing &on) {
                    on.painter.setBrush(Qt::NoBrush);
                    on.painter.setPen(QPen(track, width));
                    if (track.alpha() > 0)
                        on.painter.drawEllipse(ring);
                    drawArc(on.painter, 0, stamped);
                });
    if (angle > stamped)
        drawArc(drawing.painter, std::max(0, stamped - kRingOverlap), angle);
}

void drawEntryShape(const Drawing &drawing, const QRectF &cell, Term term, bool isCommitted)
{
    const Theme &theme = drawing.theme;
    QPainter &painter = drawing.painter;
    const qreal round = std::min(cell.height(), cell.width()) * 0.14;
    qreal width = 0;
    if (drawing.options.hidesCommits) {
        width = drawing.line(std::clamp(cell.height() * 0.035, 1.0, 2.0));
        painter.setPen(QPen(theme.termEdge(term), width));
        painter.setBrush(theme.termTint(term));
    } else if (isCommitted) {
        const auto outline = theme.termOutline(term);
        width = outline ? drawing.line(1) : 0;
        painter.setPen(outline ? QPen(*outline, width) : QPen(Qt::NoPen));
        painter.setBrush(term == Term{} ? mixed(theme.quiet, theme.paper, 0.6)
                                        : theme.termColour(term));
    } else {
        width = drawing.line(std::clamp(cell.height() * 0.045, 1.2, 3.0));
        QPen dashes(theme.termEdge(term), width, Qt::CustomDashLine, Qt::FlatCap);
        dashes.setDashPattern({2.4, 1.8});
        painter.setPen(dashes);
        painter.setBrush(theme.termTint(term));
    }
    painter.drawRoundedRect(cell.adjusted(width / 2, width / 2, -width / 2, -width / 2), round,
                            round);
}

void drawPickedAnswerMark(const Drawing &drawing, QPointF centre, qreal radius)
{
    drawing.painter.setPen(QPen(drawing.theme.paper, 1));
    drawing.painter.setBrush(drawing.theme.accent);
    drawing.painter.drawEllipse(centre, radius, radius);
    drawing.painter.setBrush(drawing.theme.panel);
    drawing.painter.drawEllipse(centre, radius * 0.35, radius * 0.35);
}

void drawCommitMark(const Drawing &drawing, qreal x, const QRectF &row)
{
    const qreal width = drawing.line(std::clamp(row.height() * 0.07, 2.0, 5.0));
    const qreal over = row.height() * 0.09;
    drawing.painter.fillRect(
        QRectF(x - width / 2, row.top() - over, width, row.height() + 2 * over), drawing.theme.ink);
}

void drawMatchIndexMark(const Drawing &drawing, QPointF centre, qreal radius)
{
    drawTickBadge(drawing, centre, radius, false);
}

void drawTickBadge(const Drawing &drawing, QPointF centre, qreal radius, bool isHollow)
{
    const QColor &fill = isHollow ? drawing.theme.paper : drawing.theme.ink;
    const QColor &ink = isHollow ? drawing.theme.ink : drawing.theme.paper;
    drawStamped(drawing, Stamps::look(Stamps::Figure::Tick, qRound(radius * 64), isHollow),
                boxAround(centre, QSizeF(2, 2) * (radius + 1)), [&](const Drawing &on) {
                    on.painter.setPen(QPen(ink, 1));
                    on.painter.setBrush(fill);
                    on.painter.drawEllipse(centre, radius, radius);
                    drawTick(on.painter, centre, radius * 0.56, ink);
                });
}

void drawEqualityMark(const Drawing &drawing, QPointF centre, qreal radius, bool isEqual)
{
    QPainter &painter = drawing.painter;
    painter.setPen(
        QPen(drawing.theme.ink, std::max(1.0, radius * 0.17), Qt::SolidLine, Qt::FlatCap));
    painter.setBrush(drawing.theme.panel);
    painter.drawEllipse(centre, radius, radius);
    for (const qreal y : {-0.22, 0.22})
        painter.drawLine(centre + QPointF(-0.55, y) * radius, centre + QPointF(0.55, y) * radius);
    if (!isEqual)
        painter.drawLine(centre + QPointF(-0.3, 0.62) * radius,
                         centre + QPointF(0.3, -0.62) * radius);
}

void drawComparedFrame(const Drawing &drawing, const QRectF &cell)
{
    const qreal width = drawing.line(std::clamp(cell.height() * 0.05, 1.5, 2.5));
    // The frame lies outside the cell, whose own outline tells whether the entry is committed.
    const qreal out = width / 2 + 1;
    const qreal round = std::min(cell.height(), cell.width()) * 0.14 + out;
    drawing.painter.setPen(QPen(drawing.theme.ink, width));
    drawing.painter.setBrush(Qt::NoBrush);
    drawing.painter.drawRoundedRect(cell.adjusted(-out, -out, out, out), round, round);
}

void drawNextIndexMark(const Drawing &drawing, QPointF centre, qreal radius)
{
    drawArrowHead(drawing.painter, centre - QPointF(0, radius * 1.2), {0, -1}, radius * 2.3,
                  drawing.theme.ink);
}

} // namespace flotilla
