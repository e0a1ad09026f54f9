#pragma once

#include "picture/diagram/message_history.h"

#include <QString>

namespace flotilla {

/// A few words about a change, such as "x=2 committed".
struct DiagramNote {
    enum class Kind {
        Plain,   ///< Drawn beside the server's lane.
        Fault,   ///< Drawn beside the server's lane, in red.
        Deleted, ///< Drawn in red, with a struck-out entry on the server's lane.
        /// The server starts to wait for its disk. The diagram does not draw this note; it labels
        /// the blocked segment of the server's lane instead.
        BlockedByDisk,
        Client,     ///< A command or its answer, drawn beside the client's lane.
        LeaderWait, ///< A time without a working leader, drawn below the lanes.
        Elected,    ///< This kind and the following kinds are drawn above the lanes.
        Commit,
        Network,
        Violation,
    };

    Kind kind = Kind::Plain;
    /// The server or client that the note is attached to; NodeId{} if there is none.
    NodeId endpoint;
    QString text;
    /// For Kind::LeaderWait, the moment at which the wait began.
    std::uint64_t waitStartMoment = 0;
};

/// Returns the notes on what changed at `moment`. The timeline's first moment has none.
[[nodiscard]] std::vector<DiagramNote> diagramNotesAt(const Timeline &timeline,
                                                      std::uint64_t moment);
/// Returns the note for a time without a working leader that has begun by `moment` and has not yet
/// ended. Returns nothing if waitForLeader() finds no such time, or if it began at `now` or later.
/// The duration in the note is counted up to `now` at most.
[[nodiscard]] std::optional<DiagramNote> ongoingLeaderWaitNote(const Timeline &timeline,
                                                               std::uint64_t moment, Instant now);

/// Returns the label for a server that is blocked by a save to its disk.
[[nodiscard]] QString blockedByDiskText();
/// Returns a text such as "12 heartbeats", or "" if there were no idle heartbeats.
[[nodiscard]] QString idleHeartbeatCountWords(MessageHistory::IdleMessageCounts idle);
/// Describes a long wait that the diagram compresses: its length and its idle messages. An example
/// is "163 ms, 12 heartbeats, 3 messages dropped".
[[nodiscard]] QString foldedWaitWords(Duration length, MessageHistory::IdleMessageCounts idle);

} // namespace flotilla
