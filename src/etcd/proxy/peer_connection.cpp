#include "etcd/proxy/peer_connection.h"

#include "model/names.h"

#include <QHostAddress>
#include <QNetworkProxy>
#include <QPointer>

namespace flotilla {

namespace {

constexpr int kCutLinkRetryMillis = 25;
constexpr std::string_view kRaftMessagePath = "/raft";
constexpr std::string_view kRaftSnapshotPath = "/raft/snapshot";
constexpr std::string_view kRaftStreamPathPrefix = "/raft/stream/";

void write(QTcpSocket *socket, std::string_view bytes)
{
    if (socket->isOpen())
        socket->write(bytes.data(), static_cast<qint64>(bytes.size()));
    socket->flush();
}

std::string readAll(QTcpSocket *socket)
{
    return socket->readAll().toStdString();
}

std::uint64_t parseMemberId(std::string_view hex)
{
    return leadingNumber<std::uint64_t>(hex, 16);
}

} // namespace

PeerConnection::PeerConnection(QTcpSocket *dialler, quint16 port, const ProxyCallbacks &callbacks,
                               QObject *parent)
    : QObject(parent), m_callbacks(callbacks), m_diallerSocket(dialler),
      m_targetSocket(new QTcpSocket(this))
{
    m_diallerSocket->setParent(this);
    m_diallerIdentity.fromPort = m_diallerSocket->peerPort();
    m_diallerIdentity.toPort = m_diallerSocket->localPort();
    m_heldRequestRetryTimer.setSingleShot(true);
    m_heldRequestRetryTimer.setInterval(kCutLinkRetryMillis);
    connect(&m_heldRequestRetryTimer, &QTimer::timeout, this, &PeerConnection::forwardHeldRequest);
    for (QTcpSocket *socket : {m_diallerSocket, m_targetSocket}) {
        socket->setProxy(QNetworkProxy::NoProxy);
        connect(socket, &QTcpSocket::disconnected, this, &PeerConnection::closeWhenDone);
        connect(socket, &QTcpSocket::errorOccurred, this, &PeerConnection::closeWhenDone);
    }
    connect(m_targetSocket, &QTcpSocket::connected, this, [this] {
        for (QTcpSocket *socket : {m_diallerSocket, m_targetSocket})
            socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        connect(m_diallerSocket, &QTcpSocket::readyRead, this, &PeerConnection::readRequests);
        readRequests();
    });
    connect(m_targetSocket, &QTcpSocket::readyRead, this, &PeerConnection::readResponses);
    m_targetSocket->connectToHost(QHostAddress::LocalHost, port);
}

/// Closes the other socket when one side has disconnected. If the target has disconnected, the
/// dialler's socket stays open until all intercepted messages are forwarded or discarded.
void PeerConnection::closeWhenDone()
{
    const bool diallerIsGone = m_diallerSocket->state() == QAbstractSocket::UnconnectedState;
    const bool dialledIsGone = m_targetSocket->state() == QAbstractSocket::UnconnectedState;
    if (!diallerIsGone && dialledIsGone && m_undecidedMessageCount == 0)
        m_diallerSocket->disconnectFromHost();
    if (diallerIsGone) {
        m_targetSocket->abort();
        deleteLater();
    }
}

void PeerConnection::readRequests()
{
    m_requestReader.add(readAll(m_diallerSocket));
    while (auto piece = m_requestReader.next())
        handleRequestPiece(*std::move(piece));
}

void PeerConnection::handleRequestPiece(HttpReader::Piece piece)
{
    if (piece.head) {
        m_requestHead = *piece.head;
        const std::string_view path = m_requestHead.path();
        m_requestKind =
            path.starts_with(kRaftStreamPathPrefix)                         ? RequestKind::Stream
            : path == kRaftMessagePath && m_requestHead.method() == "POST"  ? RequestKind::Message
            : path == kRaftSnapshotPath && m_requestHead.method() == "POST" ? RequestKind::Snapshot
                                                                            : RequestKind::Other;
        m_isForwardingSnapshot = m_isSnapshotHandedOver = false;
        if (m_diallerIdentity.memberId == 0)
            m_diallerIdentity.memberId = parseMemberId(m_requestHead.field("X-Server-From"));
    }
    if (m_isForwardingSnapshot) {
        write(m_targetSocket, piece.raw);
        return;
    }
    if (m_requestKind == RequestKind::Other || m_requestKind == RequestKind::Stream) {
        m_heldRequestBytes += piece.raw;
        return forwardHeldRequest();
    }
    m_rawRequest += piece.raw;
    if (m_isSnapshotHandedOver)
        return;
    m_requestBody += piece.body;
    if (m_requestKind == RequestKind::Snapshot)
        interceptSnapshot();
    else if (piece.isLastOfMessage)
        interceptPostedMessage();
}

/// Forwards the held request bytes, or retries later if the link is cut. As with TCP, the request
/// waits until the link is healed or its sender gives up.
void PeerConnection::forwardHeldRequest()
{
    if (m_callbacks.isLinkCut(m_diallerIdentity, m_requestKind == RequestKind::Stream))
        m_heldRequestRetryTimer.start();
    else
        write(m_targetSocket, std::exchange(m_heldRequestBytes, {}));
}

/// Hands `message` to the callback ProxyCallbacks::onMessage, which arranges for it to be forwarded
/// or discarded. The message is lost if the dialler disconnects before that happens.
void PeerConnection::handMessageToCallback(WireMessage message, std::function<bool()> forward,
                                           std::function<void(bool)> discard)
{
    ++m_undecidedMessageCount;
    const auto done = [self = QPointer(this)](const auto &act) {
        if (!self || self->m_diallerSocket->state() != QAbstractSocket::ConnectedState)
            return false;
        --self->m_undecidedMessageCount;
        act();
        if (self->m_undecidedMessageCount == 0
            && self->m_targetSocket->state() == QAbstractSocket::UnconnectedState)
            self->closeWhenDone();
        return true;
    };
    m_callbacks.onMessage({std::move(message),
                           [done, forward = std::move(forward)] {
                               bool isPassed = false;
                               return done([&] { isPassed = forward(); }) && isPassed;
                           },
                           [done, discard = std::move(discard)](bool isLinkCut) {
                               done([&] { discard(isLinkCut); });
                           }});
}

void PeerConnection::interceptPostedMessage()
{
    std::string raw = std::exchange(m_rawRequest, {});
    const auto read = readWireMessage(std::exchange(m_requestBody, {}));
    const auto forward = [this, raw] {
        if (m_targetSocket->state() != QAbstractSocket::ConnectedState)
            return false;
        write(m_targetSocket, raw);
        return true;
    };
    if (const auto *decodeError = std::get_if<DecodeError>(&read)) {
        reportDecodeError(*decodeError, "POST /raft");
        (void)forward();
        return;
    }
    handMessageToCallback(std::get<WireMessage>(read), forward, [this](bool isLinkCut) {
        if (isLinkCut)
            m_diallerSocket->abort();
        else
            write(m_diallerSocket, "HTTP/1.1 204 No Content\r\n\r\n");
    });
}

/// Intercepts the MsgSnap of a snapshot request once the message is complete. The request's body
/// consists of an 8-byte length, the message, and then the database.
void PeerConnection::interceptSnapshot()
{
    constexpr std::size_t kLength = 8;
    if (m_requestBody.size() < kLength
        || m_requestBody.size() - kLength < readBigEndian(m_requestBody))
        return;
    const auto read = readWireMessage(
        std::string_view(m_requestBody).substr(kLength, readBigEndian(m_requestBody)), kLength);
    m_requestBody.clear();
    const auto forward = [this] {
        m_isForwardingSnapshot = true;
        write(m_targetSocket, std::exchange(m_rawRequest, {}));
        readRequests();
        return true;
    };
    if (const auto *decodeError = std::get_if<DecodeError>(&read)) {
        reportDecodeError(*decodeError, "POST /raft/snapshot");
        m_isForwardingSnapshot = true;
        write(m_targetSocket, std::exchange(m_rawRequest, {}));
        return;
    }
    m_isSnapshotHandedOver = true;
    // Stop reading from the dialler until the MsgSnap is forwarded or discarded. Forwarding lets
    // the upload of the database continue. Discarding closes the connection.
    disconnect(m_diallerSocket, &QTcpSocket::readyRead, this, &PeerConnection::readRequests);
    m_diallerSocket->setReadBufferSize(HttpReader::kMostHeadBytes);
    const auto goOn = [this, forward] {
        m_diallerSocket->setReadBufferSize(0);
        connect(m_diallerSocket, &QTcpSocket::readyRead, this, &PeerConnection::readRequests);
        return forward();
    };
    handMessageToCallback(std::get<WireMessage>(read), goOn,
                          [this](bool) { m_diallerSocket->abort(); });
}

void PeerConnection::readResponses()
{
    m_responseReader.add(readAll(m_targetSocket));
    while (auto piece = m_responseReader.next())
        handleResponsePiece(*std::move(piece));
}

void PeerConnection::handleResponsePiece(HttpReader::Piece piece)
{
    if (piece.head && m_requestKind == RequestKind::Stream && piece.head->status() == 200) {
        const bool isAppend = m_requestHead.path().starts_with("/raft/stream/msgapp/");
        const PeerStreamKind kind = isAppend ? PeerStreamKind::Append : PeerStreamKind::Message;
        m_streamReader.emplace(kind, parseMemberId(m_requestHead.field("X-Raft-To")),
                               parseMemberId(m_requestHead.field("X-Server-From")));
        m_streamWriter.emplace(kind);
        ++m_streamCount;
    }
    if (m_streamReader && piece.isLastOfMessage) {
        m_streamReader.reset();
        m_streamWriter.reset();
        write(m_diallerSocket, "0\r\n\r\n");
    } else if (!m_streamReader || piece.head)
        write(m_diallerSocket, piece.raw);
    else if (!piece.body.empty())
        readStream(piece.body);
}

void PeerConnection::readStream(const std::string &bytes)
{
    const bool couldRead = !m_streamReader->decodeError();
    m_streamReader->add(bytes);
    while (auto frame = m_streamReader->next()) {
        if (!frame->message) {
            forwardStreamHeartbeat(frame->bytes);
            continue;
        }
        WireMessage message = *frame->message;
        handMessageToCallback(
            std::move(message),
            [this, frame = *std::move(frame), stream = m_streamCount] {
                if (!m_streamWriter || stream != m_streamCount)
                    return false; // The frame's stream has ended.
                writeHttpChunkToDialler(m_streamWriter->write(frame));
                return true;
            },
            [](bool) {});
    }
    if (!m_streamReader->decodeError())
        return;
    if (couldRead)
        reportDecodeError(*m_streamReader->decodeError(), m_requestHead.startLine);
    writeHttpChunkToDialler(m_streamReader->takeUndecodedBytes());
}

/// Forwards a stream's keep-alive heartbeat, or drops it if the link is cut. Closes the connection
/// after three drops in a row, because some versions of etcd would keep the silent stream open. At
/// full speed, three heartbeats take as long as etcd's read timeout of 5 s.
void PeerConnection::forwardStreamHeartbeat(const std::string &bytes)
{
    m_droppedStreamHeartbeats =
        m_callbacks.isLinkCut(m_diallerIdentity, true) ? m_droppedStreamHeartbeats + 1 : 0;
    if (m_droppedStreamHeartbeats == 0)
        writeHttpChunkToDialler(bytes);
    else if (m_droppedStreamHeartbeats >= 3)
        m_diallerSocket->abort();
}

void PeerConnection::reportDecodeError(const DecodeError &decodeError,
                                       const std::string &where) const
{
    m_callbacks.onDecodeError(where + " from member "
                              + std::string(m_requestHead.field("X-Server-From")) + ", byte "
                              + std::to_string(decodeError.at) + ": " + decodeError.why);
}

void PeerConnection::writeHttpChunkToDialler(const std::string &bytes)
{
    if (bytes.empty())
        return;
    char size[20];
    const auto [end, error] = std::to_chars(size, size + sizeof size, bytes.size(), 16);
    std::string chunk(size, end);
    chunk += "\r\n";
    chunk += bytes;
    chunk += "\r\n";
    write(m_diallerSocket, chunk);
}

} // namespace flotilla
