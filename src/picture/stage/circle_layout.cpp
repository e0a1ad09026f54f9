#include "picture/stage/circle_layout.h"

#include "explain/tally.h"

#include <QtMath>

#include <algorithm>
#include <numbers>

namespace flotilla {

namespace {

/// The maximum radius of a server's disc, in multiples of the font size.
constexpr qreal kLargestDisc = 4.4;
/// The distance between the centres of adjacent non-members, which stand beside the circle. The
/// unit is the radius of a server's disc.
constexpr qreal kNonMemberSpacing = 2.5;
constexpr std::size_t kMostClientsWithText = 4;
/// With more members, the tokens of one leader would cover each other.
constexpr std::size_t kMostMembersWithTokens = 6;
/// The least length of a link between the edges of its two discs, in multiples of the width of a
/// client's command.
constexpr qreal kLinkLengthPerMessage = 1.5;
constexpr qreal kWidestMessage = 16; ///< In multiples of the font size.

/// Evenly spaced points on a circle of radius 1, in clockwise order, and their bounding box. A
/// single point lies at the centre.
struct UnitCircle {
    std::vector<QPointF> places;
    QPointF low;
    QPointF high;

    explicit UnitCircle(std::size_t count)
    {
        const qreal step =
            2 * std::numbers::pi / static_cast<qreal>(std::max<std::size_t>(count, 1));
        for (std::size_t i = 0; i < count; ++i) {
            const qreal angle = (static_cast<qreal>(i) - (count % 2 == 0 ? 0.5 : 0)) * step;
            const QPointF place = count == 1 ? QPointF() : QPointF(qSin(angle), -qCos(angle));
            places.push_back(place);
            low = {std::min(low.x(), place.x()), std::min(low.y(), place.y())};
            high = {std::max(high.x(), place.x()), std::max(high.y(), place.y())};
        }
    }

    /// Returns the smallest radius of the circle that leaves room for messages between the servers.
    /// The unit is the radius of a server's disc.
    [[nodiscard]] qreal leastRadius(bool isTight) const
    {
        const auto count = static_cast<qreal>(std::max<std::size_t>(places.size(), 2));
        const qreal apart = std::clamp(4.9 - 0.2 * count, 2.5, isTight ? 3.4 : 4.4);
        return apart / neighbourDistance();
    }

