#pragma once

#include <utility>

#include "etcd/proxy/http_reader.h"
#include "etcd/proxy/intercepted_message.h"
#include "etcd/proxy/peer_stream.h"

#include <QObject>
#include <QTcpSocket>
#include <QTimer>

#include <optional>
#include <string>

namespace flotilla {

/// Proxies one TCP connection that an etcd member (the dialler) has opened to another member (the
/// target).
///
/// Decoded Raft messages are handed to the callback ProxyCallbacks::onMessage, which arranges for
/// them to be forwarded or discarded. On a cut link, requests without a Raft message wait, and
/// stream heartbeats are dropped. The object deletes itself when the dialler's socket is closed.
class PeerConnection : public QObject {
    Q_OBJECT

public:
    /// Takes ownership of the connected socket `dialler`, and connects to the target member, which
    /// listens on `port` on localhost.
    PeerConnection(QTcpSocket *dialler, quint16 port, const ProxyCallbacks &callbacks,
                   QObject *parent);

private:
    /// The kinds of HTTP request that a dialler sends.
    enum class RequestKind { Other, Stream, Message, Snapshot };

    void readRequests();
    void readResponses();
    void handleRequestPiece(HttpReader::Piece piece);
    void handleResponsePiece(HttpReader::Piece piece);
    void interceptPostedMessage();
    void interceptSnapshot();
    void readStream(const std::string &bytes);
    void handMessageToCallback(WireMessage message, std::function<bool()> forward,
                               std::function<void(bool)> discard);
    void forwardHeldRequest();
    void forwardStreamHeartbeat(const std::string &bytes);
    void reportDecodeError(const DecodeError &decodeError, const std::string &where) const;
    void writeHttpChunkToDialler(const std::string &bytes);
    void closeWhenDone();

    ProxyCallbacks m_callbacks;
    QTcpSocket *m_diallerSocket;
    QTcpSocket *m_targetSocket;
    HttpReader m_requestReader{false};
    HttpReader m_responseReader{true};
    HttpHead m_requestHead;
    DiallerIdentity m_diallerIdentity;
    /// The bytes of a request without a Raft message, held back while the link is cut.
    std::string m_heldRequestBytes;
    QTimer m_heldRequestRetryTimer;
    /// The number of stream heartbeats that were dropped in a row because the link was cut.
    int m_droppedStreamHeartbeats = 0;
    RequestKind m_requestKind = RequestKind::Other;
    /// Collects the received bytes of a request that carries a Raft message.
    std::string m_rawRequest;
    std::string m_requestBody; ///< Collects a request's body until its Raft message is decoded.
    /// True while the rest of a snapshot request is forwarded as it arrives.
    bool m_isForwardingSnapshot = false;
    /// True once the MsgSnap of the current request has been passed to handMessageToCallback().
    bool m_isSnapshotHandedOver = false;
    /// The number of intercepted messages that are not yet forwarded or discarded.
    int m_undecidedMessageCount = 0;
    unsigned m_streamCount = 0; ///< The number of streams that have been opened on this connection.
    /// Parses the response of a stream request; empty while no stream is open.
    std::optional<PeerStreamReader> m_streamReader;
    std::optional<PeerStreamWriter> m_streamWriter;
};

} // namespace flotilla
