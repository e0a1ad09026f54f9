#pragma once

#include "model/view.h"
#include "picture/text.h"

#include <QString>

namespace flotilla {

/// The words about servers, entries and messages: Phrases::tr("leader").
struct Phrases {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Phrases)
};

/// "1.284 s". digits: after the point.
[[nodiscard]] QString clockText(Instant at, int digits = 3);
/// "1.284": seconds to the millisecond, for lists.
[[nodiscard]] QString clockWords(Instant at);
/// "3.2 ms".
[[nodiscard]] QString stretchWords(Duration stretch);
/// "5 ms to 15 ms", or one time if both are the same.
[[nodiscard]] QString stretchWords(Duration least, Duration most);
/// "S1", or "" where there is no such endpoint.
[[nodiscard]] QString nameOf(const ClusterView &view, NodeId id);
/// All names, for texts of layers without Qt.
[[nodiscard]] Names namesNow(const ClusterView &view);
/// "follower", "candidate", "leader", "crashed", "paused".
[[nodiscard]] QString roleWords(const ServerView &server);
/// One message in flight, all its fields in words, in one line.
[[nodiscard]] QString inspectMessage(const ClusterView &view, const MessageView &message);
/// What is to be known of a server, in one line.
[[nodiscard]] QString inspectServer(const ClusterView &view, const ServerView &server);
/// How a link treats what is sent over it, each way.
[[nodiscard]] QString inspectLink(const ClusterView &view, NodeId from, NodeId to);
[[nodiscard]] QString inspectClient(const ClusterView &view, const ClientView &client);
/// What has become of a client's last command: "sent to S2", "redirected to S3", "committed at 4".
[[nodiscard]] QString outcomeWords(const ClusterView &view, const ClientView &client);
[[nodiscard]] QString bookmarkWords(const QString &caption);
/// Returns "A leader after 187 ms: was that luck?" or the like.
[[nodiscard]] QString luckQuestion(const Wait &wait);
/// Returns a line of the scenario language in the user's words.
[[nodiscard]] QString actionWords(const QString &line);
/// "1/50", "1", "5 ×", "as fast as it can".
[[nodiscard]] QString speedWords(double speed);

} // namespace flotilla
