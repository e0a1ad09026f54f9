#pragma once

#include <utility>

#include "etcd/intercepted_message.h"
#include "etcd/member_clock.h"
#include "model/event.h"
#include "model/link_table.h"

#include <QObject>
#include <QTimer>

#include <cstdint>
#include <functional>
#include <map>
#include <random>
#include <set>

namespace flotilla {

/// Decides when each message between members is passed on: at once, after a delay, or when it is released.
class TrafficShaper : public QObject {
    Q_OBJECT

public:
    struct QueuedMessage {
        NodeId from;
        NodeId to;
        InterceptedMessage intercepted;
        Instant due; ///< never: it is held
    };
    using Link = std::pair<NodeId, NodeId>; ///< from, to

    struct Listener {
        std::function<void(std::uint32_t id)> forwarded;
        std::function<void(std::uint32_t id, DropReason)> dropped;
    };

    TrafficShaper(const MemberClock &clock, Listener listener, std::uint64_t seed);

    /// A message has come. id: higher than those before.
    void enqueue(std::uint32_t id, NodeId from, NodeId to, InterceptedMessage intercepted);

    /// Cuts, delays and loses. With setManual(true), all messages from now on are held.
    [[nodiscard]] LinkTable &links() { return m_links; }
    [[nodiscard]] const LinkTable &links() const { return m_links; }
    /// To be called after a change of links(): messages of links that were cut are dropped.
    void dropOnCutLinks();
    /// Holds the messages of a link from now on, or releases them.
    void hold(Link link, bool held);
    [[nodiscard]] const std::set<Link> &heldLinks() const { return m_heldLinks; }
    /// To be called when the clock has changed its speed. While it is stopped, only release() passes messages on.
    void updateTimer();

    /// Returns what is neither passed on nor dropped, by id.
    [[nodiscard]] const std::map<std::uint32_t, QueuedMessage> &queued() const { return m_queued; }
    void hold(std::uint32_t id);
    void release(std::uint32_t id);
    void drop(std::uint32_t id, DropReason reason);
    void delay(std::uint32_t id, Duration by);
    /// Sends on all that is held; what comes later is delayed as its link says.
    void releaseAll();
    /// Lets go of all messages without a word.
    void clear();

private:
    void forwardDueMessages();
    [[nodiscard]] Duration randomDelay(const LinkTraits &traits);

    const MemberClock &m_clock;
    Listener m_listener;
    LinkTable m_links;
    std::map<std::uint32_t, QueuedMessage> m_queued;
    std::map<Link, Instant> m_lastDueByLink; ///< due time of each link's last message
    std::set<Link> m_heldLinks;
    QTimer m_timer;
    std::mt19937_64 m_random;
};

} // namespace flotilla
