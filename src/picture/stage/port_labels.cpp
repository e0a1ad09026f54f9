#include "picture/stage/port_labels.h"

#include "picture/text.h"

#include <algorithm>

namespace flotilla {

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
    // The distance of a label from the server's centre. It leaves room for the selection highlight.
    const qreal clear = layout.discRadius * 1.17 + 3;
    for (std::size_t i = 0; i < ports.size(); ++i) {
        const QString text =
            ports[i] == 0 ? Text::tr("port closed") : QStringLiteral(":%1").arg(ports[i]);
        const QPointF centre = layout.servers[i].centre;
        const qreal out = centre.x() < middle.x() - 1 ? -1 : 1;
        const qreal down = centre.y() > middle.y() + 1 ? 1 : -1;
        QRectF box(0, 0, drawing.lettering.width(text, type) + 2, type.pixels);
        // Try the positions outside the circle first, because the links are inside it.
        for (const QPointF side :
             {QPointF(0, down), QPointF(out, down), QPointF(out, 0), QPointF(-out, down),
              QPointF(0, -down), QPointF(out, -down), QPointF(-out, 0)}) {
            const qreal reach = clear / QLineF({}, side).length();
            box.moveCenter(centre
                           + QPointF(side.x() * (reach + box.width() / 2),
                                     side.y() * (reach + box.height() / 2)));
            if (room.fits(box)) {
                room.take(box);
                labels.push_back({box, text, type, drawing.theme.quiet, {}});
                break;
            }
        }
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
