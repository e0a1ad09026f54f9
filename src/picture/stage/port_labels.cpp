#include "picture/stage/port_labels.h"

#include "picture/geometry.h"
#include "picture/text.h"

#include <algorithm>
#include <array>
#include <span>

namespace flotilla {

namespace {

/// In a larger cluster, the word "port" would crowd the circle.
constexpr std::size_t kMostServersWithPortWord = 8;

/// Returns a free box of `size` beside the server at `centre`, or a null rectangle. `outwards` has
/// the signs of the direction away from the circle's middle. `triesInside` also allows the
/// positions inside the circle, where the links are.
QRectF placeForPort(const ClusterLayout &layout, const Room &room, QPointF centre, QPointF outwards,
                    QSizeF size, bool triesInside)
{
    const qreal out = outwards.x();
    const qreal down = outwards.y();
    const std::array sides{QPointF(0, down),    QPointF(out, down), QPointF(out, 0),
                           QPointF(-out, down), QPointF(0, -down),  QPointF(out, -down),
                           QPointF(-out, 0)};
    // The distance of a label from the server's centre. It leaves room for the selection highlight.
    const qreal clear = layout.discRadius * 1.17 + 3;
    for (const QPointF side : std::span(sides).first(triesInside ? sides.size() : 3)) {
        const qreal reach = clear / QLineF({}, side).length();
        const QRectF box = boxAround(centre
                                         + QPointF(side.x() * (reach + size.width() / 2),
                                                   side.y() * (reach + size.height() / 2)),
                                     size);
        if (room.fits(box))
            return box;
    }
    return {};
}

} // namespace

std::vector<Label> placePorts(const Drawing &drawing, Room &room)
{
    const ClusterLayout &layout = drawing.layout;
    const std::vector<std::uint16_t> &ports = drawing.options.real.ports;
    std::vector<Label> labels;
    if (ports.size() != layout.servers.size())
        return labels;
    QPointF middle;
    for (const ServerPlace &server : layout.servers)
        middle += server.centre / static_cast<qreal>(ports.size());
    const Lettering::Type type{std::max(10.0, layout.readingSize * 0.88)};
    for (std::size_t i = 0; i < ports.size(); ++i) {
        const QPointF centre = layout.servers[i].centre;
        const QPointF outwards(centre.x() < middle.x() - 1 ? -1 : 1,
                               centre.y() > middle.y() + 1 ? 1 : -1);
        const auto add = [&](const QString &text, bool triesInside) {
            const QSizeF size(drawing.lettering.width(text, type) + 2, type.pixels);
            const QRectF box = placeForPort(layout, room, centre, outwards, size, triesInside);
            room.take(box);
            if (!box.isNull())
                labels.push_back({box, text, type, drawing.theme.quiet, {}});
            return !box.isNull();
        };
        if (ports[i] == 0)
            add(Text::tr("port closed"), true);
        else if (ports.size() > kMostServersWithPortWord
                 || !add(Text::tr("port %1").arg(ports[i]), false))
            add(QStringLiteral(":%1").arg(ports[i]), true);
    }
    return labels;
}

void drawPorts(const Drawing &drawing, const std::vector<Label> &ports)
{
    for (const Label &port : ports) {
        if (!drawing.options.exposes(
                port.box.adjusted(-4, -port.type.pixels / 2, 4, port.type.pixels / 2)))
            continue;
        drawing.painter.setPen(Qt::NoPen);
        drawing.painter.setBrush(drawing.theme.paper);
        drawing.painter.drawRoundedRect(port.box.adjusted(-1, -1, 1, 1), 3, 3);
        drawing.lettering.draw(port.box.center(), port.text, port.type, port.ink);
    }
}

} // namespace flotilla
