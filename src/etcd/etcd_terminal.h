#pragma once

#include <utility>

#include "etcd/member_requests.h"

#include <QPointer>

namespace flotilla {

/// Carries out the most common commands of etcdctl: put, get, del, watch and lease.
class EtcdTerminal : public QObject {
    Q_OBJECT

public:
    /// Parses `line` and sends the command to the member with the client port `port`. Emits
    /// printed() with the reply, or with a usage text if the line is invalid. The line "unwatch"
    /// sends no request, but ends the running watch; it is invalid if there is no watch.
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
    QPointer<MemberCall> m_watch; ///< The running watch, if any. A new watch replaces it.
};

} // namespace flotilla
