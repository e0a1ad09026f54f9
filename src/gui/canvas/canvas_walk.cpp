#include "gui/canvas/canvas_walk.h"

#include "gui/base/words.h"
#include "picture/stage/log_table.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace flotilla {

namespace {

/// What lies that way: within some 70 degrees to either side.
constexpr qreal kLeastAhead = 0.35;

/// Where a walk stands: of a message or link, its sender.
std::optional<NodeId> standsAt(const ClusterView &view, const Hit &what)
{
    if (const auto *id = std::get_if<NodeId>(&what))
        return *id;
    if (const auto *link = std::get_if<LinkHit>(&what))
        return link->from;
    if (const auto *message = std::get_if<MessageHit>(&what)) {
        if (const MessageView *flight = view.message(message->id))
            return flight->message->from;
    }
    return std::nullopt;
}

auto arrivalOf(const MessageView &message)
{
    return std::tuple(!message.arrives, message.arrives.value_or(message.sent), message.id);
}

QPointF directionOf(int key)
{
    switch (key) {
    case Qt::Key_Left:
        return {-1, 0};
    case Qt::Key_Right:
        return {1, 0};
    case Qt::Key_Up:
        return {0, -1};
    default:
        return {0, 1};
    }
}

} // namespace

Hit nextEndpoint(const ClusterView &view, const Hit &from, bool forward)
{
    const std::vector<NodeId> all = namesNow(view).all();
    if (all.empty())
        return {};
    if (std::holds_alternative<EntryHit>(from))
        return forward ? Hit() : Hit(all.back());
    const auto at = standsAt(view, from);
    if (!at)
        return forward ? Hit(all.front()) : Hit();
    const auto place = std::find(all.begin(), all.end(), *at);
    if (place == all.end() || (!forward && place == all.begin()))
        return {};
    if (forward && place + 1 == all.end())
        return EntryHit{all.front(), {}};
    return *(forward ? place + 1 : place - 1);
}

Hit entryThatWay(const ClusterView &view, EntryHit from, int key)
{
    constexpr std::int64_t kPage = 10;
    const auto rows = static_cast<std::int64_t>(view.servers.size());
    const QPointF way = key == Qt::Key_PageUp     ? QPointF(-kPage, 0)
                        : key == Qt::Key_PageDown ? QPointF(kPage, 0)
                                                  : directionOf(key);
    const std::int64_t row = std::clamp<std::int64_t>(
        (from.server.isServer() ? from.server.value : rows) + qRound(way.y()), 0, rows);
    const NodeId server = row < rows ? Names::serverId(static_cast<std::size_t>(row)) : NodeId{};
    const std::int64_t last = lastIndexOfRow(view, server).value;
    // From a row's label, the left key leads to the end of its log.
    const std::int64_t at = from.index == Index{} && way.x() < 0
                                ? last
                                : std::int64_t{from.index.value} + qRound(way.x());
    return EntryHit{server, Index{static_cast<std::uint32_t>(std::clamp<std::int64_t>(at, 0, last))}};
}

Hit endpointThatWay(const ClusterLayout &layout, const ClusterView &view, const Hit &from, int key)
{
    const auto at = standsAt(view, from);
    if (!at || !layout.has(*at))
        return nextEndpoint(view, {}, true);
    const QPointF start = figureOf(layout, view, view.now, from).center();
    const QPointF way = directionOf(key);
    Hit best;
    qreal least = 0;
    for (const NodeId id : namesNow(view).all()) {
        if (!layout.has(id) || from == Hit(id))
            continue;
        const QPointF step = layout.centreOf(id) - start;
        const qreal ahead = QPointF::dotProduct(step, way);
        const qreal far = std::hypot(step.x(), step.y());
        if (ahead < far * kLeastAhead)
            continue;
        const qreal cost = far * 2 - ahead;
        if (best == Hit() || cost < least) {
            best = id;
            least = cost;
        }
    }
    return best;
}

Hit nextMessage(const ClusterView &view, const Hit &from, bool forward)
{
    const auto *hit = std::get_if<MessageHit>(&from);
    const MessageView *start = hit ? view.message(hit->id) : nullptr;
    const MessageView *best = nullptr;
    for (const MessageView &message : view.inFlight) {
        if (start
            && (forward ? arrivalOf(message) <= arrivalOf(*start)
                        : arrivalOf(message) >= arrivalOf(*start)))
            continue;
        if (!best
            || (forward ? arrivalOf(message) < arrivalOf(*best)
                        : arrivalOf(message) > arrivalOf(*best)))
            best = &message;
    }
    return best ? Hit(MessageHit{best->id}) : Hit();
}

Hit nextLink(const ClusterLayout &layout, const ClusterView &view, const Hit &from, bool forward)
{
    const auto at = standsAt(view, from);
    if (!at || !at->isServer() || !layout.has(*at))
        return {};
    std::vector<std::pair<qreal, NodeId>> others; // by their angle, clockwise from the top
    for (const ServerView &server : view.servers) {
        if (server.id == *at || !layout.has(server.id))
            continue;
        const QPointF step = layout.centreOf(server.id) - layout.centreOf(*at);
        const qreal angle = std::atan2(step.x(), -step.y());
        others.emplace_back(angle < 0 ? angle + 2 * M_PI : angle, server.id);
    }
    if (others.empty())
        return {};
    std::sort(others.begin(), others.end());
    const auto *link = std::get_if<LinkHit>(&from);
    const auto count = others.size();
    std::size_t place = forward ? 0 : count - 1;
    for (std::size_t i = 0; link && i < count; ++i) {
        if (others[i].second == link->to)
            place = (i + (forward ? 1 : count - 1)) % count;
    }
    return LinkHit{*at, others[place].second};
}

Hit otherWay(const Hit &link)
{
    const auto *hit = std::get_if<LinkHit>(&link);
    return hit ? Hit(LinkHit{hit->to, hit->from}) : Hit();
}

} // namespace flotilla
