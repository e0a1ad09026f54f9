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

/// Parses the Raft status in a `/debug/vars` response. Returns an error if the response has no Raft
/// status.
[[nodiscard]] Result<MemberStatus> parseMemberStatus(const QByteArray &vars);

/// The result of a client's put, get or compare-and-swap.
struct CallResult {
    /// Fail is used only if the call has certainly had no effect.
    Outcome outcome = Outcome::Unknown;
    /// The result, in the same form as in Flotilla's own key-value store. A get gives the value
    /// that it has read, and a write gives "ok". A compare-and-swap that did not match gives "no".
    /// If `outcome` is not Ok, this holds the reason instead.
    std::string value;
    bool isAnswered = false; ///< True if a complete reply arrived, even one with an error.
    bool wasSent = false;
};

/// Sends requests to the client ports of local members. Each request is sent at most once.
class MemberRequests : public QObject {
    Q_OBJECT

public:
    using ReplyHandler = std::function<void(const MemberReply &)>;

    /// Sends `GET /debug/vars`, for parseMemberStatus().
    void requestStatus(quint16 port, const ReplyHandler &done);
    /// Asks the member for the index of the last entry that it has applied to its store. Calls
    /// `done` with that index, or with 0 if the request fails or the reply lacks the index.
    void requestAppliedIndex(quint16 port, const std::function<void(std::uint64_t)> &done);
    void call(quint16 port, const Call &call, const std::function<void(const CallResult &)> &done);
    /// Posts `body` to etcd's JSON gateway. `path` is the part of the URL after /v3/.
    void post(quint16 port, const char *path, const QJsonObject &body, const ReplyHandler &done);

private:
    void get(quint16 port, const char *path, const ReplyHandler &done);
};

} // namespace flotilla
