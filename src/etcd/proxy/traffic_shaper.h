#pragma once

#include <utility>

#include "etcd/member_clock.h"
#include "etcd/proxy/intercepted_message.h"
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

/// Decides when each message between members is forwarded: at once, after a delay, or when it is
/// released. Drops the messages on cut links, and a random share of those on lossy links.
class TrafficShaper : public QObject {
    Q_OBJECT

public:
    struct QueuedMessage {
        NodeId from;
        NodeId to;
        InterceptedMessage intercepted;
        Instant due; ///< When to forward the message; Instant::never() while it is held.
    };
    using Link = std::pair<NodeId, NodeId>; ///< The sender and the receiver.

    struct Listener {
        std::function<void(std::uint32_t id)> forwarded;
        std::function<void(std::uint32_t id, DropReason)> dropped;
    };

    TrafficShaper(const MemberClock &clock, Listener listener, std::uint64_t seed);

    /// Forwards, queues or drops a new message, according to the settings of its link. `id` should
    /// be higher than the earlier ids, because due messages are forwarded in the order of their
    /// ids.
    void enqueue(std::uint32_t id, NodeId from, NodeId to, InterceptedMessage intercepted);

    /// Returns the link settings: cuts, delays and loss rates. After setManual(true), new messages
    /// are held unless they are dropped.
    [[nodiscard]] LinkTable &links() { return m_links; }
    [[nodiscard]] const LinkTable &links() const { return m_links; }
    /// Drops the queued messages whose links are cut. Call this after a change to links().
    void dropOnCutLinks();
    /// Holds the queued and future messages of `link`, or releases them if `held` is false.
    void hold(Link link, bool held);
    [[nodiscard]] const std::set<Link> &heldLinks() const { return m_heldLinks; }
    /// Sets the timer for the next due message, or stops the timer if the clock is stopped. Call
    /// this when the clock's speed has changed. release() and releaseAll() work even while the
    /// clock is stopped.
    void updateTimer();

    /// Returns the messages that are neither forwarded nor dropped yet, by id.
    [[nodiscard]] const std::map<std::uint32_t, QueuedMessage> &queued() const { return m_queued; }
    void hold(std::uint32_t id);
    void release(std::uint32_t id);
    void drop(std::uint32_t id, DropReason reason);
    void delay(std::uint32_t id, Duration by);
    /// Forwards all held messages. Later messages are still treated according to their link's
    /// settings.
    void releaseAll();
    /// Forgets all queued messages and held links, without notifying the senders or the listener.
    void clear();

private:
    void forwardDueMessages();
    [[nodiscard]] Duration randomDelay(const LinkTraits &traits);

    const MemberClock &m_clock;
    Listener m_listener;
    LinkTable m_links;
    std::map<std::uint32_t, QueuedMessage> m_queued;
    std::map<Link, Instant> m_lastDueByLink; ///< The latest due time that enqueue() set, per link.
    std::set<Link> m_heldLinks;
    QTimer m_timer;
    std::mt19937_64 m_random;
};

} // namespace flotilla
