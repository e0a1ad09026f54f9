#pragma once

#include <utility>

#include "core/result.h"
#include "servers/link/peer_link.h"

#include <QAbstractSocket>
#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <chrono>
#include <vector>

class QTcpServer;

namespace flotilla {

/// Most connections at one door whose other end has not proved yet that it belongs there.
/// A low limit of open files lowers this number.
inline constexpr std::size_t kMaxStrangers = 64;
/// How long they have for it, and how long even where others wait for their place.
inline constexpr std::chrono::seconds kStrangerPatience{2};
inline constexpr std::chrono::milliseconds kStrangerGrace{100};

/// A door: takes connections from this machine, and lets in who belongs there.
///
/// Strangers cost little and hold nobody up: they are closed at the first wrong byte, or when their
/// time is over, or, the oldest first, when others wait for their place. Whoever belongs here needs far
/// less than the time that everybody has.
class Listener : public QObject {
    Q_OBJECT
public:
    /// The links that come in get the same parent.
    Listener(Handshake::Admit admit, Guard guard, QObject *parent);
    ~Listener() override;

    /// Opens a port of the loopback address, and says which; 0: a free one.
    [[nodiscard]] Result<quint16> listen(quint16 port = 0);
    /// Takes no more connections; links that came in stay.
    void close();

Q_SIGNALS:
    /// Somebody who belongs here; the link is established.
    void accepted(flotilla::PeerLink *link);
    /// Of those who don't, at most one a second is told.
    void strangerClosed(const QString &why);
    /// A connection could not be taken, and from now on none is: whoever dials waits in vain.
    void failed(const QString &cause);

private:
    void takeConnections();
    void takeError(QAbstractSocket::SocketError error);
    void letIn(PeerLink *link);
    void forget(PeerLink *link);
    /// Makes room; false: all have come just now.
    bool turnAwayOne();
    void tellStranger(const QString &why);

    QTcpServer *m_server; ///< a child
    Handshake::Admit m_admit;
    Guard m_guard;
    struct Stranger {
        PeerLink *link; ///< a child
        std::chrono::steady_clock::time_point arrival;
    };
    std::vector<Stranger> m_strangers; ///< the oldest first
    QTimer m_crowd;                    ///< runs while others wait outside
    QElapsedTimer m_sinceTold;         ///< invalid: none was told yet
};

} // namespace flotilla
