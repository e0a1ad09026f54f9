#pragma once

#include <utility>

#include "core/result.h"
#include "etcd/proxy/intercepted_message.h"

#include <QObject>
#include <QTcpServer>

namespace flotilla {

/// A TCP proxy for one member's peer port. The other members connect to the proxy instead of the
/// member.
class PeerProxy : public QObject {
    Q_OBJECT

public:
    /// Stores `callbacks`. They are not called until a connection arrives, so the objects that they
    /// use need not exist before then.
    explicit PeerProxy(ProxyCallbacks callbacks) : m_callbacks(std::move(callbacks)) {}

    /// Listens on `port` of 127.0.0.1 (0 chooses a free port), and forwards each connection to
    /// `memberPort`.
    Result<Done> listen(quint16 memberPort, quint16 port = 0);
    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }

private:
    ProxyCallbacks m_callbacks;
    QTcpServer m_server;
    quint16 m_targetPeerPort = 0;
};

} // namespace flotilla
