#include "etcd/cluster_watch.h"

#include "text/phrases.h"

#include <QFile>
#include <QSslCertificate>
#include <QSslKey>

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

constexpr std::chrono::seconds kBetweenRequests{1};

Error badFile(const QString &name, const std::string &why)
{
    return {phrase("Etcd", "cannot use \"%1\": %2").arg(name.toStdString(), why), Fault::BadInput};
}

QSslKey keyIn(const QByteArray &pem)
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
    QSslConfiguration security = QSslConfiguration::defaultConfiguration();
    if (files.certificate.isEmpty() != files.key.isEmpty())
        return Error{
            phrase("Etcd", "a client certificate and its key belong together: give both").arg(),
            Fault::BadInput};
    if (!files.authority.isEmpty()) {
        const auto authorities = QSslCertificate::fromPath(files.authority);
        if (authorities.isEmpty())
            return badFile(files.authority, phrase("Etcd", "it has no certificate in PEM format"));
        security.setCaCertificates(authorities);
    }
    if (files.certificate.isEmpty())
        return security;
    const auto certificates = QSslCertificate::fromPath(files.certificate);
    if (certificates.isEmpty())
        return badFile(files.certificate, phrase("Etcd", "it has no certificate in PEM format"));
    QFile file(files.key);
    if (!file.open(QIODevice::ReadOnly))
        return badFile(files.key, file.errorString().toStdString());
    const QSslKey key = keyIn(file.readAll());
    if (key.isNull())
        return badFile(files.key, phrase("Etcd", "it has no key in PEM format without a password"));
    security.setLocalCertificateChain(certificates);
    security.setPrivateKey(key);
    return security;
}

Result<QList<QUrl>> readEndpoints(const QString &text, bool isSecure)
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
        if (endpoints.contains(url.adjusted(QUrl::RemovePath)))
            return Error{phrase("Etcd", "\"%1\" is named twice").arg(word.toStdString()),
                         Fault::BadInput};
        endpoints.append(url.adjusted(QUrl::RemovePath));
    }
    if (endpoints.isEmpty())
        return Error{"--endpoints needs the client addresses of the members", Fault::BadInput};
    return endpoints;
}

ClusterWatch::ClusterWatch(const QList<QUrl> &endpoints, const QSslConfiguration &security)
    : m_requests(security)
{
    for (const QUrl &endpoint : endpoints)
        m_members.push_back({endpoint, {}, {}, {}, false});
    connect(&m_timer, &QTimer::timeout, this, &ClusterWatch::ask);
}

void ClusterWatch::start()
{
    m_timer.setTimerType(Qt::PreciseTimer); // a coarse one may be early
    m_timer.start(kBetweenRequests);
    if (!std::exchange(m_hasAsked, true))
        ask();
}

void ClusterWatch::ask()
{
    for (std::size_t i = 0; i < m_members.size(); ++i)
        if (!std::exchange(m_members[i].isAsked, true))
            m_requests.askStatus(m_members[i].endpoint,
                                 [this, i](const auto &status) { take(i, status); });
}

QString ClusterWatch::nameOf(std::uint64_t memberId) const
{
    const auto found = std::find_if(m_members.begin(), m_members.end(), [&](const auto &member) {
        return member.status && member.status->id == memberId;
    });
    if (memberId == 0)
        return QStringLiteral("none");
    return found == m_members.end() ? QString::number(memberId, 16) : found->endpoint.authority();
}

QString ClusterWatch::wordsOf(const MemberStatus &status) const
{
    QString words = QStringLiteral("%1  term %2  vote %3  commit %4")
                        .arg(QLatin1StringView(roleName(status.role)))
                        .arg(status.term)
                        .arg(nameOf(status.vote))
                        .arg(status.commit);
    for (const Watched &leader : m_members) {
        const bool leads = leader.status && leader.status->role == Role::Leader
                           && leader.status->term == status.term;
        if (!leads || leader.status->id == status.id || !leader.status->match.contains(status.id))
            continue;
        const std::uint64_t match = leader.status->match.at(status.id);
        if (match < leader.status->commit)
            words += QStringLiteral("  %1 entries behind").arg(leader.status->commit - match);
    }
    return words;
}

/// Members are told together, when all have answered or failed: they name each other.
void ClusterWatch::tell()
{
    for (const Watched &member : m_members)
        if (!member.status && member.failure.isEmpty())
            return;
    for (Watched &member : m_members) {
        const QString words = member.status ? wordsOf(*member.status) : member.failure;
        if (std::exchange(member.words, words) != words)
            Q_EMIT changed(member.endpoint.authority(), words);
    }
}

void ClusterWatch::take(std::size_t place, const Result<MemberStatus> &status)
{
    Watched &member = m_members[place];
    member.isAsked = false;
    member.status.reset();
    if (status)
        member.status = *status;
    else
        member.failure =
            QString::fromStdString(phrase("Etcd", "no status: %1").arg(status.error().message));
    tell();
    Q_EMIT answered(status.ok());
}

} // namespace flotilla
