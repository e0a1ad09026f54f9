#include "model/sides.h"
#include "picture/geometry.h"
#include "picture/link_marks.h"
#include "picture/marks.h"
#include "picture/painters.h"
#include "picture/stage/stage_parts.h"

namespace flotilla {

namespace {

/// The links between the servers.
class LinkPainter {
public:
    explicit LinkPainter(const Drawing &drawing)
        : m_drawing(drawing), m_painter(drawing.painter), m_theme(drawing.theme),
          m_sizes(drawing.layout)
    {
    }

    void draw()
    {
        m_walls = wallsBetween(m_drawing.layout, partitionOf(m_drawing.view));
        const std::size_t count = m_drawing.layout.servers.size();
        for (std::size_t i = 0; i < count; ++i) {
            for (std::size_t j = i + 1; j < count; ++j)
                drawLink(Names::serverId(i), Names::serverId(j));
        }
        for (const LinkSign &sign :
             placeLinkSigns(m_drawing.layout, m_drawing.view, m_drawing.theme))
            if (sign.text.isEmpty())
                drawSign(sign);
        drawWalls(m_drawing, m_walls);
    }

    void drawSign(const LinkSign &sign)
    {
        if (sign.trouble.cut)
            drawCut(sign);
        else
            drawTag(sign);
    }

private:
    /// One line where both directions are alike; else each that is not plain has one of its own.
    void drawLink(NodeId a, NodeId b)
    {
        const ClusterLayout &layout = m_drawing.layout;
        if (isWalledOff(m_walls, a, b))
            return;
        const LinkTrouble there = troubleOf(m_drawing.view.links, a, b);
        const LinkTrouble back = troubleOf(m_drawing.view.links, b, a);
        if (there.isPlain() && back.isPlain()
            && (layout.servers[a.value].isOutside || layout.servers[b.value].isOutside))
            return;
        if (there == back) {
            drawLine(wayOf(layout, a, b, true), there, false);
            return;
        }
        if (there.isPlain() || back.isPlain())
            drawLine(wayOf(layout, a, b, true), {}, false);
        if (!there.isPlain())
            drawLine(wayOf(layout, a, b, false), there, true);
        if (!back.isPlain())
            drawLine(wayOf(layout, b, a, false), back, true);
    }

    void drawLine(const QLineF &line, const LinkTrouble &trouble, bool oneWay)
    {
        if (trouble.isPlain()) {
            // A hundred links weigh as much together as ten.
            const auto count = static_cast<qreal>(m_drawing.layout.servers.size());
            const QColor thin =
                mixed(m_theme.thin, m_theme.paper, qBound(0.45, 1.45 - 0.07 * count, 1.0));
            m_painter.setPen(QPen(thin, m_drawing.line(1.3)));
            m_painter.drawLine(line);
            return;
        }
        drawTroubledLine(m_painter, m_theme, line, trouble);
        if (oneWay)
            drawArrowHead(m_painter, line.p2(), headingOf(line.p2() - line.p1()), 9,
                          trouble.cut ? m_theme.alarm : m_theme.quiet);
    }

    void drawCut(const LinkSign &sign)
    {
        const QLineF way = wayOf(m_drawing.layout, sign.from, sign.to, sign.bothWays);
        const QPointF heading = headingOf(way.p2() - way.p1());
        const QPointF reach = heading * (m_sizes.strokes * 0.55);
        m_painter.setPen(QPen(m_theme.paper, m_sizes.strokes * 0.9, Qt::SolidLine, Qt::FlatCap));
        m_painter.drawLine(sign.centre - reach, sign.centre + reach);
        drawCutStrokes(m_painter, sign.centre, heading, m_sizes.strokes,
                       QPen(m_theme.alarm, m_drawing.line(2.2)));
        if (sign.text.isEmpty())
            return;
        const qreal width = m_drawing.lettering.width(sign.text, {m_sizes.type}) + 2;
        m_painter.fillRect(boxAround(sign.words, {width, m_sizes.type * 1.2}), m_theme.paper);
        m_drawing.lettering.draw(sign.words, sign.text, {m_sizes.type}, m_theme.alarm);
    }

    void drawTag(const LinkSign &sign)
    {
        m_painter.setPen(QPen(m_theme.thin, m_drawing.line(1)));
        m_painter.setBrush(m_theme.panel);
        const qreal round = sign.box.height() / 2;
        m_painter.drawRoundedRect(sign.box, round, round);
        if (!sign.text.isEmpty())
            m_drawing.lettering.draw(sign.words, sign.text, {m_sizes.type}, m_theme.ink);
        drawTraitMarks(m_painter, sign, m_sizes.mark, m_theme.ink);
    }

    const Drawing &m_drawing;
    QPainter &m_painter;
    const Theme &m_theme;
    SignSizes m_sizes;
    std::vector<Wall> m_walls;
};

} // namespace

void drawLinks(const Drawing &drawing)
{
    LinkPainter(drawing).draw();
}

void drawLinkSign(const Drawing &drawing, const LinkSign &sign)
{
    LinkPainter(drawing).drawSign(sign);
}

void drawLinkMarks(const Drawing &drawing)
{
    const auto mark = [&drawing](const std::optional<LinkHit> &link, const QColor &colour,
                                 qreal width) {
        const ClusterLayout &layout = drawing.layout;
        if (!link || !layout.has(link->from) || !layout.has(link->to) || link->from == link->to)
            return;
        const qreal lane = layout.message.across + 1.5;
        const QLineF line = layout.linkLine(link->from, link->to, lane);
        QPen pen(colour, width * drawing.theme.lineScale, Qt::SolidLine, Qt::RoundCap);
        if (!drawing.view.links.isUp(link->from, link->to)) { // dotted red, as every cut link
            pen.setColor(drawing.theme.alarm);
            pen.setCapStyle(Qt::FlatCap);
            pen.setDashPattern({1.6, 2.4});
        }
        drawing.painter.setPen(pen);
        drawing.painter.drawLine(line);
        drawArrowHead(drawing.painter, line.p2(), headingOf(line.p2() - line.p1()), 5 + 2 * width,
                      colour);
    };
    const PaintOptions &options = drawing.options;
    if (options.litLink && drawing.layout.has(options.litLink->from)
        && drawing.layout.has(options.litLink->to)) {
        drawing.painter.setPen(QPen(translucent(drawing.theme.accent, 0.35F), drawing.line(6)));
        drawing.painter.drawLine(
            drawing.layout.linkLine(options.litLink->from, options.litLink->to));
    }
    if (options.hoveredLink != options.focusedLink)
        mark(options.hoveredLink, drawing.theme.quiet, 1.25);
    mark(options.focusedLink, drawing.theme.accent, 2.5);
}

} // namespace flotilla
