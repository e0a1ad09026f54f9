#pragma once

#include "core/entry.h"

#include <array>
#include <concepts>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace flotilla {

/// "Invoked by candidates to gather votes" (Figure 2, §5.2).
struct RequestVote {
    static constexpr const char *kName = "RequestVote";

    Index lastLogIndex;
    Term lastLogTerm;
    bool preVote = false;  ///< it only asks whether it could win (dissertation, 9.6)
    bool transfer = false; ///< its leader told it to stand (dissertation, 3.10)
    bool operator==(const RequestVote &) const = default;
};

struct RequestVoteReply {
    static constexpr const char *kName = "RequestVoteReply";

    bool voteGranted = false;
    bool preVote = false;
    bool removed = false; ///< the candidate has no vote in the committed configuration
    bool operator==(const RequestVoteReply &) const = default;
};

/// "Invoked by leader to replicate log entries; also used as heartbeat" (Figure 2, §5.3).
struct AppendEntries {
    static constexpr const char *kName = "AppendEntries";

    Index prevLogIndex;
    Term prevLogTerm;
    std::vector<Entry> entries;
    Index leaderCommit;
    /// Counts the leader's rounds of heartbeats, and comes back with the answer; 0 where nobody needs it.
    std::uint64_t round = 0;
    /// With read=lease: the follower is asked not to vote for so many microseconds (dissertation, 6.4.1).
    std::uint64_t lease = 0;
    bool operator==(const AppendEntries &) const = default;
};

/// Why a log did not fit (§5.3): the term of the entry at prevLogIndex, or 0 where there is none,
/// and the first index that the follower stores for that term, or the one past its end.
struct Conflict {
    Index index;
    Term term;
    bool operator==(const Conflict &) const = default;
};

struct AppendEntriesReply {
    static constexpr const char *kName = "AppendEntriesReply";

    bool success = false;
    Index matchIndex; ///< prevLogIndex + number of entries on success, else 0
    std::optional<Conflict> conflict;
    std::uint64_t round = 0; ///< of the AppendEntries that it answers
    std::uint64_t leaseShortBy = 0; ///< microseconds of the lease that the follower does not grant
    bool operator==(const AppendEntriesReply &) const = default;
};

/// A client's command, with its session (§8).
struct ClientRequest {
    static constexpr const char *kName = "ClientRequest";

    CommandPtr command;
    bool operator==(const ClientRequest &other) const
    {
        return Entry{{}, command} == Entry{{}, other.command};
    }
};

/// What became of a client's command.
enum class Outcome { Ok, Fail, Unknown, Redirect };

struct ClientReply {
    static constexpr const char *kName = "ClientReply";

    std::uint64_t op = 0;
    Outcome outcome = Outcome::Ok;
    /// The answer of the state machine; of a plain command the index at which it was committed.
    std::string value;
    /// With Redirect: the leader, where the server knows one.
    std::optional<NodeId> leader;
    bool operator==(const ClientReply &) const = default;
};

/// "The prior leader sends a TimeoutNow request to the target server" (dissertation, 3.10).
struct TimeoutNow {
    static constexpr const char *kName = "TimeoutNow";

    bool operator==(const TimeoutNow &) const = default;
};

/// "Invoked by leader to send chunks of a snapshot to a follower" (Figure 13, §7).
struct InstallSnapshot {
    static constexpr const char *kName = "InstallSnapshot";

    Index lastIncludedIndex;
    Term lastIncludedTerm;
    std::uint64_t offset = 0; ///< of the chunk, in the snapshot's data
    bool done = false;        ///< it is the last one
    std::uint64_t size = 0;   ///< of all chunks
    std::string data;
    std::uint64_t round = 0; ///< as of AppendEntries
    std::uint64_t lease = 0; ///< as of AppendEntries
    bool operator==(const InstallSnapshot &) const = default;
};

struct InstallSnapshotReply {
    static constexpr const char *kName = "InstallSnapshotReply";

    bool success = false;
    std::uint64_t offset = 0; ///< of the chunk that it answers
    Index matchIndex;         ///< lastIncludedIndex once all chunks are there, else 0
    std::uint64_t round = 0;
    std::uint64_t leaseShortBy = 0; ///< as of AppendEntriesReply
    bool operator==(const InstallSnapshotReply &) const = default;
};

using MessageBody =
    std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, ClientRequest,
                 ClientReply, TimeoutNow, InstallSnapshot, InstallSnapshotReply>;

/// What one endpoint says to another.
struct Message {
    NodeId from;
    NodeId to;
    /// The sender's currentTerm; 0 from a client.
    Term term;
    MessageBody body;

    bool operator==(const Message &) const = default;
};
using MessagePtr = std::shared_ptr<const Message>;

template <typename Body>
[[nodiscard]] MessagePtr makeMessage(NodeId from, NodeId to, Term term, Body &&body)
{
    return std::make_shared<Message>(Message{from, to, term, std::forward<Body>(body)});
}

