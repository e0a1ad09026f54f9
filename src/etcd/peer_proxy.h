#pragma once

#include <utility>

#include "core/result.h"
#include "etcd/intercepted_message.h"

#include <QObject>
#include <QTcpServer>

namespace flotilla {

/// Stands in front of a member's peer port: the other members connect to it instead.
class PeerProxy : public QObject {
    Q_OBJECT

public:
    /// taker: must not be called before all that it uses exists.
    explicit PeerProxy(ProxyCallbacks callbacks) : m_callbacks(std::move(callbacks)) {}

    /// Listens on a port of 127.0.0.1, and passes on to the member's port. port: 0 for a free one.
    Result<Done> listen(quint16 memberPort, quint16 port = 0);
    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }

private:
    ProxyCallbacks m_callbacks;
    QTcpServer m_server;
    quint16 m_targetPeerPort = 0;
};

} // namespace flotilla
