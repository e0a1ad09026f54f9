#pragma once

#include "core/types.h"

#include <memory>
#include <string>

namespace flotilla {

/// What a line of the event feed is about; for its mark and for filters. Confirmation: what only
/// tells again, server by server, what another line has told of the cluster.
enum class FeedKind {
    Election,
    Vote,
    Replication,
    Heartbeat,
    Confirmation,
    Commit,
    Client,
    Network,
    Act,
    Fault
};

/// One event in plain words: "S3 refuses S1's vote request: its log is behind".
struct FeedLine {
    std::uint64_t seq = 0; ///< of the event
    Instant at;
    NodeId who; ///< none: the user
    Term term;  ///< that server's, after the event; 0 where there is none
    FeedKind kind = FeedKind::Act;
    std::string subject; ///< "S3", "C1", "you"
    std::string text;    ///< what follows the subject
    Index ledgerRow = {}; ///< the row of leader_logs.db that it tells of; else 0
    std::shared_ptr<const std::string> whole = {}; ///< null if the text leaves nothing out

    /// Returns the text with its commands and values in full.
    [[nodiscard]] const std::string &wholeText() const { return whole ? *whole : text; }
    [[nodiscard]] bool isNews() const
    {
        return kind != FeedKind::Heartbeat && kind != FeedKind::Confirmation;
    }
};

/// One line that a server's process has written, such as a line of etcd's log.
struct OutputLine {
    enum class Level { Info, Warning, Error };

    Instant at;
    NodeId who;
    Level level = Level::Info;
    std::string text; ///< the message and its fields, with the names of servers in place of their ids
    std::string raw;  ///< as it was written
};

} // namespace flotilla
