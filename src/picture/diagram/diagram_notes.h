#pragma once

#include "picture/diagram/message_history.h"

#include <QString>

namespace flotilla {

/// A few words about a change, such as "x=2 committed".
struct DiagramNote {
    enum class Kind {
        Plain,         ///< beside the line of its server
        Fault,         ///< likewise, in red
        Deleted,       ///< likewise, with a struck entry on the line
        BlockedByDisk, ///< a save blocks its server; the label belongs to that part of the line
        Client,        ///< a command or its answer, beside the client's line
        LeaderWait,    ///< for a leader, below the diagram
        Elected,       ///< above the diagram, as are the following ones
        Commit,
        Network,
        Violation,
    };

    Kind kind = Kind::Plain;
    NodeId endpoint; ///< NodeId{} if it is about the whole cluster
    QString text;
    std::uint64_t waitStartMoment = 0; ///< the moment with which a wait has begun
};

/// Returns the notes on a moment. Its cost does not depend on the length of the run.
[[nodiscard]] std::vector<DiagramNote> diagramNotesAt(const Timeline &timeline,
                                                      std::uint64_t moment);
/// Returns the note on a wait for a leader that lasts beyond a moment, as far as it is known at `now`.
[[nodiscard]] std::optional<DiagramNote> ongoingLeaderWaitNote(const Timeline &timeline,
                                                               std::uint64_t moment, Instant now);

/// Returns the note on a server that a save blocks.
[[nodiscard]] QString blockedByDiskText();
/// Returns "12 heartbeats"; "" if there are none.
[[nodiscard]] QString idleHeartbeatCountWords(MessageHistory::IdleMessageCounts idle);
/// Returns "163 ms, 12 heartbeats, 3 messages dropped".
[[nodiscard]] QString foldedWaitWords(Duration length, MessageHistory::IdleMessageCounts idle);

} // namespace flotilla
