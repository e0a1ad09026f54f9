#include "etcd/cluster_watch.h"

#include "etcd/watch_failure.h"
#include "formats/input/input_file.h"
#include "model/text/phrases.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkProxy>
#include <QSslCertificate>
#include <QSslKey>
#include <QSslSocket>

#include <algorithm>
#include <chrono>
#include <memory>
#include <set>

namespace flotilla {

namespace {

constexpr std::chrono::seconds kWatchPollInterval{1};
constexpr std::chrono::seconds kMemberListInterval{10};
constexpr int kWatchTimeoutMillis = 5000;
constexpr qint64 kMostWatchedBytes = 4LL * 1024 * 1024;

Error badPemFileError(const QString &name, const std::string &why)
{
    return {phrase("Etcd", "cannot use \"%1\": %2").arg(name.toStdString(), why), Fault::BadInput};
}

Result<QByteArray> readPem(const QString &name)
{
    InputFile file(name);
    if (!file.open(QIODevice::ReadOnly))
        return badPemFileError(name, file.errorString().toStdString());
    return file.read(kMostWatchedBytes);
}

Result<QList<QSslCertificate>> certificatesIn(const QString &name)
{
    const auto pem = readPem(name);
    if (!pem)
        return pem.error();
    auto certificates = QSslCertificate::fromData(*pem);
    if (certificates.isEmpty())
        return badPemFileError(name, phrase("Etcd", "it has no certificate in PEM format"));
    return certificates;
}

Error noTlsError()
{
    return {phrase("Etcd", "this installation of Flotilla cannot use TLS; install OpenSSL 3 "
                           "(Debian and Ubuntu: apt install libssl3)")
                .arg(),
            Fault::Environment};
}

QSslKey privateKeyIn(const QByteArray &pem)
{
    for (const QSsl::KeyAlgorithm algorithm : {QSsl::Rsa, QSsl::Ec}) {
        QSslKey key(pem, algorithm);
        if (!key.isNull())
            return key;
    }
    return {};
}

} // namespace

Result<QSslConfiguration> readCertificates(const CertificateFiles &files)
{
    QSslConfiguration sslConfig = QSslConfiguration::defaultConfiguration();
    if (files.certificate.isEmpty() != files.key.isEmpty())
        return Error{
            phrase("Etcd", "a client certificate and its key belong together: give both").arg(),
            Fault::BadInput};
    if (!(files.caCertificate + files.certificate).isEmpty() && !QSslSocket::supportsSsl())
        return noTlsError();
    if (!files.caCertificate.isEmpty()) {
        const auto authorities = certificatesIn(files.caCertificate);
        if (!authorities)
            return authorities.error();
        sslConfig.setCaCertificates(*authorities);
    }
    if (files.certificate.isEmpty())
        return sslConfig;
    const auto certificates = certificatesIn(files.certificate);
    if (!certificates)
        return certificates.error();
    const auto pem = readPem(files.key);
    if (!pem)
        return pem.error();
    const QSslKey key = privateKeyIn(*pem);
    if (key.isNull())
        return badPemFileError(files.key,
                               phrase("Etcd", "it has no key in PEM format without a password"));
    sslConfig.setLocalCertificateChain(*certificates);
    sslConfig.setPrivateKey(key);
    return sslConfig;
}

Result<QList<QUrl>> parseEndpoints(const QString &text, bool isSecure)
{
    QList<QUrl> endpoints;
    const QString plain =
        text.normalized(QString::NormalizationForm_KC).simplified().replace(u' ', u',');
    for (const QString &word : plain.split(u',', Qt::SkipEmptyParts)) {
        const QString scheme = isSecure ? QStringLiteral("https://") : QStringLiteral("http://");
        const QUrl url(word.contains(u"://") ? word : scheme + word, QUrl::StrictMode);
        const bool isWeb = url.scheme() == u"http" || url.scheme() == u"https";
        if (!url.isValid() || !isWeb || url.host().isEmpty() || url.port() < 1
            || !(url.path().isEmpty() || url.path() == u"/") || url.hasQuery())
            return Error{phrase("Etcd", "\"%1\" is not a member's address; write https://HOST:2379")
                             .arg(word.toStdString()),
                         Fault::BadInput};
        if (url.scheme() == u"https" && !QSslSocket::supportsSsl())
            return noTlsError();
        if (endpoints.contains(url.adjusted(QUrl::RemovePath)))
            return Error{phrase("Etcd", "\"%1\" is named twice").arg(word.toStdString()),
                         Fault::BadInput};
        endpoints.append(url.adjusted(QUrl::RemovePath));
    }
    if (endpoints.isEmpty())
        return Error{"--endpoints needs the client addresses of the members", Fault::BadInput};
    return endpoints;
}

ClusterWatch::ClusterWatch(const QList<QUrl> &endpoints, const QSslConfiguration &sslConfig)
    : m_sslConfig(sslConfig)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
    m_network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    for (const QUrl &endpoint : endpoints)
        m_members.push_back({endpoint, {}, {}});
    connect(&m_pollTimer, &QTimer::timeout, this, &ClusterWatch::requestStatuses);
}

