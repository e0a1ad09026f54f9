#pragma once

#include "core/rules.h"
#include "core/types.h"

#include <optional>

namespace flotilla {

/// When a leader sends entries: as soon as it has them, or with the next heartbeat.
enum class Replicate { Eager, Heartbeat };
/// Whether what a server has to save reaches the disk by itself, or when a user says so.
enum class Persist { Implicit, Explicit };
/// How a leader makes sure that what it reads is not old (§8; dissertation, 6.4): by an entry in the log, by
/// a round of heartbeats, or by its clock.
enum class ReadBy { Log, Index, Lease };
/// "log", "index", "lease".
[[nodiscard]] const char *readByName(ReadBy how);

/// How members change: by way of joint consensus (§6), or one voter at a time (dissertation, 4.1).
enum class Membership { Joint, Single };
/// "joint", "single".
[[nodiscard]] constexpr const char *membershipName(Membership how)
{
    return how == Membership::Joint ? "joint" : "single";
}

/// The options of one server, which the scenario command `set` changes.
struct RaftOptions {
    Duration electionTimeoutMin = Duration::millis(150); ///< "e.g., 150–300 ms" (§5.2)
    Duration electionTimeoutMax = Duration::millis(300);
    Duration heartbeat = Duration::millis(50);
    bool noop = true; ///< a new leader's first entry (§8)
    Replicate replicate = Replicate::Eager;
    std::uint32_t maxEntries = 64; ///< in one AppendEntries
    bool splitTerms = false;       ///< one AppendEntries carries one term only
    Persist persist = Persist::Implicit;
    bool preVote = false; ///< ask before an election whether it could be won (dissertation, 9.6)
    bool checkQuorum = false;   ///< a leader that no majority answers steps down (6.2)
    bool pipeline = false;      ///< entries are sent on before earlier ones are answered (10.2.2)
    std::uint32_t inflight = 8; ///< most such AppendEntries to each follower
    ReadBy read = ReadBy::Log;
    std::uint32_t compactAfter = 0; ///< so many entries are applied between two snapshots; 0: none is taken (§7)
    std::optional<std::uint32_t> keepEntries = {}; ///< that a snapshot includes, for slow followers
    std::uint32_t chunk = 16384; ///< most bytes of a snapshot in one message
    Membership membership = Membership::Joint;
    /// A change of members is given up if a new voter does not answer for this time; 0: never.
    Duration joinTimeout = Duration::seconds(30);
    /// A leader replaces an outdated snapshot that it sends, and keeps the entries that follow on it.
    bool snapshotCatchUp = true;
    /// A removed server learns of its removal and starts no more elections.
    bool quietWhenRemoved = true;
    /// If set, overrides ClientOptions::timeout of all built-in clients. Servers ignore this field,
    /// and all have the same value. It is part of RaftOptions so that it is saved and compared
    /// along with the servers' options.
    std::optional<Duration> clientTimeout = {};
    RuleSet broken = {}; ///< the rules that are off

    /// True if a rule is off. noop=off is another name of rule.noop=off.
    [[nodiscard]] bool isOff(Rule rule) const
    {
        return broken.contains(rule) || (rule == Rule::Noop && !noop);
    }

    /// Half of compactAfter unless keepEntries says it.
    [[nodiscard]] std::uint32_t keptEntries() const { return keepEntries.value_or(compactAfter / 2); }

    /// A leader has to know which of its heartbeats an answer belongs to.
    [[nodiscard]] bool countsRounds() const
    {
        return preVote || checkQuorum || pipeline || read != ReadBy::Log;
    }

    /// What the server holds and what its disk holds may not be the same between two turns.
    [[nodiscard]] bool diskMayDiffer() const
    {
        return persist == Persist::Explicit || broken.contains(Rule::SaveFirst)
               || broken.contains(Rule::PersistVote) || broken.contains(Rule::PersistTerm);
    }

    /// Reads by lease are current only as long as nobody votes within it.
    [[nodiscard]] bool leaseIsSafe() const { return read != ReadBy::Lease || checkQuorum; }

    bool operator==(const RaftOptions &) const = default;
};

/// Most bytes of commands in one AppendEntries, unless its first entry alone is longer.
inline constexpr std::size_t kMaxAppendBytes = 512 * 1024;
/// Most bytes of its entries with their terms and sessions, so that it fits into a frame of 1 MiB.
inline constexpr std::size_t kMaxAppendFrameBytes = 1024 * 1024 - 128;
/// Bytes that an entry takes in a frame besides its text and its client's name.
inline constexpr std::size_t kEntryFrameBytes = 22;

/// A leader keeps nothing for a follower that has not answered for so many election timeouts.
inline constexpr std::int64_t kSilentTimeouts = 10;

/// How long a client waits for an answer before it tries the next server.
inline constexpr Duration kClientPatience = Duration::millis(500);
/// How long a client waits when a server knows no leader, before it tries the next one.
inline constexpr Duration kClientPause = Duration::millis(100);

/// How a client looks for the leader.
struct ClientOptions {
    enum class Retry {
        Next, ///< it follows every redirect
        All, ///< it asks every server before it returns to one that did not answer
        Twice ///< Follows a redirect, unless it has asked that server twice in this round.
    };
    Retry retry = Retry::Twice;
    Duration timeout = kClientPatience;
    /// True if RaftOptions::clientTimeout does not override `timeout`. No scenario can set this.
    bool keepsTimeout = false;

    /// True if the client searches in rounds, each of which asks every server. A leader also lets
    /// such a client's repeated read keep its place (Raft::keepRoundsOf()).
    [[nodiscard]] bool asksEveryServer() const { return retry != Retry::Next; }
};

/// The values that server and client options have if a scenario does not set them.
struct DefaultOptions {
    RaftOptions server = {};
    ClientOptions client = {};
};
/// The default options with three corrections turned off: `snapshotCatchUp`, `quietWhenRemoved` and
/// Retry::Twice. Runs of versions up to 0.12.0, and hand-ins up to 0.14.0, rely on these values without
/// listing them. The values are also assumed for servers whose options are unknown, as in a trace.
inline constexpr DefaultOptions kUncorrectedDefaults{
    {.snapshotCatchUp = false, .quietWhenRemoved = false}, {.retry = ClientOptions::Retry::Next}};

} // namespace flotilla
