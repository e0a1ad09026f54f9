#pragma once

#include <utility>

#include "core/key_value.h"
#include "core/message.h"
#include "core/result.h"
#include "etcd/member_call.h"
#include "etcd/member_status.h"

#include <QByteArray>
#include <QJsonObject>
#include <QObject>

#include <functional>
#include <string>

namespace flotilla {

/// Returns what `/debug/vars` says of Raft; an error if it says nothing of it.
[[nodiscard]] Result<MemberStatus> parseMemberStatus(const QByteArray &vars);

/// What became of a put, get or cas.
struct CallResult {
    Outcome outcome = Outcome::Unknown; ///< Fail only if it has certainly had no effect
    std::string value;       ///< the value, or "ok" and "no" as Flotilla's store; else the reason
    bool isAnswered = false; ///< by the member, be it with an error
    bool wasSent = false;
};

/// Requests to the client ports of members on this computer. Each is sent at most once.
class MemberRequests : public QObject {
    Q_OBJECT

public:
    using ReplyHandler = std::function<void(const MemberReply &)>;

    /// Sends `GET /debug/vars`, for readMemberStatus().
    void requestStatus(quint16 port, const ReplyHandler &done);
    /// done: gets the last entry that the member has applied to its store; 0 if it does not say.
    void requestAppliedIndex(quint16 port, const std::function<void(std::uint64_t)> &done);
    void call(quint16 port, const Call &call, const std::function<void(const CallResult &)> &done);
    /// Sends any request of etcd's JSON gateway. path: what follows /v3/.
    void post(quint16 port, const char *path, const QJsonObject &body, const ReplyHandler &done);

private:
    void get(quint16 port, const char *path, const ReplyHandler &done);
};

} // namespace flotilla
