#pragma once

#include <utility>

#include "etcd/parcel.h"
#include "trace/event.h"
#include "trace/link_table.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <cstdint>
#include <functional>
#include <map>
#include <random>

namespace flotilla {

/// Decides when each message between members is passed on: at once, after a delay, or when it is released.
class Traffic : public QObject {
    Q_OBJECT

public:
    struct Waiting {
        NodeId from;
        NodeId to;
        Parcel parcel;
        std::int64_t dueNanos = 0; ///< by m_clock; kHeld: when it is released
    };
    static constexpr std::int64_t kHeld = std::numeric_limits<std::int64_t>::max();

    struct Listener {
        std::function<void(std::uint32_t id)> passed;
        std::function<void(std::uint32_t id, DropReason)> dropped;
    };

    explicit Traffic(Listener listener);

    /// A message has come. id: higher than those before.
    void take(std::uint32_t id, NodeId from, NodeId to, Parcel parcel);

    /// Cuts, delays and loses. With setManual(true), all messages from now on are held.
    [[nodiscard]] LinkTable &links() { return m_links; }
    [[nodiscard]] const LinkTable &links() const { return m_links; }
    /// To be called after a change of links(): messages of links that were cut are dropped.
    void applyLinks();
    /// Messages of one link, or of all from one member, are held from now on.
    void hold(NodeId from, NodeId to, bool held);

    /// Returns what is neither passed on nor dropped, by id.
    [[nodiscard]] const std::map<std::uint32_t, Waiting> &waiting() const { return m_waiting; }
    void release(std::uint32_t id);
    void drop(std::uint32_t id, DropReason reason);
    void delay(std::uint32_t id, Duration by);
    /// Sends on all that is held; what comes later is delayed as its link says.
    void releaseAll();
    /// Lets go of all messages without a word.
    void forget();

private:
    void passDue();
    void schedule();
    [[nodiscard]] std::int64_t delayOf(const LinkTraits &traits);

    Listener m_listener;
    LinkTable m_links;
    std::map<std::uint32_t, Waiting> m_waiting;
    std::map<std::pair<NodeId, NodeId>, std::int64_t>
        m_last; ///< due time of each link's last message
    std::map<std::pair<NodeId, NodeId>, bool> m_held;
    QElapsedTimer m_clock;
    QTimer m_timer;
    std::mt19937_64 m_random{std::random_device{}()};
};

} // namespace flotilla
