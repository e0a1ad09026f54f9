#include "etcd/member_requests.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <chrono>

namespace flotilla {

namespace {

constexpr std::chrono::seconds kMemberGetTimeout{5};
/// The timeout for POST requests. It is longer than etcd's own timeout for reads and writes, so
/// that the member has time to answer. If Flotilla gives up first, the outcome of a write is
/// unknown.
constexpr std::chrono::seconds kMemberPostTimeout{120};

std::uint64_t memberIdFromJson(const QJsonValue &hex)
{
    return hex.toString().toULongLong(nullptr, 16);
}

std::uint64_t unsignedFromJson(const QJsonValue &value)
{
    return static_cast<std::uint64_t>(value.toInteger());
}

QString base64(const std::string &text)
{
    return QString::fromLatin1(QByteArray::fromStdString(text).toBase64());
}

QJsonObject putRequestBody(const Call &call)
{
    return {{QStringLiteral("key"), base64(call.key)},
            {QStringLiteral("value"), base64(call.value)}};
}

/// Builds an etcd compare-and-swap. An expected value of "" means that the key must not exist.
QJsonObject casRequestBody(const Call &call)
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
             QJsonArray{QJsonObject{{QStringLiteral("requestPut"), putRequestBody(call)}}}}};
}

QString callResultValue(const Call &call, const QJsonObject &answer)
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

/// Returns true for the gRPC errors InvalidArgument, PermissionDenied and Unauthenticated. After
/// any other error, even "database space exceeded", a write may have been applied.
bool isDefiniteRefusal(const MemberReply &reply)
{
    const int code = reply.status == 0 ? 0 : reply.json().value(u"code").toInt();
    return code == 3 || code == 7 || code == 16;
}

} // namespace

Result<MemberStatus> parseMemberStatus(const QByteArray &vars)
{
    const QJsonObject raft =
        QJsonDocument::fromJson(vars).object()[QStringLiteral("raft.status")].toObject();
    const QString role = raft[QStringLiteral("raftState")].toString();
    if (role.isEmpty())
        return Error{"/debug/vars has no \"raft.status\"; is this an etcd client port?"};
    MemberStatus status;
    status.id = memberIdFromJson(raft[QStringLiteral("id")]);
    status.term = unsignedFromJson(raft[QStringLiteral("term")]);
    status.vote = memberIdFromJson(raft[QStringLiteral("vote")]);
    status.commit = unsignedFromJson(raft[QStringLiteral("commit")]);
    status.applied = unsignedFromJson(raft[QStringLiteral("applied")]);
    status.leaderId = memberIdFromJson(raft[QStringLiteral("lead")]);
    status.role = role == u"StateLeader"         ? Role::Leader
                  : role == u"StateCandidate"    ? Role::Candidate
                  : role == u"StatePreCandidate" ? Role::PreCandidate
                                                 : Role::Follower;
    const QJsonObject progress = raft[QStringLiteral("progress")].toObject();
    for (auto each = progress.begin(); each != progress.end(); ++each) {
        const std::uint64_t id = each.key().toULongLong(nullptr, 16);
        status.matchIndex[id] = unsignedFromJson(each.value().toObject().value(u"match"));
        status.nextIndex[id] = unsignedFromJson(each.value().toObject().value(u"next"));
    }
    return status;
}

void MemberRequests::get(quint16 port, const char *path, const ReplyHandler &done)
{
    connect(new MemberCall(port, path, std::nullopt, kMemberGetTimeout, this),
            &MemberCall::finished, this, done);
}

void MemberRequests::post(quint16 port, const char *path, const QJsonObject &body,
                          const ReplyHandler &done)
{
    connect(new MemberCall(port, QByteArray("/v3/") + path, body, kMemberPostTimeout, this),
            &MemberCall::finished, this, done);
}

void MemberRequests::requestStatus(quint16 port, const ReplyHandler &done)
{
    get(port, "/debug/vars", done);
}

/// Reads the applied index from etcd's maintenance/status request. The value "applied" in
/// /debug/vars is not used, because it counts an entry before the store has applied it. If the
/// member answers with an error, falls back to /metrics, which is larger but needs no login.
void MemberRequests::requestAppliedIndex(quint16 port,
                                         const std::function<void(std::uint64_t)> &done)
{
    const auto inMetrics = [done](const MemberReply &reply) {
        const QByteArray name = "\netcd_server_proposals_applied_total ";
        const qsizetype at = reply.body.indexOf(name);
        const QByteArray value = reply.body.mid(at + name.size(), 40).split('\n').front();
        done(at < 0 ? 0 : static_cast<std::uint64_t>(value.toDouble()));
    };
    post(port, "maintenance/status", {}, [this, port, done, inMetrics](const MemberReply &reply) {
        if (reply.status != 0 && !reply.isOk())
            return get(port, "/metrics", inMetrics);
        done(reply.json().value(u"raftAppliedIndex").toString().toULongLong());
    });
}

void MemberRequests::call(quint16 port, const Call &call,
                          const std::function<void(const CallResult &)> &done)
{
    const auto replied = [call, done](const MemberReply &reply) {
        if (reply.isOk())
            return done(
                {Outcome::Ok, callResultValue(call, reply.json()).toStdString(), true, true});
        const bool hasNoEffect =
            !reply.wasSent || isDefiniteRefusal(reply) || call.kind == Call::Kind::Get;
        done({hasNoEffect ? Outcome::Fail : Outcome::Unknown, reply.reason().toStdString(),
              reply.status != 0, reply.wasSent});
    };
    if (call.kind == Call::Kind::Get)
        post(port, "kv/range", {{QStringLiteral("key"), base64(call.key)}}, replied);
    else if (call.kind == Call::Kind::Cas)
        post(port, "kv/txn", casRequestBody(call), replied);
    else
        post(port, "kv/put", putRequestBody(call), replied);
}

} // namespace flotilla
