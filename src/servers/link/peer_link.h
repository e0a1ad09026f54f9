#pragma once

#include <utility>

#include "servers/link/frame.h"
#include "servers/link/frame_stream.h"
#include "servers/link/handshake.h"

#include <QObject>
#include <QString>

#include <optional>

class QTcpSocket;

namespace flotilla {

/// Most bytes that may wait for one peer to read them; with more the link breaks.
inline constexpr qint64 kMaxQueuedBytes = 64 * 1024 * 1024;
inline constexpr qint64 kPressureStep = kMaxQueuedBytes / 4; ///< each is told
/// Most bytes that are taken in of somebody who has not proved yet that he belongs here.
inline constexpr qint64 kMaxUnprovedBytes = 4 * 1024;

/// One TCP connection between two endpoints, from the handshake to the end.
///
/// Lives in its endpoint's thread. Signals never come from inside a call: closed() and broken() are
/// queued, and an accepted link reads its first bytes only when control is back in the event loop.
/// Who hears of a frame may close the link and call deleteLater(), but not delete it on the spot.
class PeerLink : public QObject {
    Q_OBJECT
public:
    /// Connects to a port of this machine; frames may be sent at once, and leave when both ends have
    /// proved that they belong together.
    [[nodiscard]] static PeerLink *dial(quint16 port, const Hello &mine, const Guard &guard,
                                        QObject *parent);
    /// The accepting side; it learns by the handshake who is there.
    PeerLink(QTcpSocket *accepted, Handshake::Admit admit, const Guard &guard, QObject *parent);
    ~PeerLink() override;

    /// The frame goes out with the next flush(), after all that were sent before it.
    void send(const Frame &frame);
    /// Hands all that waits to the kernel: once a peer a grant.
    void flush();
    /// Sends what waits, then ends the connection; what still comes in is read and forgotten.
    /// closed() follows.
    void closeGracefully();
    /// Takes in what has arrived, for an owner whose event loop has not run for a while. Unlike all other
    /// calls, it emits frameArrived(). Returns false if the connection is over.
    [[nodiscard]] bool catchUp();
    /// Ends the link at once: whoever breaks the rules, or does not read, is not waited for. broken()
    /// and closed() follow.
    void breakOff(const QString &why);

    /// This end, and the other one; of whoever was not named only when it is established.
    [[nodiscard]] NodeId self() const { return m_self; }
    [[nodiscard]] NodeId peer() const { return m_peer; }
    /// Returns the epoch that the dialler named or was given; 0 until the link is established.
    [[nodiscard]] std::uint32_t epoch() const { return m_epoch; }
    /// Both ends have proved that they belong together.
    [[nodiscard]] bool isEstablished() const { return m_established; }
    /// The other end has at least named the run, which strangers can't.
    [[nodiscard]] bool isPromising() const { return m_established || m_handshake->isMet(); }
    /// True if the handshake has failed because the other end has a different key.
    [[nodiscard]] bool hasMetOtherKey() const
    {
        return m_handshake && m_handshake->hasMetOtherKey();
    }

Q_SIGNALS:
    /// Each side tells it once, before its first frameArrived().
    void established(flotilla::PeerLink *link);
    /// In the order in which they were sent; connect it directly.
    void frameArrived(const flotilla::Frame &frame);
    /// The connection is over, whoever ended it; everything that came in before has been told. The
    /// last signal, once.
    void closed();
    /// So many steps of kPressureStep wait for the other end to read them; told as it changes.
    void pressed(int steps);
    /// No connection came about, or the other end does not keep to the rules, and closed() follows.
    void broken(const QString &why);

private:
    enum class Side { Dialler, Acceptor };

    PeerLink(QTcpSocket *socket, Side side, Handshake handshake, Checksums checksums,
             QObject *parent);
    void takeConnection();
    void takeDisconnection();
    void takeSocketError();
    void readAvailable();
    /// Gives back what stands behind the handshake.
    [[nodiscard]] QByteArrayView takeHandshake(QByteArrayView bytes);
    void sayHandshake();
    void establish();
    void takeFrame(Frame &frame);
    void tellPressure();
    void tellClosed();

    QTcpSocket *m_socket; ///< a child
    Side m_side;
    std::optional<Handshake> m_handshake; ///< until it is established
    NodeId m_self;
    NodeId m_peer;
    std::uint32_t m_epoch = 0;
    bool m_connected = false;
    bool m_established = false;
    bool m_deaf = false; ///< closing or broken: what comes in no longer counts
    bool m_over = false; ///< closed() is on its way
    FrameReader m_reader;
    FrameWriter m_writer;
    QByteArray m_pending;
    int m_pressure = 0; ///< as it was told last
};

} // namespace flotilla
