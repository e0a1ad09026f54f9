#pragma once

#include "core/types.h"
#include "model/names.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>

namespace flotilla::search {

enum class MoveKind : std::uint8_t {
    Timeout, ///< the server starts an election
    Vote,    ///< the peer gets the server's RequestVote, and the server the reply
    Append,  ///< the peer gets one AppendEntries of the server, and the server the reply
    Command, ///< the server, a leader, appends an entry
    Reboot,  ///< the server crashes and restarts; messages on their way to it are dropped
    Release, ///< a late message from the server reaches the peer; a reply to it follows at once
};
inline constexpr std::size_t kMoveKindCount = 6;

/// The message of a Vote or an Append that is held back until a Release.
enum class HeldBackMessage : std::uint8_t { None, Request, Reply };

/// One step of a run, as a person would name it. A message that no move delivers is dropped.
struct Move {
    MoveKind kind = MoveKind::Timeout;
    NodeId server;
    NodeId peer = {};                             ///< of Vote, Append and Release
    HeldBackMessage late = HeldBackMessage::None; ///< of Vote and Append
    std::uint8_t lateMessageIndex =
        0; ///< of Release: the place among the late messages, oldest first

    bool operator==(const Move &) const = default;
};

/// Returns "timeout", "vote", "append", "command", "reboot" or "release".
[[nodiscard]] const char *moveKindName(MoveKind kind);
/// Returns the move in a few English words, such as "vote S1 S2" or "append S1 S3 late=reply".
[[nodiscard]] std::string moveText(const Move &move, const Names &names);
/// Returns the text of the entry that a Command appends. It does not name the leader, so that
/// servers stay interchangeable.
[[nodiscard]] std::string commandText(Term term, Index index);

} // namespace flotilla::search
