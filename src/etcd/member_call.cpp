#include "etcd/member_call.h"

#include "model/text/phrases.h"

#include <QHostAddress>
#include <QJsonDocument>
#include <QNetworkProxy>

namespace flotilla {

namespace {

constexpr qsizetype kMostReplyBytes = 256LL * 1024 * 1024;

QByteArray httpRequest(quint16 port, const QByteArray &path, const std::optional<QJsonObject> &body)
{
    const QByteArray json = body ? QJsonDocument(*body).toJson(QJsonDocument::Compact) : "";
    return (body ? "POST " : "GET ") + path + " HTTP/1.1\r\nHost: 127.0.0.1:"
           + QByteArray::number(port) + "\r\nContent-Type: application/json\r\nContent-Length: "
           + QByteArray::number(json.size()) + "\r\n\r\n" + json;
}

} // namespace

QJsonObject MemberReply::json() const
{
    return QJsonDocument::fromJson(body).object();
}

QString MemberReply::reason() const
{
    if (status == 0)
        return failure;
    return json()
        .value(u"message")
        .toString(QStringLiteral("HTTP %1 %2")
                      .arg(status)
                      .arg(QString::fromUtf8(body.left(200)).trimmed()));
}

MemberCall::MemberCall(quint16 port, const QByteArray &path, const std::optional<QJsonObject> &body,
                       std::chrono::milliseconds timeout, QObject *parent)
    : QObject(parent), m_isStream(timeout.count() == 0)
{
    m_socket.setProxy(QNetworkProxy::NoProxy);
    connect(&m_socket, &QTcpSocket::connected, this, [this, bytes = httpRequest(port, path, body)] {
        m_reply.wasSent = true;
        m_socket.write(bytes);
    });
    connect(&m_socket, &QTcpSocket::readyRead, this, &MemberCall::readReply);
    const auto broken = [this] {
        readReply();
        finish(QString::fromStdString(m_reply.wasSent
                                          ? phrase("Etcd", "the connection closed before a reply")
                                          : phrase("Etcd", "the connection was refused")));
    };
    connect(&m_socket, &QTcpSocket::errorOccurred, this, broken, Qt::QueuedConnection);
    connect(&m_timeoutTimer, &QTimer::timeout, this,
            [this] { finish(QString::fromStdString(phrase("Etcd", "no reply in time"))); });
    if (!m_isStream)
        m_timeoutTimer.start(timeout);
    m_socket.connectToHost(QHostAddress::LocalHost, port);
}

MemberCall::~MemberCall()
{
    disconnect(&m_socket, nullptr, this, nullptr);
}

void MemberCall::abort()
{
    finish(QStringLiteral("aborted"));
}

void MemberCall::readReply()
{
    if (m_isFinished || m_socket.bytesAvailable() == 0)
        return;
    m_reader.add(m_socket.readAll().toStdString());
    for (auto piece = m_reader.next(); piece && !m_isFinished; piece = m_reader.next()) {
        if (piece->head)
            m_reply.status = piece->head->status();
        if (m_isStream && m_reply.isOk())
            Q_EMIT received(QByteArray::fromStdString(piece->body));
        else
            m_reply.body += QByteArray::fromStdString(piece->body);
        if (piece->isLastOfMessage)
            finish({});
        else if (m_reply.body.size() > kMostReplyBytes)
            finish(QStringLiteral("the reply has more than 256 MiB"));
    }
}

void MemberCall::finish(const QString &failure)
{
    if (std::exchange(m_isFinished, true))
        return;
    m_timeoutTimer.stop();
    m_socket.abort();
    m_reply.failure = failure;
    if (!failure.isEmpty())
        m_reply.status = 0;
    deleteLater();
    Q_EMIT finished(m_reply);
}

} // namespace flotilla
