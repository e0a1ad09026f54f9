#pragma once

#include <utility>

#include "etcd/member_requests.h"

#include <QPointer>

namespace flotilla {

/// Carries out the most common commands of etcdctl: put, get, del, watch and lease.
class EtcdTerminal : public QObject {
    Q_OBJECT

public:
    /// Sends a command to a member's client port. Its reply, or what is wrong with the line, is printed.
    void runCommand(const QString &line, quint16 port);

Q_SIGNALS:
    void printed(const QString &text);

private:
    using ReplyFormatter = std::function<QString(const QJsonObject &)>;

    bool runKeyCommand(const QStringList &words, const QStringList &options);
    bool runLeaseCommand(const QStringList &words);
    void postAndPrint(const char *path, const QJsonObject &body, const ReplyFormatter &format);
    void startWatch(const QString &key, const QJsonObject &range);

    MemberRequests m_requests;
    quint16 m_port = 0;
    QPointer<MemberCall> m_watch; ///< a new watch ends it
};

} // namespace flotilla
