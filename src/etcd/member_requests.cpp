#include "etcd/member_requests.h"

#include "text/phrases.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkProxy>

namespace flotilla {

namespace {

constexpr int kStatusPatienceMillis = 5000;
/// Longer than any member's own: what it answers is known, what we give up is not.
constexpr int kCallPatienceMillis = 30'000;
constexpr qint64 kMostStatusBytes = 4LL * 1024 * 1024;

std::uint64_t idIn(const QJsonValue &hex)
{
    return hex.toString().toULongLong(nullptr, 16);
}

std::uint64_t numberOf(const QJsonValue &value)
{
    return static_cast<std::uint64_t>(value.toInteger());
}

QString base64(const std::string &text)
{
    return QString::fromLatin1(QByteArray::fromStdString(text).toBase64());
}

QJsonObject putOf(const Call &call)
{
    return {{QStringLiteral("key"), base64(call.key)},
            {QStringLiteral("value"), base64(call.value)}};
}

/// If the key has the expected value, or none where "" is expected.
QJsonObject casOf(const Call &call)
{
    QJsonObject compare{{QStringLiteral("key"), base64(call.key)},
                        {QStringLiteral("result"), QStringLiteral("EQUAL")}};
    if (call.old.empty()) {
        compare[QStringLiteral("target")] = QStringLiteral("VERSION");
        compare[QStringLiteral("version")] = QStringLiteral("0");
    } else {
        compare[QStringLiteral("target")] = QStringLiteral("VALUE");
        compare[QStringLiteral("value")] = base64(call.old);
    }
    return {{QStringLiteral("compare"), QJsonArray{compare}},
            {QStringLiteral("success"),
             QJsonArray{QJsonObject{{QStringLiteral("requestPut"), putOf(call)}}}}};
}

QString valueIn(const Call &call, const QJsonObject &answer)
{
    if (call.kind == Call::Kind::Cas)
        return answer[QStringLiteral("succeeded")].toBool() ? QStringLiteral("ok")
                                                            : QStringLiteral("no");
    if (call.kind != Call::Kind::Get)
        return QStringLiteral("ok");
    const QJsonObject found = answer[QStringLiteral("kvs")].toArray().at(0).toObject();
    return QString::fromUtf8(
        QByteArray::fromBase64(found[QStringLiteral("value")].toString().toLatin1()));
}

QString causeIn(QNetworkReply &reply)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (status != 0)
        return QStringLiteral("HTTP status %1").arg(status);
    const bool isSilent = reply.error() == QNetworkReply::OperationCanceledError
                          || reply.error() == QNetworkReply::TimeoutError;
    std::string cause =
        isSilent ? phrase("Etcd", "no reply in time").arg() : reply.errorString().toStdString();
    // TLS 1.3 refuses a client after the handshake, which looks like a broken connection.
    const bool isReached = reply.error() != QNetworkReply::ConnectionRefusedError
                           && reply.error() != QNetworkReply::HostNotFoundError;
    if (isReached && reply.url().scheme() == u"https"
        && reply.request().sslConfiguration().localCertificate().isNull())
        cause = phrase("Etcd", "%1; the member may need a client certificate").arg(cause);
    return QString::fromStdString(cause);
}

} // namespace

Result<MemberStatus> readMemberStatus(const QByteArray &vars)
{
    const QJsonObject raft =
        QJsonDocument::fromJson(vars).object()[QStringLiteral("raft.status")].toObject();
    const QString role = raft[QStringLiteral("raftState")].toString();
    if (role.isEmpty())
        return Error{"/debug/vars has no \"raft.status\"; is this an etcd client port?"};
    MemberStatus status;
    status.id = idIn(raft[QStringLiteral("id")]);
    status.term = numberOf(raft[QStringLiteral("term")]);
    status.vote = idIn(raft[QStringLiteral("vote")]);
    status.commit = numberOf(raft[QStringLiteral("commit")]);
    status.applied = numberOf(raft[QStringLiteral("applied")]);
    status.lead = idIn(raft[QStringLiteral("lead")]);
    status.role = role == u"StateLeader"         ? Role::Leader
                  : role == u"StateCandidate"    ? Role::Candidate
                  : role == u"StatePreCandidate" ? Role::PreCandidate
                                                 : Role::Follower;
    const QJsonObject progress = raft[QStringLiteral("progress")].toObject();
    for (auto each = progress.begin(); each != progress.end(); ++each)
        status.match[each.key().toULongLong(nullptr, 16)] =
            numberOf(each.value().toObject()[QStringLiteral("match")]);
    return status;
}

