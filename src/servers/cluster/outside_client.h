#pragma once

#include <utility>

#include "core/client.h"
#include "model/names.h"
#include "servers/link/awake_timeout.h"
#include "servers/link/peer_link.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <array>
#include <optional>
#include <string>

namespace flotilla {

/// A client that is a program of its own: the same as those of a run (core/client.h), by this
/// machine's clock, at the client ports of a cluster that another program runs.
class OutsideClient final : public QObject {
    Q_OBJECT
public:
    /// port: that of any server.
    OutsideClient(quint16 port, RunKey key, QObject *parent = nullptr);

    /// Sends a command; only once it has joined, and the command before it has been answered.
    void submit(const std::string &text);
    [[nodiscard]] const ClientStatus &status() const { return m_client->status(); }
    [[nodiscard]] const std::string &nameOf(NodeId server) const { return m_names.of(server); }
    /// True if that is the last thing that the cluster has said about the open command.
    [[nodiscard]] bool lacksMajority() const { return m_lacksMajority; }

Q_SIGNALS:
    /// Emitted when a session begins, also in place of one that the cluster has ended.
    void joined();
    /// The outcome is Unknown for a write that may have arrived before its session ended.
    void answered(const flotilla::NoteReturned &answer);
    /// Emitted when the port of every server has refused a connection. It keeps trying for so long.
    void clusterLost(int seconds);
    /// Emitted when the open command waits, because no majority of the servers is up and connected.
    void majorityLost();
    /// It can't go on; in words for the user.
    void failed(const QString &why);
    /// Emitted instead of joined() if the cluster has no room for another client.
    void refused(const QString &why);
    /// Emitted if authentication fails because the cluster's key differs from this client's key.
    /// The client cannot continue.
    void keyRefused();

private:
    PeerLink *dial(const Hello &hello, quint16 port);
    void takeBreak(NodeId server, const QString &why);
    void take(PeerLink *link, const MessagePtr &message);
    void dropLinks();
    void askForSession();
    void join(PeerLink *link, const ClientReply &welcome);
    void learnServers(const std::string &names);
    void endSession();
    void step(ClientInput input);
    void send(const MessagePtr &message);
    [[nodiscard]] Instant now() const { return {m_clock.nsecsElapsed() / 1000}; }

    quint16 m_givenPort;
    RunKey m_key;
    quint16 m_firstPort = 0;              ///< of the first server
    std::uint32_t m_session = 0;          ///< 0 while it has none
    std::optional<std::string> m_waiting; ///< the command that waits for a new session
    int m_copies = 0;                     ///< of the open command, that may have arrived
    NodeSet m_refusing;                   ///< servers whose ports have, since the last message
    bool m_lacksMajority = false;
    NodeId m_self;
    Names m_names;
    std::optional<Client> m_client;                ///< of the latest session
    std::array<PeerLink *, kMaxServers> m_links{}; ///< children; null: there is none
    QElapsedTimer m_clock;
    QTimer m_timer;             ///< the client's next step
    QDeadlineTimer m_postponed; ///< the cluster has asked for no further try until then
    AwakeTimeout m_silence;     ///< of the whole cluster, while something is asked of it
};

} // namespace flotilla