    [[nodiscard]] qreal neighbourDistance() const
    {
        return 2
               * qSin(std::numbers::pi
                      / static_cast<qreal>(std::max<std::size_t>(places.size(), 2)));
    }
};

/// Puts the clients in rows at the bottom. Returns the height that they take, including a gap above
/// them, or 0 if there are no clients.
qreal placeClientRows(ClusterLayout &layout, const ClusterView &view, qreal em, bool isPresented)
{
    const std::size_t count = view.clients.size();
    if (count == 0)
        return 0;
    const QRectF &rect = layout.rect;
    const qreal gap = em * 0.6;
    const qreal share = (rect.width() + gap) / static_cast<qreal>(count) - gap;
    layout.clientsTell = count <= kMostClientsWithText && share >= em * 7;
    // In a presentation with four or five servers, use the low client boxes up to a greater stage
    // height, because the links between the servers need the room.
    const bool needsHeight = isPresented && view.servers.size() > 3 && view.servers.size() <= 5;
    const bool isLow = rect.height() < em * (needsHeight ? 32 : 22);
    const QSizeF size = layout.clientsTell
                            ? QSizeF(std::min(share, em * 24), em * (isLow ? 1.9 : 3.4))
                            : QSizeF(em * 2.9, em * 1.7);
    const auto perRow = static_cast<std::size_t>(
        std::max(1, qFloor((rect.width() + gap + 0.01) / (size.width() + gap))));
    const std::size_t rows = (count + perRow - 1) / perRow;
    const qreal height = static_cast<qreal>(rows) * (size.height() + gap / 2) - gap / 2;
    for (std::size_t i = 0; i < count; ++i) {
        const std::size_t row = i / perRow;
        const auto inRow = static_cast<qreal>(std::min(perRow, count - row * perRow));
        const qreal x = rect.center().x() + gap / 2
                        + (static_cast<qreal>(i % perRow) - inRow / 2) * (size.width() + gap);
        const qreal y =
            rect.bottom() - height + static_cast<qreal>(row) * (size.height() + gap / 2);
        layout.clients.push_back(
            {QRectF(QPointF(x, y), size), QString::fromStdString(view.clients[i].name)});
    }
    const bool showsCommandsOnTheirWay = isPresented && view.servers.size() <= 5;
    return height + em * (!isLow ? 2.6 : showsCommandsOnTheirWay ? 2 : 0.8);
}

void setSizes(ClusterLayout &layout, qreal disc, qreal em)
{
    layout.discRadius = disc;
    layout.figureRadius = disc * 1.08 + 1;
    layout.message.across = std::clamp(disc * 0.29, 4.5, em * 1.2);
    layout.message.along = layout.message.across * 1.35;
    layout.message.capsule = QSizeF(em * 4.6, em * 1.6);
    layout.readingSize = em;
    layout.linksTell = disc >= em * 1.8;
}

} // namespace

ClusterLayout circleLayoutOf(const ClusterView &view, const QRectF &rect, qreal em, bool isEnlarged,
                             bool isPresented)
{
    ClusterLayout layout;
    layout.rect = rect;
    layout.isEnlarged = isEnlarged;
    const qreal clients = placeClientRows(layout, view, em, isPresented);
    // The margin leaves room for the selection highlight and for badges.
    const qreal margin = std::min(em * (isPresented ? 0.35 : 0.5), rect.height() / 40);
    QRectF room = rect.adjusted(margin, margin, -margin, -std::max(margin, clients));
    room.setHeight(std::max(room.height(), 1.0));

    const auto outside = static_cast<int>(std::ranges::count_if(
        view.servers, [&](const ServerView &server) { return !isMember(view, server); }));
    const UnitCircle circle(view.servers.size() - static_cast<std::size_t>(outside));
    const QPointF span = circle.high - circle.low;
    const auto perColumn = [&](qreal disc) {
        return std::max(1, qFloor((room.height() / disc - 2) / kNonMemberSpacing) + 1);
    };
    const auto besideWidth = [&](qreal disc) {
        const int columns = (outside + perColumn(disc) - 1) / perColumn(disc);
        return columns == 0 ? 0 : (columns * kNonMemberSpacing + 0.5) * disc;
    };
    const auto radiusFor = [&](qreal disc) {
        return std::min((room.width() - besideWidth(disc) - 2 * disc) / std::max(span.x(), 1e-6),
                        (room.height() - 2 * disc) / std::max(span.y(), 1e-6));
    };
    const std::size_t count = circle.places.size();
    // Large text needs large discs. But an audience has to see the messages move.
    const qreal leastRadius = circle.leastRadius(isEnlarged && !(isPresented && count <= 5));
    qreal disc = em * kLargestDisc;
    while (disc > 2 && radiusFor(disc) < leastRadius * disc)
        disc *= isPresented ? 0.998 : 0.98;
    setSizes(layout, disc, em);

    // Allow a larger circle for up to three members, since their links do not cross each other.
    const qreal spread = leastRadius * disc * (count <= 3 ? 1.8 : 1.4);
    const qreal radius = std::clamp(radiusFor(disc), 0.0, spread);
    const qreal link = radius * circle.neighbourDistance() - 2 * disc;
    layout.message.widest = std::min(link / kLinkLengthPerMessage, em * kWidestMessage);
    layout.namesEntries = count <= kMostMembersWithTokens && EntryTag::fitsOn(layout, link);
    const QPointF middle =
        room.center() + QPointF(besideWidth(disc) / 2, 0) - (circle.low + circle.high) / 2 * radius;
    std::size_t members = 0;
    int others = 0;
    for (const ServerView &server : view.servers) {
        ServerPlace &place = layout.servers.emplace_back();
        place.name = QString::fromStdString(server.name);
        place.isOutside = !isMember(view, server);
        if (place.isOutside) {
            const int column = others / perColumn(disc);
            const int row = others++ % perColumn(disc);
            place.centre =
                room.topLeft() + (QPointF(1, 1) + QPointF(column, row) * kNonMemberSpacing) * disc;
        } else {
            place.centre = middle + circle.places[members++] * radius;
        }
    }
    return layout;
}

} // namespace flotilla
