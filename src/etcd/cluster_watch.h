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

/// Returns a TLS configuration with the certificates and the key in `files`. Returns an error if a
/// file cannot be read or parsed, if files are given but TLS is unavailable, or if only one of the
/// client certificate and its key is given.
[[nodiscard]] Result<QSslConfiguration> readCertificates(const CertificateFiles &files);
/// Parses a list of client addresses, separated by commas or spaces. An address without a scheme
/// gets https:// if `isSecure` is true, and http:// otherwise.
[[nodiscard]] Result<QList<QUrl>> parseEndpoints(const QString &text, bool isSecure);

/// Watches a running etcd cluster. It normally requests each member's status once per second, and
/// the member list from one member every ten seconds. It sends no other requests, and contacts only
/// the endpoints that it was given.
class ClusterWatch : public QObject {
    Q_OBJECT

public:
    struct WatchedMember {
        QUrl endpoint;
        std::optional<MemberStatus> status;
        /// Why a status request last failed. A later success does not clear this.
        QString failure;
        bool awaitsReply = false; ///< True while a status request is outstanding.
        std::uint64_t id = 0;     ///< The etcd member id in the last status; 0 before the first.
        /// The commit index in the previous status; 0 if that request failed or there was none.
        std::uint64_t previousCommitIndex = 0;

        [[nodiscard]] bool hasRepliedOrFailed() const { return status || !failure.isEmpty(); }
    };

    ClusterWatch(const QList<QUrl> &endpoints, const QSslConfiguration &sslConfig);

    /// Starts polling. The first call sends requests at once; after stop(), polling resumes a
    /// second later.
    void start();
    void stop() { m_pollTimer.stop(); }
    [[nodiscard]] bool isRunning() const { return m_pollTimer.isActive(); }
    [[nodiscard]] const std::vector<WatchedMember> &members() const { return m_members; }
    /// True if each member has replied or failed at least once, and the first request for the
    /// member list is not outstanding.
    [[nodiscard]] bool hasPolledEveryMemberOnce() const;
    /// True if a watched member is the leader or knows a leader.
    [[nodiscard]] bool knowsLeader() const;
    [[nodiscard]] bool isLearner(std::uint64_t memberId) const;
    /// Returns a label for a member: the address of the watched endpoint that has reported
    /// `memberId` as its id, or else the member's name or id. Returns "none" for the id 0.
    [[nodiscard]] QString nameOf(std::uint64_t memberId) const;

Q_SIGNALS:
    /// Reports a watched member's first state, and later changes to it. The state consists of the
    /// role, term, vote and leader, and of whether a watched leader has seen the member lag for a
    /// second. `words` describes the state and the commit index. While status requests fail, the
    /// reason for the failure takes the place of the state.
    void memberChanged(const QString &member, const QString &words);
    /// Reports a newly discovered member that is not watched, or a change in such a member, for
    /// example a new address. Also reports when requests for the member list begin to fail.
    void noticeReported(const QString &subject, const QString &words);
    /// Emitted after each reply or failed request, provided that hasPolledEveryMemberOnce() is
    /// true.
    void updated();

private:
    /// One entry of the cluster's member list.
    struct ListedMember {
        QString name;
        QString address; ///< The first client URL; empty if the member has never started.
        bool isLearner = false;
    };
    /// How far a member's log is behind the commit index, according to the leader.
    struct Lag {
        std::uint64_t entries = 0;
        /// True if the member lacks entries that were already committed at the leader's previous
        /// poll, which was normally a second ago.
        bool hasLastedASecond = false;
    };
    using ReplyHandler = std::function<void(const Result<QByteArray> &)>;

    void send(const QUrl &endpoint, const QString &path, const ReplyHandler &done);
    void requestStatuses();
    void requestMemberList(const QUrl &endpoint);
    void handleStatus(std::size_t memberIndex, const Result<MemberStatus> &status);
    void reportChanges();
    void reportUnwatchedMembers();
    /// Stores `state` as the reported state of `subject`. Returns true if the state has changed.
    bool updateReportedState(const QString &subject, const QString &state);
    [[nodiscard]] bool isWatched(std::uint64_t memberId) const;
    [[nodiscard]] Lag lagOf(std::uint64_t memberId) const;
    [[nodiscard]] static QString lagWords(Lag lag);

    QNetworkAccessManager m_network;
    QSslConfiguration m_sslConfig;
    std::vector<WatchedMember> m_members;
    std::map<std::uint64_t, ListedMember> m_listedMembers;
    std::map<QString, QString> m_lastReportBySubject; ///< The last reported state of each subject.
    QDeadlineTimer m_nextMemberListRequest{0};
    QTimer m_pollTimer;
    bool m_hasStartedOnce = false;
    bool m_awaitsMemberList = false;
    /// The notice to show if the last request for the member list failed; "" if it succeeded. Holds
    /// no value until the first request has finished.
    std::optional<QString> m_memberListFailure;
};

} // namespace flotilla
