#pragma once

#include <utility>

#include "model/names.h"
#include "servers/link/listener.h"
#include "servers/link/peer_link.h"
#include "servers/node/inbox.h"
#include "servers/node/report.h"
#include "servers/sqlite/node_store.h"
#include "sim/endpoint.h"

#include <QObject>
#include <QString>

#include <array>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// What a node is made with, once for all its lives.
struct NodeOptions {
    NodeId id;
    QString name;
    std::uint64_t seed = 1;
    std::uint32_t epoch = 1;
    /// Where it keeps what it saves; "": nowhere (clients, and runs without stores).
    QString storeFile;
    Durability durability = Durability::Full;
    /// Off only in the test that shows what would happen without: any message that has come is
    /// taken for the one that the grant names.
    bool waitsForBytes = true;
    /// All endpoints of a run have the same; who has another one talks to none of them.
    Guard guard{RunKey::make()};
    QString cluster = {}; ///< whose the file is
    NodeSet firstVoters = {}; ///< as the run began
    bool outlivesFile = false; ///< an order takes effect even if it cannot be saved
    bool observes = false;     ///< fills in report::Turns::observed
};

/// Where a server listens.
struct Door {
    NodeId server;
    quint16 port = 0;
};

/// One endpoint alive on its thread: a server or a client with its sockets and its store.
///
/// It acts when it is told to: an order names what it has to handle, and it does so when it has the
/// order and the bytes. The conductor calls its functions queued; it answers by reported().
class Node : public QObject {
    Q_OBJECT
public:
    explicit Node(NodeOptions options, QObject *parent = nullptr);
    ~Node() override;

    /// Reads the disk, and listens (a server).
    void bringUp(const EndpointStart &start, const Names &names);
    /// The same as it once stood, in the middle of a run, without a file.
    void bringBack(Endpoint endpoint, const Names &names);
    /// Sets the names of all endpoints, after one was added.
    void setNames(const Names &names) { m_names = names; }
    /// Connects to a server that listens.
    void dial(const Door &door);
    /// Sends what it had sent before it was brought back, and what is still under way.
    void sendAgain(const std::vector<Frame> &frames);
    /// links: the virtual network, for the arrival that a frame's header tells.
    void takeOrder(Order order, std::shared_ptr<const LinkTable> links);
    /// Answers by Holds when every message of a peer up to a number has come.
    void confirm(NodeId from, std::uint32_t sequence);
    /// Forgets all that is not on its disk, closes store and sockets.
    void crash();

    // node_file.cpp. Each of these answers by report::FileAnswer.

    /// While it is down: makes its file hold this state, with this damage. The caller deletes a wiped one.
    void replaceFile(const PersistentState &state, const FileDamage &damage, const Names &names);
    /// Saves to this file from now on, after replacing its content in place.
    void useFile(const QString &file, const QString &cluster, const PersistentState &state,
                 const FileDamage &damage, const Names &names);
    /// Saves nothing from now on.
    void closeFile();
    /// Finds out whether its file still has this state. If not, it cannot save until useFile().
    void checkFile(const PersistentState &saved);

Q_SIGNALS:
    void reported(const flotilla::ReportPtr &report);

private:
    struct Peer {
        PeerLink *link = nullptr;
        std::uint32_t awaited = 0; ///< to be confirmed
        bool used = false;         ///< to be flushed after the order at hand
    };

    void comeUp(Endpoint endpoint, const PersistentState *disk, bool first, const Names &names);
    Result<PersistentState> openStore(const PersistentState &disk, bool first, const Names &names,
                                      FileUse use = FileUse::Write);
    Result<Done> writeFile(const PersistentState &state, const FileDamage &damage,
                           const Names &names, FileUse use);
    void adopt(PeerLink *link);
    void join(PeerLink *link);
    void takeFrame(const Frame &frame);
    void tellHeld(NodeId from);
    /// Carries the order at hand out if all its bytes are there.
    void tryOrder();
    [[nodiscard]] bool hasBytesFor(const Order &order) const;
    void resolve(Order &order);
    void resolve(FrameOrder &frame);
    Result<Done> save(const Turns &turns);
    [[nodiscard]] std::vector<Observation> observe(const Turns &turns, bool isSaved);
    void sendAll(const Turns &turns);
    void flushAll();
    void closeAll();
    template <typename What>
    void tell(What what)
    {
        Q_EMIT reported(std::make_shared<Report>(Report{m_options.id, std::move(what)}));
    }

    NodeOptions m_options;
    Names m_names;
    std::optional<Endpoint> m_endpoint; ///< none: it is down
    std::optional<Order> m_order;
    std::shared_ptr<const LinkTable> m_links;
    Inbox m_inbox;
    std::array<Peer, kEndpoints> m_peers;
    Listener *m_listener = nullptr; ///< a child
    std::unique_ptr<NodeStore> m_store;
    FileChange m_fileChange = FileChange::None; ///< why m_store was closed
    std::pair<Term, std::optional<NodeId>> m_savedVote; ///< as of the last observation
    std::vector<FrameArrival> m_arrivals;               ///< of the current order's frames
    bool m_goingDown = false;
    /// Its last save failed. It may have reached the disk all the same, and has not happened.
    bool m_mayHoldMore = false;
};

} // namespace flotilla
