#pragma once

#include <utility>

#include "core/key_value.h"
#include "core/message.h"
#include "core/result.h"
#include "etcd/member_status.h"

#include <QByteArray>
#include <QJsonObject>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QObject>
#include <QSslConfiguration>
#include <QUrl>

#include <functional>

namespace flotilla {

/// Returns what `/debug/vars` says of Raft; an error if it says nothing of it.
[[nodiscard]] Result<MemberStatus> readMemberStatus(const QByteArray &vars);

/// Requests to the client ports of members.
class MemberRequests : public QObject {
    Q_OBJECT

public:
    explicit MemberRequests(
        const QSslConfiguration &security = QSslConfiguration::defaultConfiguration());

    /// Asks for a member's status with `GET /debug/vars`. An error names the cause.
    void askStatus(const QUrl &endpoint, const std::function<void(Result<MemberStatus>)> &done);
    /// Sends a put, get or cas. done: gets the value, or "ok" and "no" as Flotilla's key-value store.
    void call(const QUrl &endpoint, const Call &call,
              const std::function<void(Outcome, const QString &)> &done);
    /// Has the leader hand its leadership over. to: a member's id.
    void transfer(const QUrl &leader, std::uint64_t to,
                  const std::function<void(Result<Done>)> &done);
    /// Sends any request of etcd's JSON gateway. The reply deletes itself. isStream: it may stay silent for ever.
    QNetworkReply *post(const QUrl &endpoint, const QString &path, const QJsonObject &body,
                        bool isStream = false);

private:
    QNetworkAccessManager m_network;
    QSslConfiguration m_security;
};

} // namespace flotilla
