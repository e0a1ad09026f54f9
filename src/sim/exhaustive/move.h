#pragma once

#include "core/types.h"
#include "model/names.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>

namespace flotilla::search {

enum class MoveKind : std::uint8_t {
    Timeout, ///< The server starts an election.
    Vote,    ///< The peer receives the server's RequestVote, and the server receives the reply.
    Append,  ///< The peer receives one AppendEntries, and the server receives any reply.
    Command, ///< The server, which is a leader, appends an entry.
    Reboot,  ///< The server crashes and restarts. Messages in flight to it are dropped.
    /// A held-back message from the server reaches the peer. If the message is a request, the
    /// server receives any reply at once.
    Release,
};
inline constexpr std::size_t kMoveKindCount = 6;

/// Selects the message that a Vote or Append move holds back. A held-back message is also called a
/// late message. It arrives only if a Release move delivers it.
enum class HeldBackMessage : std::uint8_t { None, Request, Reply };

/// One step of a searched run, such as an election timeout, or a request together with its reply. A
/// message that no move delivers does not arrive.
struct Move {
    MoveKind kind = MoveKind::Timeout;
    NodeId server;
    NodeId peer = {}; ///< The receiver, for Vote, Append and Release moves.
    HeldBackMessage late =
        HeldBackMessage::None; ///< The message that a Vote or Append move holds back.
    /// For a Release move, the index of the message to deliver. The held-back messages are numbered
    /// oldest first.
    std::uint8_t lateMessageIndex = 0;

    bool operator==(const Move &) const = default;
};

/// Returns "timeout", "vote", "append", "command", "reboot" or "release".
[[nodiscard]] const char *moveKindName(MoveKind kind);
/// Returns the move in a few English words, such as "vote S1 S2" or "append S1 S3 late=reply".
[[nodiscard]] std::string moveText(const Move &move, const Names &names);
/// Returns the command text of the entry that a Command move appends. The text does not name the
/// leader, so the search can merge states that differ only in the names of servers.
[[nodiscard]] std::string commandText(Term term, Index index);

} // namespace flotilla::search
