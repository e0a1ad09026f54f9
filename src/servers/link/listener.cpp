#include "servers/link/listener.h"

#include <QHostAddress>
#include <QNetworkProxy>
#include <QTcpServer>
#include <QTcpSocket>

#include <algorithm>
#include <atomic>

#ifdef Q_OS_UNIX
#include <unistd.h>
#endif

namespace flotilla {

namespace {

/// Connections that the kernel keeps while their server is busy: room for a crowd and for the one in
/// it who belongs here.
constexpr int kBacklog = 1024;
constexpr qint64 kMillisBetweenStrangers = 1000;

/// The number of listeners in all threads of this process.
std::atomic<std::size_t> liveListenerCount = 0;

/// Returns how many unauthenticated connections one listener may hold. All listeners share a
/// quarter of the process's limit of open files, so that the servers can still open their own.
std::size_t strangersPerListener()
{
#ifdef Q_OS_UNIX
    const auto budget = static_cast<std::size_t>(sysconf(_SC_OPEN_MAX)) / 4;
    return std::clamp<std::size_t>(budget / liveListenerCount, 1, kMaxStrangers);
#else
    return kMaxStrangers;
#endif
}

/// Returns how long a silent connection may keep its place while others wait. With fewer places the
/// time is shorter, so that a client behind a crowd gets in as soon as with all places.
std::chrono::milliseconds graceOfSilentStranger()
{
    const auto places = static_cast<int>(strangersPerListener());
    return kStrangerGrace * places / static_cast<int>(kMaxStrangers);
}

} // namespace

Listener::Listener(Handshake::Admit admit, Guard guard, QObject *parent)
    : QObject(parent), m_server(new QTcpServer(this)), m_admit(std::move(admit)),
      m_guard(std::move(guard))
{
    ++liveListenerCount;
    m_server->setProxy(QNetworkProxy::NoProxy);
    m_server->setListenBacklogSize(kBacklog);
    // A pending connection of Qt is an open file; one in the kernel's backlog is not.
    m_server->setMaxPendingConnections(1);
    connect(m_server, &QTcpServer::newConnection, this, &Listener::takeConnections);
    connect(m_server, &QTcpServer::acceptError, this, &Listener::takeError);
    m_crowd.setSingleShot(true);
    m_crowd.setTimerType(Qt::PreciseTimer); // another type may fire before the grace is over
    connect(&m_crowd, &QTimer::timeout, this, &Listener::takeConnections);
}

Listener::~Listener()
{
    --liveListenerCount;
}

Result<quint16> Listener::listen(quint16 port)
{
    // Qt sets SO_REUSEADDR where it means that a port is free again at once, and not on Windows, where
    // other programs could listen there too.
    if (!m_server->listen(QHostAddress(QHostAddress::LocalHost), port)) {
        const std::string cause = m_server->errorString().toStdString();
        if (port != 0)
            return Error{"Port " + std::to_string(port) + " of 127.0.0.1 cannot be opened: " + cause
                             + ". Choose another port",
                         Fault::Environment};
        return Error{"No server can listen on 127.0.0.1: " + cause
                         + ". Check that the loopback address works and that more files can be "
                           "opened (ulimit -n)",
                     Fault::Environment};
    }
    return m_server->serverPort();
}

void Listener::close()
{
    m_server->close();
}

void Listener::takeConnections()
{
    while (m_server->hasPendingConnections()) {
        if (m_strangers.size() >= strangersPerListener() && !turnAwayOne()) {
            if (!m_crowd.isActive())
                m_crowd.start(graceOfSilentStranger());
            return;
        }
        auto *link = new PeerLink(m_server->nextPendingConnection(), m_admit, m_guard, this);
        m_strangers.push_back({link, std::chrono::steady_clock::now()});
        connect(link, &PeerLink::established, this, &Listener::letIn);
        connect(link, &PeerLink::broken, this, &Listener::tellStranger);
        connect(link, &PeerLink::closed, this, [this, link] {
            forget(link);
            link->deleteLater();
            takeConnections();
        });
        QTimer::singleShot(kStrangerPatience, link, [link] {
            // Where this thread was held up, what came meanwhile is read first.
            QMetaObject::invokeMethod(
                link,
                [link] {
                    if (!link->isEstablished())
                        link->breakOff(tr("it did not authenticate within %1 s")
                                           .arg(kStrangerPatience.count()));
                },
                Qt::QueuedConnection);
        });
    }
}

void Listener::letIn(PeerLink *link)
{
    forget(link);
    disconnect(link, nullptr, this, nullptr);
    link->setParent(parent());
    Q_EMIT accepted(link);
}

void Listener::forget(PeerLink *link)
{
    std::erase_if(m_strangers, [link](const Stranger &one) { return one.link == link; });
}

/// Who has named the run is about to prove that he belongs to it; he goes last.
bool Listener::turnAwayOne()
{
    const auto isOver = [now = std::chrono::steady_clock::now(),
                         silentGrace = graceOfSilentStranger()](const Stranger &one) {
        return now - one.arrival >= (one.link->isPromising() ? kStrangerGrace : silentGrace);
    };
    auto oldest = std::ranges::find_if(
        m_strangers, [&](const Stranger &one) { return isOver(one) && !one.link->isPromising(); });
    if (oldest == m_strangers.end())
        oldest = std::find_if(m_strangers.begin(), m_strangers.end(), isOver);
    if (oldest == m_strangers.end())
        return false;
    PeerLink *const link = oldest->link;
    m_strangers.erase(oldest);
    link->breakOff(tr("it had not authenticated, and other connections were waiting"));
    return true;
}

/// Mostly there are no more files to be had. Whoever belongs here goes before strangers.
void Listener::takeError(QAbstractSocket::SocketError error)
{
    // Only the connection that was next has failed: its other end reset it while it waited. (macOS and
    // Windows report this; Linux hands over the closed connection.)
    if (error == QAbstractSocket::NetworkError) {
        m_server->resumeAccepting();
        return;
    }
    if (m_strangers.empty()) {
        Q_EMIT failed(m_server->errorString());
        return;
    }
    for (const Stranger &one : std::exchange(m_strangers, {}))
        one.link->breakOff(tr("the limit of open files is reached"));
    m_server->resumeAccepting();
}

void Listener::tellStranger(const QString &why)
{
    if (m_sinceTold.isValid() && m_sinceTold.elapsed() < kMillisBetweenStrangers)
        return;
    m_sinceTold.start();
    Q_EMIT strangerClosed(why);
}

} // namespace flotilla