void ClusterWatch::start()
{
    m_pollTimer.setTimerType(Qt::PreciseTimer); // A coarse timer may fire early.
    m_pollTimer.start(kWatchPollInterval);
    if (!std::exchange(m_hasStartedOnce, true))
        requestStatuses();
}

/// Sends a request for `path` to a member. Paths below /v3/ use POST, because etcd's JSON gateway
/// requires POST even for reads.
void ClusterWatch::send(const QUrl &endpoint, const QString &path, const ReplyHandler &done)
{
    QNetworkRequest request(endpoint.resolved(QUrl(path)));
    request.setSslConfiguration(m_sslConfig);
    request.setTransferTimeout(kWatchTimeoutMillis);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QStringLiteral("application/json"));
    QNetworkReply *reply =
        path.startsWith(u"/v3/") ? m_network.post(request, "{}") : m_network.get(request);
    const auto errors = std::make_shared<QList<QSslError>>();
    connect(reply, &QNetworkReply::sslErrors, this,
            [errors](const QList<QSslError> &found) { *errors = found; });
    connect(reply, &QNetworkReply::encrypted, this,
            [reply] { reply->setProperty("isEncrypted", true); });
    connect(reply, &QNetworkReply::downloadProgress, reply, [reply](qint64 received) {
        if (received > kMostWatchedBytes)
            reply->abort();
    });
    connect(reply, &QNetworkReply::finished, this, [reply, errors, done] {
        reply->deleteLater();
        if (reply->error() == QNetworkReply::NoError)
            done(reply->readAll());
        else
            done(Error{describeWatchFailure(*reply, *errors), Fault::Environment});
    });
}

void ClusterWatch::requestStatuses()
{
    for (std::size_t i = 0; i < m_members.size(); ++i)
        if (!std::exchange(m_members[i].awaitsReply, true))
            send(m_members[i].endpoint, QStringLiteral("/debug/vars"),
                 [this, i](const Result<QByteArray> &vars) {
                     handleStatus(i, vars ? parseMemberStatus(*vars) : vars.error());
                 });
}

void ClusterWatch::requestMemberList(const QUrl &endpoint)
{
    m_awaitsMemberList = true;
    m_nextMemberListRequest.setRemainingTime(kMemberListInterval);
    send(endpoint, QStringLiteral("/v3/cluster/member/list"),
         [this](const Result<QByteArray> &got) {
             const QJsonArray listed =
                 QJsonDocument::fromJson(got ? *got : "")[u"members"].toArray();
             m_awaitsMemberList = false;
             m_memberListFailure =
                 !listed.isEmpty()
                     ? QString()
                     : QString::fromStdString(
                         phrase("Etcd", "cannot be read, so a learner is shown as a follower"));
             if (!listed.isEmpty())
                 m_listedMembers.clear();
             for (const QJsonValue member : listed)
                 m_listedMembers[member[u"ID"].toString().toULongLong()] = {
                     member[u"name"].toString(), member[u"clientURLs"][0].toString(),
                     member[u"isLearner"].toBool()};
             reportChanges();
         });
}

void ClusterWatch::handleStatus(std::size_t memberIndex, const Result<MemberStatus> &status)
{
    WatchedMember &member = m_members[memberIndex];
    member.awaitsReply = false;
    member.previousCommitIndex = member.status ? member.status->commit : 0;
    member.status.reset();
    if (status) {
        member.status = *status;
        member.id = status->id;
    } else {
        member.failure =
            QString::fromStdString(phrase("Etcd", "no status: %1").arg(status.error().message));
    }
    // Choose the member to ask for the member list. A learner does not answer that request. So
    // prefer the leader, and then a member that has voted, because learners normally do not vote.
    const auto rank = [](const WatchedMember &each) {
        return !each.status                        ? 0
               : each.status->role == Role::Leader ? 3
               : each.status->vote != 0            ? 2
                                                   : 1;
    };
    const WatchedMember &best = *std::ranges::max_element(m_members, {}, rank);
    const bool haveAllEnded = std::ranges::all_of(m_members, &WatchedMember::hasRepliedOrFailed);
    if (haveAllEnded && best.status && !m_awaitsMemberList && m_nextMemberListRequest.hasExpired()
        && isRunning())
        requestMemberList(best.endpoint);
    reportChanges();
}

bool ClusterWatch::hasPolledEveryMemberOnce() const
{
    return !(m_awaitsMemberList && !m_memberListFailure)
           && std::ranges::all_of(m_members, &WatchedMember::hasRepliedOrFailed);
}

bool ClusterWatch::knowsLeader() const
{
    return std::ranges::any_of(m_members, [](const WatchedMember &member) {
        return member.status
               && (member.status->leaderId != 0 || member.status->role == Role::Leader);
    });
}

