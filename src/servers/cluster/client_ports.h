#pragma once

#include <utility>

#include "core/result.h"
#include "servers/link/listener.h"
#include "sim/engine.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <array>
#include <memory>
#include <optional>
#include <string>

namespace flotilla {

/// Accepts connections from external clients. Each server has one port on this machine, and a
/// client must authenticate with the run's key.
///
/// Each external client is represented by a client in the run (X1, X2, ...). Its requests are
/// injected as actions, so that the recorded run can be replayed without the external program.
/// Replies to the client in the run are forwarded to the program. README.md describes the sessions
/// of external clients.
class ClientPorts final : public QObject, public TraceSink {
    Q_OBJECT
public:
    explicit ClientPorts(RunKey key);
    /// One for each server, in a row from the first; 0: wherever there is room.
    [[nodiscard]] static Result<std::unique_ptr<ClientPorts>> open(quint16 first, const Names &names,
                                                                   const RunKey &key);

    [[nodiscard]] quint16 portOf(NodeId server) const
    {
        return static_cast<quint16>(m_first + server.value);
    }
    /// Puts what has been asked since the last time into the run; between two rounds of the engine. Opens
    /// the ports of new servers.
    void handOver(Engine &engine);
    /// Another branch is lived from now on, in which the clients have sent more or less.
    void follow(const Engine &branch);
    /// Shuts all doors, until something is handed over again.
    void close();
    /// Asks the clients not to give up, if hardly any virtual time has passed since the last call. Called every
    /// few seconds.
    void tellOfPause();

    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &names) override;

Q_SIGNALS:
    /// Somebody who is no client has knocked at a server's port; at most one a second for each.
    void strangerMet(flotilla::NodeId server, const QString &why);
    /// A server can't take clients; in words for the user.
    void failed(const QString &why);

private:
    struct Request {
        NodeId server;
        CommandPtr command;
    };
    /// What one program outside has here.
    struct Place {
        std::optional<QDeadlineTimer> promised; ///< it has been told, and has not come in yet
        std::uint32_t session = 0;              ///< random; 0 while the place was never taken
        std::size_t knownServers = 0;           ///< how many the program was told of
        std::array<PeerLink *, kMaxServers> links{};
        std::optional<Request> asked; ///< until it is handed over
        NodeId client;                ///< who stands for it in the run; none yet
        std::uint64_t before = 0;     ///< commands that this client had sent before
        std::uint64_t open = 0;       ///< its command that has no answer; 0: there is none
        Instant retryAt;              ///< when a client within the run would send it again
        NodeId server;                ///< that it has asked last
        QDeadlineTimer explained;     ///< from then on, it is told why its open command waits
        bool knowsOfNoMajority = false;
    };

    [[nodiscard]] Result<Done> listen(NodeId server);
    void shut(NodeId server);
    [[nodiscard]] Result<Hello> admit(const Hello &hello, NodeId server);
    [[nodiscard]] std::optional<NodeId> freePlace() const;
    void welcome(PeerLink *link);
    void tellServers(NodeId who, std::uint64_t op);
    void takeFrame(PeerLink *link, const Frame &frame);
    void carryOut(NodeId who, const Request &request, Engine &engine);
    [[nodiscard]] Result<NodeId> clientFor(NodeId who, const Request &request, Engine &engine);
    void answer(NodeId who, NodeId server, ClientReply reply);
    void tellOfMajority(NodeId who, const Engine &engine);
    void measurePace();
    void postponeRetry(const Place &place) const;
    [[nodiscard]] Place &placeOf(NodeId who) { return m_places[who.clientPlace()]; }

    RunKey m_key;
    quint16 m_first = 0;
    Names m_names;
    std::array<Listener *, kMaxServers> m_listeners{}; ///< children; null: there is none
    /// Of servers whose port can't be had, which has been told.
    std::array<std::optional<QDeadlineTimer>, kMaxServers> m_triesAgain;
    std::array<Place, kMaxClients> m_places; ///< by the number of the program's end
    QTimer m_beat;
    QTimer m_paceTimer;
    Instant m_now; ///< of the last handOver()
    NodeSet m_running; ///< at that time
    Instant m_nowAtBeat;
    Instant m_nowAtPace;
    bool m_wasSlow = false; ///< at the last measurePace()
    bool m_isSlow = false;  ///< twice in a row, so it is no single stall of this thread
};

} // namespace flotilla
