#pragma once

#include <utility>

#include "core/result.h"
#include "etcd/etcd_options.h"
#include "etcd/member_requests.h"

#include <QList>
#include <QObject>
#include <QSslConfiguration>
#include <QString>
#include <QTimer>
#include <QUrl>

#include <map>
#include <optional>
#include <vector>

namespace flotilla {

/// Returns what connections with these certificates need. Refused if a file cannot be read, or one of a pair is missing.
[[nodiscard]] Result<QSslConfiguration> readCertificates(const CertificateFiles &files);
/// Reads client addresses with commas between them. One without http:// or https:// gets https if isSecure.
[[nodiscard]] Result<QList<QUrl>> readEndpoints(const QString &text, bool isSecure);

/// Watches a running etcd cluster by asking each member for its status, at most once per second. It sends nothing else.
class ClusterWatch : public QObject {
    Q_OBJECT

public:
    struct Watched {
        QUrl endpoint;
        std::optional<MemberStatus> status;
        QString failure;      ///< why there is no status
        QString words;        ///< that were told last
        bool isAsked = false; ///< and has not answered
    };

    ClusterWatch(const QList<QUrl> &endpoints, const QSslConfiguration &security);

    /// Sends the first requests at once; after stop(), a second later.
    void start();
    void stop() { m_timer.stop(); }
    [[nodiscard]] bool isRunning() const { return m_timer.isActive(); }
    [[nodiscard]] const std::vector<Watched> &members() const { return m_members; }

Q_SIGNALS:
    /// Emitted if a member's status differs from the one before. words: its role, term, vote, commit index and delay.
    void changed(const QString &member, const QString &words);
    /// Emitted after each reply, or failure.
    void answered(bool isReached);

private:
    void ask();
    void take(std::size_t place, const Result<MemberStatus> &status);
    void tell();
    [[nodiscard]] QString nameOf(std::uint64_t memberId) const;
    [[nodiscard]] QString wordsOf(const MemberStatus &status) const;

    MemberRequests m_requests;
    std::vector<Watched> m_members;
    QTimer m_timer;
    bool m_hasAsked = false;
};

} // namespace flotilla
