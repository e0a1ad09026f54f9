#pragma once

#include <utility>

#include "etcd/http_reader.h"

#include <QByteArray>
#include <QJsonObject>
#include <QObject>
#include <QTcpSocket>
#include <QTimer>

#include <chrono>
#include <optional>

namespace flotilla {

/// How a request to a member has ended.
struct MemberReply {
    bool wasSent = false; ///< false: the member has certainly not seen the request
    int status = 0;       ///< of HTTP; 0: there was no whole reply
    QByteArray body;
    QString failure; ///< why there was no whole reply

    [[nodiscard]] bool isOk() const { return status == 200; }
    [[nodiscard]] QJsonObject json() const;
    /// Returns etcd's own words for an error, or else what happened to the connection.
    [[nodiscard]] QString reason() const;
};

/// One HTTP request to a port of 127.0.0.1, on a connection of its own. It deletes itself after finished().
///
/// QNetworkAccessManager would send a request again when its connection closes, and let it wait behind others.
class MemberCall : public QObject {
    Q_OBJECT

public:
    /// body: makes it a POST. patience: 0 for a stream, which may stay silent, and whose body is not kept.
    MemberCall(quint16 port, const QByteArray &path, const std::optional<QJsonObject> &body,
               std::chrono::milliseconds timeout, QObject *parent);
    ~MemberCall() override;

    void abort();

Q_SIGNALS:
    /// Emitted with each part of a stream's body.
    void received(const QByteArray &bytes);
    /// Emitted once, from the event loop or from abort().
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