bool ClusterWatch::isLearner(std::uint64_t memberId) const
{
    return m_listedMembers.contains(memberId) && m_listedMembers.at(memberId).isLearner;
}

bool ClusterWatch::isWatched(std::uint64_t memberId) const
{
    const QUrl address(m_listedMembers.contains(memberId) ? m_listedMembers.at(memberId).address
                                                          : QString());
    return std::ranges::any_of(m_members, [&](const WatchedMember &member) {
        return member.id == memberId || member.endpoint == address;
    });
}

QString ClusterWatch::nameOf(std::uint64_t memberId) const
{
    if (memberId == 0)
        return QStringLiteral("none");
    if (const auto found = std::ranges::find(m_members, memberId, &WatchedMember::id);
        found != m_members.end())
        return found->endpoint.authority();
    const bool isNamed =
        m_listedMembers.contains(memberId) && !m_listedMembers.at(memberId).name.isEmpty();
    return isNamed ? m_listedMembers.at(memberId).name : QString::number(memberId, 16);
}

ClusterWatch::Lag ClusterWatch::lagOf(std::uint64_t memberId) const
{
    const WatchedMember *leader = nullptr;
    for (const WatchedMember &each : m_members)
        if (each.status && each.status->role == Role::Leader
            && (!leader || each.status->term > leader->status->term))
            leader = &each;
    if (!leader || leader->id == memberId || !leader->status->matchIndex.contains(memberId))
        return {};
    const std::uint64_t matchIndex = leader->status->matchIndex.at(memberId);
    return {leader->status->commit - std::min(matchIndex, leader->status->commit),
            matchIndex < leader->previousCommitIndex};
}

QString ClusterWatch::lagWords(Lag lag)
{
    if (lag.entries == 1)
        return QStringLiteral("  1 entry behind");
    return lag.entries == 0 ? QString() : QStringLiteral("  %1 entries behind").arg(lag.entries);
}

bool ClusterWatch::updateReportedState(const QString &subject, const QString &state)
{
    return std::exchange(m_lastReportBySubject[subject], state) != state;
}

/// Emits the changes since the last report. Does nothing until hasPolledEveryMemberOnce() is true,
/// because the description of a member needs the names of the other members.
void ClusterWatch::reportChanges()
{
    if (!hasPolledEveryMemberOnce())
        return;
    for (const WatchedMember &member : m_members) {
        const QString name = member.endpoint.authority();
        if (!member.status) {
            if (updateReportedState(name, member.failure))
                Q_EMIT memberChanged(name, member.failure);
            continue;
        }
        const MemberStatus &status = *member.status;
        const bool learns = status.role == Role::Follower && isLearner(status.id);
        const QString role = QStringLiteral("%1  term %2  vote %3")
                                 .arg(QLatin1StringView(learns ? "Learner" : roleName(status.role)),
                                      QString::number(status.term), nameOf(status.vote));
        const QString leader = status.role == Role::Leader
                                   ? QString()
                                   : QStringLiteral("  leader ") + nameOf(status.leaderId);
        const Lag lag = lagOf(status.id);
        if (updateReportedState(name, role + leader + QString::number(int{lag.hasLastedASecond})))
            Q_EMIT memberChanged(name, role + QStringLiteral("  commit %1").arg(status.commit)
                                           + lagWords(lag) + leader);
    }
    reportUnwatchedMembers();
    Q_EMIT updated();
}

void ClusterWatch::reportUnwatchedMembers()
{
    std::set<std::uint64_t> ids;
    for (const auto &[id, listed] : m_listedMembers)
        ids.insert(id);
    for (const WatchedMember &member : m_members) {
        if (!member.status)
            continue;
        ids.insert(member.status->leaderId);
        for (const auto &[id, matchIndex] : member.status->matchIndex)
            ids.insert(id);
    }
    for (const std::uint64_t id : ids) {
        if (id == 0 || isWatched(id))
            continue;
        const auto listed = m_listedMembers.find(id);
        const std::string address =
            listed == m_listedMembers.end() ? "" : listed->second.address.toStdString();
        const std::string kind =
            isLearner(id) ? phrase("Etcd", "a learner") : phrase("Etcd", "a member");
        const QString words = QString::fromStdString(
            (listed == m_listedMembers.end() ? phrase("Etcd", "is %1 that is not watched")
             : address.empty()               ? phrase("Etcd", "is %1 that has never started")
                               : phrase("Etcd", "is %1 that is not watched; its address is %2"))
                .arg(kind, address));
        const Lag lag = lagOf(id);
        if (updateReportedState(QString::number(id),
                                words + QString::number(int{lag.hasLastedASecond})))
            Q_EMIT noticeReported(nameOf(id), words + lagWords(lag));
    }
    const QString list = QString::fromStdString(phrase("Etcd", "The list of members"));
    if (updateReportedState(list, m_memberListFailure.value_or(QString()))
        && !m_memberListFailure->isEmpty())
        Q_EMIT noticeReported(list, *m_memberListFailure);
}

} // namespace flotilla
