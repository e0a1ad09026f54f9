#include "etcd/proxy/peer_proxy.h"

#include "etcd/proxy/peer_connection.h"

#include <QHostAddress>
#include <QNetworkProxy>

namespace flotilla {

Result<Done> PeerProxy::listen(quint16 memberPort, quint16 port)
{
    m_targetPeerPort = memberPort;
    m_server.setProxy(QNetworkProxy::NoProxy);
    connect(&m_server, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket *dialler = m_server.nextPendingConnection())
            new PeerConnection(dialler, m_targetPeerPort, m_callbacks, this);
    });
    if (!m_server.listen(QHostAddress::LocalHost, port))
        return Error{"cannot listen on 127.0.0.1: " + m_server.errorString().toStdString(),
                     Fault::Environment};
    return Done{};
}

} // namespace flotilla
