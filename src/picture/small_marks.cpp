#include "picture/geometry.h"
#include "picture/painters.h"
#include "picture/text.h"

#include <algorithm>
#include <array>

namespace flotilla {

namespace {

void paintEntry(const Drawing &drawing, const QRectF &cell, Term term, bool committed)
{
    const Theme &theme = drawing.theme;
    QPainter &painter = drawing.painter;
    if (committed) {
        const auto outline = theme.termOutline(term);
        painter.setPen(outline ? QPen(*outline, drawing.line(1)) : QPen(Qt::NoPen));
        painter.setBrush(theme.termColour(term));
        painter.drawRoundedRect(cell, 2, 2);
    } else {
        const qreal width = drawing.line(1.4);
        QPen dashes(theme.termEdge(term), width, Qt::CustomDashLine, Qt::FlatCap);
        dashes.setDashPattern({1.8, 1.2});
        painter.setPen(dashes);
        painter.setBrush(theme.panel);
        painter.drawRect(cell.adjusted(width / 2, width / 2, -width / 2, -width / 2));
    }
    const QString number = QString::number(term.value);
    if (number.size() <= 2) // longer ones have no room; the colour is their servers'
        drawing.lettering.draw(cell.center(), number,
                               {cell.height() * (number.size() == 1 ? 0.7 : 0.56), true},
                               committed ? theme.termInk(term) : theme.ink);
}

/// On the edge of a server or a client, beside a message; above where that covers nothing.
QRectF placeNext(const Drawing &drawing, const QRectF &figure, QSizeF size)
{
    const ClusterLayout &layout = drawing.layout;
    const auto *id = std::get_if<NodeId>(&drawing.options.next);
    const qreal aside = id ? 0 : size.height() / 2 + 2;
    const QPointF middle = figure.center();
    const std::array places{QPointF(middle.x(), figure.top() - aside),
                            QPointF(middle.x(), figure.bottom() + aside),
                            QPointF(figure.right() + 2 + size.width() / 2, middle.y()),
                            QPointF(figure.left() - 2 - size.width() / 2, middle.y())};
    QRectF sign(QPointF(), size);
    const auto covers = [&](const ServerPlace &server) {
        return sign.intersects(server.label)
               || (distance(middle, server.centre) > 1
                   && distance(sign, server.centre) < layout.discRadius);
    };
    for (const QPointF &place : places) {
        sign.moveCenter(place);
        if (layout.rect.contains(sign)
            && std::none_of(layout.servers.begin(), layout.servers.end(), covers))
            return sign;
    }
    sign.moveCenter(places.front());
    return sign;
}

} // namespace

void drawEntry(const Drawing &drawing, const QRectF &cell, Term term, bool committed)
{
    drawStamped(
        drawing,
        Stamps::look(Stamps::Figure::Entry, term.value, committed, qRound(cell.height() * 64)),
        cell.adjusted(-1, -1, 1, 1),
        [&](const Drawing &on) { paintEntry(on, cell, term, committed); });
}

void drawFold(const Drawing &drawing, const QRectF &cell, Term term)
{
    constexpr int kEdges = 3;
    const qreal step = cell.height() / kEdges;
    drawing.painter.setPen(Qt::NoPen);
    drawing.painter.setBrush(drawing.theme.termColour(term));
    for (int i = 0; i < kEdges; ++i)
        drawing.painter.drawRoundedRect(
            QRectF(cell.left(), cell.top() + i * step, cell.width(), step * 0.72), 1, 1);
}

void drawNext(const Drawing &drawing)
{
    const Hit &next = drawing.options.next;
    const QRectF figure = figureOf(drawing.layout, drawing.view, drawing.at, next);
    if (figure.isNull())
        return;
    const QString words = Text::tr("next");
    const Lettering::Type type{drawing.layout.readingSize * 0.9, true};
    const QSizeF size(drawing.lettering.width(words, type) + type.pixels, type.pixels * 1.5);
    const QRectF sign = placeNext(drawing, figure, size);
    drawing.painter.setPen(QPen(drawing.theme.paper, 1.5));
    drawing.painter.setBrush(drawing.theme.accent);
    drawing.painter.drawRoundedRect(sign, sign.height() / 2, sign.height() / 2);
    drawing.lettering.draw(sign.center(), words, type, drawing.theme.panel);
}

} // namespace flotilla
