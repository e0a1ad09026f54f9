#pragma once

#include <utility>

#include "core/result.h"
#include "etcd/etcd_options.h"
#include "etcd/member_requests.h"

#include <QDeadlineTimer>
#include <QList>
#include <QNetworkAccessManager>
#include <QObject>
#include <QSslConfiguration>
#include <QString>
#include <QTimer>
#include <QUrl>

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace flotilla {

/// Returns what connections with these certificates need. Refused if a file cannot be read, or one of a pair is missing.
[[nodiscard]] Result<QSslConfiguration> readCertificates(const CertificateFiles &files);
/// Reads client addresses with commas between them. One without http:// or https:// gets https if isSecure.
[[nodiscard]] Result<QList<QUrl>> parseEndpoints(const QString &text, bool isSecure);

/// Watches a running etcd cluster. It asks each member for its status once per second, and one of them for the list of
/// members every ten seconds. It sends nothing else, and nothing to members that it was not given.
class ClusterWatch : public QObject {
    Q_OBJECT

public:
    struct WatchedMember {
        QUrl endpoint;
        std::optional<MemberStatus> status;
        QString failure;                       ///< why there is no status
        bool awaitsReply = false;              ///< and has not answered
        std::uint64_t id = 0;                  ///< of its last status
        std::uint64_t previousCommitIndex = 0; ///< of the status before

        [[nodiscard]] bool hasRepliedOrFailed() const { return status || !failure.isEmpty(); }
    };

    ClusterWatch(const QList<QUrl> &endpoints, const QSslConfiguration &sslConfig);

    /// Sends the first requests at once; after stop(), a second later.
    void start();
    void stop() { m_pollTimer.stop(); }
    [[nodiscard]] bool isRunning() const { return m_pollTimer.isActive(); }
    [[nodiscard]] const std::vector<WatchedMember> &members() const { return m_members; }
    /// True once each member has replied or failed, and the list of members was asked for.
    [[nodiscard]] bool hasPolledEveryMemberOnce() const;
    /// True if a member leads, or names its leader.
    [[nodiscard]] bool knowsLeader() const;
    [[nodiscard]] bool isLearner(std::uint64_t memberId) const;
    /// Returns the address of a watched member, and else its name or id.
    [[nodiscard]] QString nameOf(std::uint64_t memberId) const;

Q_SIGNALS:
    /// Emitted if a member's role, term, vote or leader changes, or if it falls behind or catches up. words: these,
    /// and its commit index.
    void memberChanged(const QString &member, const QString &words);
    /// Emitted with news of a member that is not watched, or of the list of members.
    void noticeReported(const QString &subject, const QString &words);
    /// Emitted after each reply, or failure.
    void updated();

private:
    /// A member as the cluster lists it.
    struct ListedMember {
        QString name;
        QString address; ///< "": it has never started
        bool isLearner = false;
    };
    /// How far the leader knows a member to be behind.
    struct Lag {
        std::uint64_t entries = 0;
        bool hasLastedASecond = false; ///< it lacks what was committed a second ago
    };
    using ReplyHandler = std::function<void(const Result<QByteArray> &)>;

    void send(const QUrl &endpoint, const QString &path, const ReplyHandler &done);
    void requestStatuses();
    void requestMemberList(const QUrl &endpoint);
    void handleStatus(std::size_t memberIndex, const Result<MemberStatus> &status);
    void reportChanges();
    void reportUnwatchedMembers();
    /// Returns true if a subject's state differs from the one before.
    bool updateReportedState(const QString &subject, const QString &state);
    [[nodiscard]] bool isWatched(std::uint64_t memberId) const;
    [[nodiscard]] Lag lagOf(std::uint64_t memberId) const;
    [[nodiscard]] static QString lagWords(Lag lag);

    QNetworkAccessManager m_network;
    QSslConfiguration m_sslConfig;
    std::vector<WatchedMember> m_members;
    std::map<std::uint64_t, ListedMember> m_listedMembers;
    std::map<QString, QString> m_lastReportBySubject; ///< by subject
    QDeadlineTimer m_nextMemberListRequest{0};
    QTimer m_pollTimer;
    bool m_hasStartedOnce = false;
    bool m_awaitsMemberList = false;
    std::optional<QString>
        m_memberListFailure; ///< of the last request; nothing before the first reply
};

} // namespace flotilla