/// Returns the name of its type in traces and scenarios: "RequestVote", "AppendEntriesReply" …
[[nodiscard]] const char *typeName(const Message &message);
/// Returns an empty message of each type, in the order of MessageBody.
[[nodiscard]] const std::array<MessageBody, std::variant_size_v<MessageBody>> &emptyMessages();
/// Returns an empty message of the type of that name, or nullptr.
[[nodiscard]] const MessageBody *emptyMessage(std::string_view typeName);
/// "ok", "fail", "unknown", "redirect".
[[nodiscard]] const char *outcomeName(Outcome outcome);

/// True of what a server takes for word from its leader: AppendEntries and InstallSnapshot.
[[nodiscard]] bool isOfLeader(const Message &message);
/// An AppendEntries without entries.
[[nodiscard]] bool isHeartbeat(const Message &message);
/// True of what answers a message, false of what asks.
[[nodiscard]] bool isReply(const Message &message);
/// True of an answer that says no.
[[nodiscard]] bool isRefusal(const Message &message);
/// True of a question before an election, and of its answer.
[[nodiscard]] bool isPreVote(const Message &message);

template <typename T, typename Type>
concept Is = std::same_as<std::remove_const_t<T>, Type>;

// The fields of each message, with the names and in the order of the trace. Every format is made of
// this list: bytes on the wire, traces, scenarios, tables. A member that it lacks does not compile.
//
//   visit(name, value)        is in every trace
//   visit(name, value, told)  is in a trace only where told is true

void forEachField(Is<RequestVote> auto &message, auto &&visit)
{
    auto &[lastLogIndex, lastLogTerm, preVote, transfer] = message;
    visit("lastLogIndex", lastLogIndex);
    visit("lastLogTerm", lastLogTerm);
    visit("preVote", preVote);
    visit("transfer", transfer, bool{transfer});
}

void forEachField(Is<RequestVoteReply> auto &message, auto &&visit)
{
    auto &[voteGranted, preVote, removed] = message;
    visit("voteGranted", voteGranted);
    visit("preVote", preVote);
    visit("removed", removed, bool{removed});
}

void forEachField(Is<AppendEntries> auto &message, auto &&visit)
{
    auto &[prevLogIndex, prevLogTerm, entries, leaderCommit, round, lease] = message;
    visit("prevLogIndex", prevLogIndex);
    visit("prevLogTerm", prevLogTerm);
    visit("entries", entries);
    visit("leaderCommit", leaderCommit);
    visit("round", round, round != 0);
    visit("lease", lease, false);
}

void forEachField(Is<Conflict> auto &conflict, auto &&visit)
{
    auto &[index, term] = conflict;
    visit("conflictIndex", index);
    visit("conflictTerm", term);
}

void forEachField(Is<AppendEntriesReply> auto &message, auto &&visit)
{
    auto &[success, matchIndex, conflict, round, leaseShortBy] = message;
    visit("success", success);
    visit("matchIndex", matchIndex);
    visit("conflict", conflict); // by the names of its own fields
    visit("round", round, round != 0);
    visit("leaseShortBy", leaseShortBy, leaseShortBy != 0);
}

void forEachField(Is<Command> auto &command, auto &&visit)
{
    auto &[text, client, op, hash] = command;
    visit("client", client);
    visit("op", op);
    visit("command", text);
}

void forEachField(Is<ClientRequest> auto &message, auto &&visit)
{
    auto &[command] = message;
    visit("command", command); // by the names of its own fields
}

void forEachField(Is<ClientReply> auto &message, auto &&visit)
{
    auto &[op, outcome, value, leader] = message;
    visit("op", op);
    visit("outcome", outcome);
    visit("value", value, outcome == Outcome::Ok || !value.empty());
    visit("leader", leader, outcome == Outcome::Redirect);
}

void forEachField(Is<TimeoutNow> auto &, auto &&) {}

void forEachField(Is<InstallSnapshot> auto &message, auto &&visit)
{
    auto &[lastIncludedIndex, lastIncludedTerm, offset, done, size, data, round, lease] = message;
    visit("lastIncludedIndex", lastIncludedIndex);
    visit("lastIncludedTerm", lastIncludedTerm);
    visit("offset", offset);
    visit("done", done);
    visit("size", size, false);
    visit("data", data, false);
    visit("round", round, round != 0);
    visit("lease", lease, false);
}

void forEachField(Is<InstallSnapshotReply> auto &message, auto &&visit)
{
    auto &[success, offset, matchIndex, round, leaseShortBy] = message;
    visit("success", success);
    visit("offset", offset);
    visit("matchIndex", matchIndex);
    visit("round", round, round != 0);
    visit("leaseShortBy", leaseShortBy, leaseShortBy != 0);
}

} // namespace flotilla
