#pragma once

#include <utility>

#include "etcd/member_clock.h"
#include "etcd/parcel.h"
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
class Traffic : public QObject {
    Q_OBJECT

public:
    struct Waiting {
        NodeId from;
        NodeId to;
        Parcel parcel;
        Instant due; ///< never: it is held
    };
    using Link = std::pair<NodeId, NodeId>; ///< from, to

    struct Listener {
        std::function<void(std::uint32_t id)> passed;
        std::function<void(std::uint32_t id, DropReason)> dropped;
    };

    Traffic(const MemberClock &clock, Listener listener, std::uint64_t seed);

    /// A message has come. id: higher than those before.
    void take(std::uint32_t id, NodeId from, NodeId to, Parcel parcel);

    /// Cuts, delays and loses. With setManual(true), all messages from now on are held.
    [[nodiscard]] LinkTable &links() { return m_links; }
    [[nodiscard]] const LinkTable &links() const { return m_links; }
    /// To be called after a change of links(): messages of links that were cut are dropped.
    void applyLinks();
    /// Holds the messages of a link from now on, or releases them.
    void hold(Link link, bool held);
    [[nodiscard]] const std::set<Link> &heldLinks() const { return m_held; }
    /// To be called when the clock has changed its speed. While it is stopped, only release() passes messages on.
    void schedule();

    /// Returns what is neither passed on nor dropped, by id.
    [[nodiscard]] const std::map<std::uint32_t, Waiting> &waiting() const { return m_waiting; }
    void hold(std::uint32_t id);
    void release(std::uint32_t id);
    void drop(std::uint32_t id, DropReason reason);
    void delay(std::uint32_t id, Duration by);
    /// Sends on all that is held; what comes later is delayed as its link says.
    void releaseAll();
    /// Lets go of all messages without a word.
    void forget();

private:
    void passDue();
    [[nodiscard]] Duration delayOf(const LinkTraits &traits);

    const MemberClock &m_clock;
    Listener m_listener;
    LinkTable m_links;
    std::map<std::uint32_t, Waiting> m_waiting;
    std::map<Link, Instant> m_last; ///< due time of each link's last message
    std::set<Link> m_held;
    QTimer m_timer;
    std::mt19937_64 m_random;
};

} // namespace flotilla
