#include "picture/stage/stage_faults.h"

#include "picture/geometry.h"

namespace flotilla {

QStringList stageFaults(const StageLayout &layout, const LogColumns &columns)
{
    QStringList faults;
    const auto check = [&](bool isGood, const char *fault, const QString &who = {}) {
        if (!isGood)
            faults << (who + u' ' + QLatin1StringView(fault)).trimmed();
    };
    const auto isInside = [](const QRectF &inner, const QRectF &outer) {
        return outer.adjusted(-1, -1, 1, 1).contains(inner);
    };
    const ClusterLayout &circle = layout.circle;
    const qreal r = circle.discRadius;
    check(r >= kSmallestDiscRadius, "the servers are too small");
    for (const ServerPlace &server : circle.servers) {
        check(isInside({server.centre - QPointF(r, r), QSizeF(2 * r, 2 * r)}, circle.rect),
              "is clipped", server.name);
        for (const ServerPlace &other : circle.servers)
            check(&other == &server || distance(server.centre, other.centre) > 2 * r,
                  "overlaps a server", server.name);
        for (const ClientPlace &client : circle.clients)
            check(distance(client.box, server.centre) > r, "overlaps a client", server.name);
    }
    for (const ClientPlace &client : circle.clients)
        check(isInside(client.box, circle.rect), "is clipped", client.name);
    if (!layout.hasLogs)
        return faults;
    const LogTable &table = layout.table;
    const LogColumn &last = columns.all().back();
    check(table.pitch >= kSmallestRowPitch, "the rows of the logs are too low");
    check(last.left + last.width <= columns.right() + 1, "the logs are too wide");
    check(isInside(table.rect, layout.body), "the logs are clipped");
    check(!table.rect.intersects(circle.rect), "the logs overlap the circle");
    check(isInside(layout.body, layout.rect), "the stage is clipped");
    return faults;
}

} // namespace flotilla