MemberRequests::MemberRequests(const QSslConfiguration &security) : m_security(security)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
    m_network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
}

void MemberRequests::askStatus(const QUrl &endpoint,
                               const std::function<void(Result<MemberStatus>)> &done)
{
    QUrl url = endpoint;
    url.setPath(QStringLiteral("/debug/vars"));
    QNetworkRequest request(url);
    request.setSslConfiguration(m_security);
    request.setTransferTimeout(kStatusPatienceMillis);
    QNetworkReply *reply = m_network.get(request);
    connect(reply, &QNetworkReply::downloadProgress, reply, [reply](qint64 received) {
        if (received > kMostStatusBytes)
            reply->abort();
    });
    connect(reply, &QNetworkReply::finished, this, [reply, done] {
        reply->deleteLater();
        if (reply->error() == QNetworkReply::NoError)
            done(readMemberStatus(reply->readAll()));
        else
            done(Error{causeIn(*reply).toStdString(), Fault::Environment});
    });
}

QNetworkReply *MemberRequests::post(const QUrl &endpoint, const QString &path,
                                    const QJsonObject &body, bool isStream)
{
    QUrl url = endpoint;
    url.setPath(path);
    QNetworkRequest request(url);
    request.setSslConfiguration(m_security);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QStringLiteral("application/json"));
    request.setTransferTimeout(isStream ? 0 : kCallPatienceMillis);
    QNetworkReply *reply =
        m_network.post(request, QJsonDocument(body).toJson(QJsonDocument::Compact));
    connect(reply, &QNetworkReply::finished, reply, &QObject::deleteLater);
    return reply;
}

void MemberRequests::call(const QUrl &endpoint, const Call &call,
                          const std::function<void(Outcome, const QString &)> &done)
{
    const bool reads = call.kind == Call::Kind::Get;
    const bool compares = call.kind == Call::Kind::Cas;
    QNetworkReply *reply = post(endpoint,
                                reads      ? QStringLiteral("/v3/kv/range")
                                : compares ? QStringLiteral("/v3/kv/txn")
                                           : QStringLiteral("/v3/kv/put"),
                                compares ? casOf(call)
                                : reads  ? QJsonObject{{QStringLiteral("key"), base64(call.key)}}
                                         : putOf(call));
    connect(reply, &QNetworkReply::finished, this, [reply, call, done] {
        const auto answer = QJsonDocument::fromJson(reply->readAll()).object();
        if (reply->error() == QNetworkReply::NoError)
            done(Outcome::Ok, valueIn(call, answer));
        else if (reply->error() == QNetworkReply::ConnectionRefusedError)
            done(Outcome::Fail, {}); // it has not been sent
        else
            done(Outcome::Unknown, {});
    });
}

void MemberRequests::transfer(const QUrl &leader, std::uint64_t to,
                              const std::function<void(Result<Done>)> &done)
{
    QNetworkReply *reply = post(leader, QStringLiteral("/v3/maintenance/transfer-leadership"),
                                {{QStringLiteral("targetID"), QString::number(to)}});
    connect(reply, &QNetworkReply::finished, this, [reply, done] {
        if (reply->error() == QNetworkReply::NoError)
            done(Done{});
        else
            done(Error{"the leader did not hand over: " + causeIn(*reply).toStdString()});
    });
}

} // namespace flotilla
