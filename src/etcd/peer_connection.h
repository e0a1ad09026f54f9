#pragma once

#include <utility>

#include "etcd/http_reader.h"
#include "etcd/intercepted_message.h"
#include "etcd/peer_stream.h"

#include <QObject>
#include <QTcpSocket>
#include <QTimer>

#include <optional>
#include <string>

namespace flotilla {

/// A connection that one member has opened to another one, with Flotilla in between.
///
/// Raft messages go to a ProxyCallbacks, which decides when they are passed on. All else is passed on at once,
/// or as soon as the link is not cut.
/// It deletes itself when both ends are closed.
class PeerConnection : public QObject {
    Q_OBJECT

public:
    /// dialler: connected. port: of the member that it wants, on this computer.
    PeerConnection(QTcpSocket *dialler, quint16 port, const ProxyCallbacks &callbacks,
                   QObject *parent);

private:
    /// What the dialler's request is about.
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
    std::string m_heldRequestBytes; ///< of a request without a message, while the link is cut
    QTimer m_heldRequestRetryTimer;
    int m_droppedStreamHeartbeats = 0; ///< heartbeats of the stream, since the link was cut
    RequestKind m_requestKind = RequestKind::Other;
    std::string m_rawRequest;            ///< of a request with a message, which waits
    std::string m_requestBody;           ///< its body
    bool m_isForwardingSnapshot = false; ///< the rest of a snapshot is passed on as it comes
    bool m_isSnapshotHandedOver = false; ///< its message has been handed to the taker
    int m_undecidedMessageCount = 0;     ///< messages that are neither passed on nor refused
    unsigned m_streamCount = 0;          ///< that it has carried
    std::optional<PeerStreamReader> m_streamReader; ///< of a stream
    std::optional<PeerStreamWriter> m_streamWriter;
};

} // namespace flotilla
