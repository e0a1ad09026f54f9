#include "servers/link/peer_link.h"

#include "servers/link/codec.h"

#include <QHostAddress>
#include <QNetworkProxy>
#include <QTcpSocket>

#include <array>

namespace flotilla {
namespace {

constexpr std::size_t kReadBytes = 16 * 1024;

QString number(NodeId id)
{
    return QString::number(id.value);
}

/// Returns the words for the endpoint that was dialled. A new external client dials a port without
/// knowing the server behind it.
QString dialledPeerWords(NodeId peer)
{
    return peer == NodeId{} ? QStringLiteral("the program at this port")
                            : QStringLiteral("endpoint ") + number(peer);
}

} // namespace

PeerLink *PeerLink::dial(quint16 port, const Hello &mine, const Guard &guard, QObject *parent)
{
    auto *socket = new QTcpSocket;
    auto *link =
        new PeerLink(socket, Side::Dialler, Handshake(guard.key, mine), guard.checksums, parent);
    link->m_self = mine.from;
    link->m_peer = mine.to;
    socket->setProxy(QNetworkProxy::NoProxy);
    socket->connectToHost(QHostAddress(QHostAddress::LocalHost), port);
    return link;
}

PeerLink::PeerLink(QTcpSocket *accepted, Handshake::Admit admit, const Guard &guard,
                   QObject *parent)
    : PeerLink(accepted, Side::Acceptor, Handshake(guard.key, std::move(admit)), guard.checksums,
               parent)
{
    takeConnection();
    // Bytes, or the end, can be there before readyRead was connected; nobody listens to us yet
    // either.
    QMetaObject::invokeMethod(this, &PeerLink::readAvailable, Qt::QueuedConnection);
    if (m_socket->state() != QAbstractSocket::ConnectedState)
        QMetaObject::invokeMethod(this, &PeerLink::takeDisconnection, Qt::QueuedConnection);
}

PeerLink::PeerLink(QTcpSocket *socket, Side side, Handshake handshake, Checksums checksums,
                   QObject *parent)
    : QObject(parent), m_socket(socket), m_side(side), m_handshake(std::move(handshake)),
      m_reader(checksums), m_writer(checksums)
{
    m_socket->setParent(this);
    m_socket->setReadBufferSize(kMaxUnprovedBytes);
    connect(m_socket, &QTcpSocket::connected, this, &PeerLink::takeConnection);
    connect(m_socket, &QTcpSocket::readyRead, this, &PeerLink::readAvailable);
    connect(m_socket, &QTcpSocket::disconnected, this, &PeerLink::takeDisconnection);
    connect(m_socket, &QTcpSocket::errorOccurred, this, &PeerLink::takeSocketError);
}

PeerLink::~PeerLink()
{
    m_socket->disconnect(this); // its end is no news any more
}

void PeerLink::takeConnection()
{
    m_connected = true;
    m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    sayHandshake();
}

void PeerLink::send(const Frame &frame)
{
    if (m_deaf)
        return;
    if (encodedBytes(frame) > kMaxFrameBytes) {
        breakOff(QStringLiteral("a %1 of %2 bytes is longer than %3; let fewer entries go in one "
                                "message (maxEntries)")
                     .arg(QLatin1StringView(typeName(*frame.message)))
                     .arg(encodedBytes(frame))
                     .arg(kMaxFrameBytes));
        return;
    }
    m_writer.put(frame, m_pending);
    if (m_pending.size() > kMaxQueuedBytes)
        flush();
}

void PeerLink::flush()
{
    if (m_pending.isEmpty())
        return;
    if (m_socket->bytesToWrite() + m_pending.size() > kMaxQueuedBytes) {
        breakOff(QStringLiteral("more than %1 bytes wait for endpoint %2, which does not read them")
                     .arg(kMaxQueuedBytes)
                     .arg(number(m_peer)));
        return;
    }
    if (m_connected && m_established) {
        m_socket->write(m_pending.constData(), m_pending.size());
        m_pending.resize(0); // keeps its room
        m_socket->flush();
    }
    tellPressure();
}

void PeerLink::tellPressure()
{
    const auto steps =
        static_cast<int>((m_socket->bytesToWrite() + m_pending.size()) / kPressureStep);
    if (std::exchange(m_pressure, steps) == steps)
        return;
    // While all goes well nobody has to be told of each write.
    connect(m_socket, &QTcpSocket::bytesWritten, this, &PeerLink::tellPressure,
            Qt::UniqueConnection);
    QMetaObject::invokeMethod(
        this, [this, steps] { Q_EMIT pressed(steps); }, Qt::QueuedConnection);
}

void PeerLink::closeGracefully()
{
    flush();
    m_deaf = true;
    m_socket->disconnectFromHost();
}

bool PeerLink::catchUp()
{
    while (m_connected && m_socket->waitForReadyRead(0)) {
    }
    return !m_deaf && !m_over;
}

void PeerLink::takeDisconnection()
{
    if (!m_connected)
        return;
    readAvailable();
    m_connected = false;
    // A dialler with a different key disconnects as soon as it receives this end's proof. So report
    // a disconnect at that stage as a failed authentication.
    if (!m_established && m_side == Side::Acceptor && m_handshake->isMet())
        breakOff(tr("it has not proved that it has the key"));
    else if (!m_established)
        breakOff(
            m_side == Side::Acceptor
                ? tr("it ended before it had authenticated")
                : QStringLiteral("%1 did not take the connection").arg(dialledPeerWords(m_peer)));
    m_deaf = true;
    tellClosed();
}

void PeerLink::takeSocketError()
{
    if (m_connected)
        return; // disconnected() follows
    const QString other = m_peer.isServer() ? QStringLiteral(" to endpoint ") + number(m_peer)
                                            : QString(); // whom a client has not met yet
    breakOff(QStringLiteral("no connection%1: %2").arg(other, m_socket->errorString()));
    tellClosed();
}

void PeerLink::tellClosed()
{
    if (std::exchange(m_over, true))
        return;
    QMetaObject::invokeMethod(this, &PeerLink::closed, Qt::QueuedConnection);
}

void PeerLink::readAvailable()
{
    std::array<char, kReadBytes> bytes;
    while (m_socket->bytesAvailable() > 0) {
        const qint64 count = m_socket->read(bytes.data(), static_cast<qint64>(bytes.size()));
        if (count <= 0)
            return;
        if (m_deaf)
            continue;
        const QByteArrayView read(bytes.data(), count);
        m_reader.feed(m_established ? read : takeHandshake(read));
        while (!m_deaf) {
            Result<std::optional<Frame>> next = m_reader.next();
            if (!next) {
                breakOff(QStringLiteral("on the connection from endpoint %1: %2")
                             .arg(number(m_peer), QString::fromStdString(next.error().message)));
                break;
            }
            if (!next->has_value())
                break;
            takeFrame(**next);
        }
    }
}

QByteArrayView PeerLink::takeHandshake(QByteArrayView bytes)
{
    const auto used = m_handshake->take(bytes);
    sayHandshake();
    if (!used) {
        const QString why = QString::fromStdString(used.error().message);
        breakOff(m_side == Side::Acceptor
                     ? why
                     : QStringLiteral("the connection to %1 was closed, because %2")
                           .arg(dialledPeerWords(m_peer), why));
        return {};
    }
    if (m_handshake->isDone())
        establish();
    return bytes.sliced(*used);
}

void PeerLink::sayHandshake()
{
    const QByteArray answer = m_handshake->takeAnswer();
    if (answer.isEmpty())
        return;
    m_socket->write(answer);
    m_socket->flush();
}

void PeerLink::establish()
{
    const Hello &hello = m_handshake->hello();
    m_self = m_side == Side::Dialler ? hello.from : hello.to;
    m_peer = m_side == Side::Dialler ? hello.to : hello.from;
    m_epoch = hello.epoch;
    m_established = true;
    m_handshake.reset();
    m_socket->setReadBufferSize(0); // no limit: what it sends is wanted
    Q_EMIT established(this);
    flush();
}

void PeerLink::takeFrame(Frame &frame)
{
    if (frame.from != m_peer || frame.to != m_self) {
        breakOff(QStringLiteral("endpoint %1 sent a frame from endpoint %2 to endpoint %3")
                     .arg(number(m_peer), number(frame.from), number(frame.to)));
    } else {
        frame.arrival.port = m_socket->localPort();
        frame.arrival.fromPort = m_socket->peerPort();
        Q_EMIT frameArrived(frame);
    }
}

void PeerLink::breakOff(const QString &why)
{
    if (m_deaf)
        return;
    m_deaf = true;
    m_pending.clear();
    QMetaObject::invokeMethod(
        this, [this, why] { Q_EMIT broken(why); }, Qt::QueuedConnection);
    m_socket->abort();
}

} // namespace flotilla
