#include "picture/stage/stage_changes.h"

#include "explain/comparisons.h"
#include "picture/stage/stage_parts.h"

#include <algorithm>

namespace flotilla {

namespace {

/// More boxes than this are replaced by their bounding box, because a complex QRegion is slow.
constexpr std::size_t kMostMovedBoxes = 48;

/// True if two views of a server are equal apart from their timers. A save in progress counts as a
/// difference, because it is animated both in the circle and in the logs.
bool differsOnlyInTimers(const ServerView &one, ServerView other)
{
    other.timer = one.timer;
    other.lease = one.lease;
    return one == other && !(one.disk && one.disk->save);
}

bool haveSameHistory(const ViewHistory &one, const ViewHistory &other)
{
    return one.committed == other.committed && one.firstVoters == other.firstVoters
           && one.ledger.exists() == other.ledger.exists()
           && one.ledger.lastIndex() == other.ledger.lastIndex() && one.answers == other.answers
           && one.queues == other.queues;
}

/// True if Raft is comparing the same log entries in both views, for a log repair or a vote. The
/// log table may draw frames around those entries, and they depend on the messages in flight.
bool haveSameComparedEntries(const ClusterView &one, const ClusterView &other)
{
    const auto probesAlike = [&](const ServerView &server) {
        return !server.leads() || logProbesOf(one, server) == logProbesOf(other, server);
    };
    return std::ranges::all_of(one.servers, probesAlike)
           && entriesDecidingVotes(one) == entriesDecidingVotes(other);
}

/// Adds the boxes of the visible messages to `boxes`. Returns rectangles that describe the stacks
/// of waiting messages. If they differ between two views, the labels around the stacks may have
/// moved too.
std::vector<QRectF> addMessageBoxes(std::vector<QRectF> &boxes, const ClusterView &view,
                                    const ClusterLayout &layout)
{
    std::vector<QRectF> stacks;
    for (const MessagePlace &place : placeMessages(layout, view, view.now)) {
        if (place.isBuried)
            continue;
        const QRectF box = inkedBoxOf(layout, place);
        if (place.waits) {
            const TurnedBox &figure = place.figure;
            stacks.insert(stacks.end(), {QRectF(figure.centre, QSizeF(figure.along, figure.across)),
                                         place.count});
        }
        const Message &message = *view.inFlight[place.index].message;
        const bool hidesPorts = message.from.isClient() || message.to.isClient();
        const qreal port = hidesPorts ? std::max(10.0, layout.readingSize) : 0;
        boxes.push_back(box.adjusted(-8 * port, -1.5 * port, 8 * port, 1.5 * port));
    }
    return stacks;
}

} // namespace

std::optional<std::vector<QRectF>> movedBetween(const ClusterView &before, const ClusterView &after,
                                                const ClusterLayout &layout, const Theme &theme)
{
    if (before.members != after.members || before.voters != after.voters
        || before.clients != after.clients || before.links != after.links
        || !std::ranges::equal(before.servers, after.servers, differsOnlyInTimers)
        || !haveSameHistory(before.history, after.history)
        || !haveSameComparedEntries(before, after))
        return std::nullopt;
    std::vector<QRectF> boxes;
    if (addMessageBoxes(boxes, before, layout) != addMessageBoxes(boxes, after, layout))
        return std::nullopt;
    for (const ServerView &server : after.servers)
        if (layout.has(server.id))
            boxes.push_back(changedPartOfTimerRing(layout, theme, server.id, before, after));
    for (const ClientView &client : after.clients)
        if (client.status.open && layout.has(client.id)) // The card may show a countdown.
            boxes.push_back(layout.clients[client.id.clientPlace()].box);
    std::erase_if(boxes, [](const QRectF &box) { return box.isNull(); });
    if (boxes.size() <= kMostMovedBoxes)
        return boxes;
    QRectF all;
    for (const QRectF &box : boxes)
        all |= box;
    return std::vector{all};
}

} // namespace flotilla
