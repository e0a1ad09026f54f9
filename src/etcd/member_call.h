#pragma once

#include <utility>

#include "etcd/proxy/http_reader.h"

#include <QByteArray>
#include <QJsonObject>
#include <QObject>
#include <QTcpSocket>
#include <QTimer>

#include <chrono>
#include <optional>

namespace flotilla {

/// The result of an HTTP request to a member.
struct MemberReply {
    bool wasSent = false; ///< If false, the member has certainly not seen the request.
    int status = 0;       ///< The HTTP status code; 0 if there was no complete reply.
    QByteArray body;
    QString failure; ///< Says why there was no complete reply; otherwise empty.

    [[nodiscard]] bool isOk() const { return status == 200; }
    [[nodiscard]] QJsonObject json() const;
    /// Returns why the request failed: etcd's error message, the HTTP status, or the connection
    /// failure.
    [[nodiscard]] QString reason() const;
};

/// One HTTP request to a port of 127.0.0.1, on its own connection. The object deletes itself after
/// finished().
///
/// This class uses a plain socket, so that the request is sent at once, and at most once.
/// QNetworkAccessManager would queue requests, and resend a request when the connection closes.
class MemberCall : public QObject {
    Q_OBJECT

public:
    /// Sends a POST request if `body` is given, and otherwise a GET request. A `timeout` of 0 makes
    /// the call a stream: it never times out, and the body of a successful reply is emitted by
    /// received() instead of being stored.
    MemberCall(quint16 port, const QByteArray &path, const std::optional<QJsonObject> &body,
               std::chrono::milliseconds timeout, QObject *parent);
    ~MemberCall() override;

    void abort();

Q_SIGNALS:
    /// Emitted with each part of a stream's body, if the HTTP status is 200. `bytes` may be empty.
    void received(const QByteArray &bytes);
    /// Emitted once when the call ends, from the event loop or from abort(). Destroying an
    /// unfinished call emits nothing.
    void finished(const flotilla::MemberReply &reply);

private:
    void readReply();
    void finish(const QString &failure);

    QTcpSocket m_socket;
    QTimer m_timeoutTimer;
    HttpReader m_reader{true};
    MemberReply m_reply;
    bool m_isStream;
    bool m_isFinished = false;
};

} // namespace flotilla
