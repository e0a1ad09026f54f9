#pragma once

#include "core/effects.h"
#include "core/options.h"
#include "model/disk_view.h"
#include "model/names.h"
#include "model/violation.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace flotilla {

class Action;

/// Why a message never arrived. Closed and Unanswered are of etcd: its connection had ended, or nothing shows that
/// its receiver handled it.
enum class DropReason { Loss, Partition, Crash, User, Closed, Unanswered };
/// "loss", "partition", "crash", "user". Closed and Unanswered count as "loss".
[[nodiscard]] const char *dropReasonName(DropReason reason);

/// The kinds of events. kName is the value of "ev" in a trace; its "st" is Event::status. A struct
/// without members is an event of one server, and traces read and write it without further code.
namespace what {

/// The base of a server's events that only an action causes. They share its step of the timeline.
struct ByAction {};

struct Timeout {
    static constexpr const char *kName = "timeout";
};
struct Send {
    static constexpr const char *kName = "send";
    std::uint32_t id;
    MessagePtr message;
};
struct Receive {
    static constexpr const char *kName = "recv";
    std::uint32_t id;
    MessagePtr message;
    Verdict verdict;
};
struct BecomeLeader {
    static constexpr const char *kName = "becomeLeader";
};
struct Propose {
    static constexpr const char *kName = "propose";
    Index index;
    Entry entry;
};
struct Commit {
    static constexpr const char *kName = "commit";
    Index from; ///< commitIndex before
};
struct Apply {
    static constexpr const char *kName = "apply";
    Index index;
    Entry entry;
};
struct Persisted {
    static constexpr const char *kName = "persist";
};
struct Crash : ByAction {
    static constexpr const char *kName = "crash";
};
struct Restart : ByAction {
    static constexpr const char *kName = "restart";
};
struct Create : ByAction {
    static constexpr const char *kName = "create";
};
struct Pause : ByAction {
    static constexpr const char *kName = "pause";
};
struct Resume : ByAction {
    static constexpr const char *kName = "resume";
};
struct Drop {
    static constexpr const char *kName = "drop";
    std::uint32_t id;
    MessagePtr message;
    DropReason reason;
};
struct Dup {
    static constexpr const char *kName = "dup";
    std::uint32_t id;
    MessagePtr message;
    std::uint32_t newId;
};
struct Ledger { ///< a row written; the event's node is the leader that wrote it
    static constexpr const char *kName = "ledger";
    Index index;
    Entry entry;
};
struct Invoke {
    static constexpr const char *kName = "invoke";
    CommandPtr command;
};
struct Return {
    static constexpr const char *kName = "return";
    CommandPtr command;
    Outcome outcome;
    std::string value;
};
struct Violated {
    static constexpr const char *kName = "violation";
    Violation violation;
};
struct Inject {
    static constexpr const char *kName = "inject";
    std::uint32_t id;
    MessagePtr message;
};
struct Act { ///< what the user did
    static constexpr const char *kName = "cmd";
    std::string text; ///< in the scenario language
    /// Of an event that was read from a trace: as much as actionInTrace() reads, which may be nullptr.
    std::shared_ptr<const Action> action = {};
};
struct PreTimeout {
    static constexpr const char *kName = "preTimeout";
};
struct StepDown {
    static constexpr const char *kName = "stepDown";
    bool isRemoved = false; ///< it has no vote any more; else no majority answers
};
struct GiveUpChange { ///< a leader ends a change of members
    static constexpr const char *kName = "note";
    NodeId silent;    ///< the new voter that has not answered
};
struct Compact { ///< a server compacted its log
    static constexpr const char *kName = "snapshot";
    Index lastIncludedIndex;
    Term lastIncludedTerm;
    Index firstIndex; ///< of its log from now on
};

/// The base of the events of a server's disk. A crashed server has them too.
struct OfDisk {
    DiskRef disk; ///< right after the event
};
struct SaveBegin : OfDisk {
    static constexpr const char *kName = "saveBegin";
};
struct SaveEnd : OfDisk {
    static constexpr const char *kName = "saveEnd";
    bool isAtOnce = false; ///< it has saved the current state, without a SaveBegin
};
struct Flush : OfDisk {
    static constexpr const char *kName = "flush";
};
struct DiskChange : OfDisk { ///< any other change: options, waiting messages, a crash, a restart
    static constexpr const char *kName = "disk";
};
/// Follows the server's Crash, if it was up. The losses are counted from its state before that.
struct PowerFailure : OfDisk, ByAction {
    static constexpr const char *kName = "powerfail";
    Index lostFrom; ///< the entries that are gone; both 0 if none are
    Index lostTo;
    Term lostTerm;                  ///< its currentTerm, if the disk has an earlier one; else 0
    std::optional<NodeId> lostVote; ///< its votedFor, if the disk lacks it
    bool losesCache = false;        ///< saves that had ended are gone too
};
struct Damage : OfDisk, ByAction {
    static constexpr const char *kName = "damage";
};
/// `restart all` leaves a damaged server down. A `restart` that names it fails, and leaves no event.
struct RestartRefused : OfDisk, ByAction {
    static constexpr const char *kName = "restartRefused";
};

/// What only another program's trace tells; it is kept as it stands there.
struct Remark {
    std::string kind;   ///< "stepDown", "link", "tick", "note"
    std::string text;   ///< its "text", for people
    std::string fields; ///< `,"key":value` of all fields that an event's first ones do not say
};

} // namespace what

using AnyEvent =
    std::variant<what::Timeout, what::Send, what::Receive, what::BecomeLeader, what::Propose,
                 what::Commit, what::Apply, what::Persisted, what::Crash, what::Restart,
                 what::Create, what::Pause, what::Resume, what::Drop, what::Dup, what::Ledger,
                 what::Invoke, what::Return, what::Violated, what::Inject, what::Act, what::Remark,
                 what::PreTimeout, what::StepDown, what::Compact, what::GiveUpChange,
                 what::SaveBegin, what::SaveEnd, what::Flush, what::DiskChange,
                 what::PowerFailure, what::Damage, what::RestartRefused>;

/// One of them. It is copied and moved in event.cpp: what a variant of so many takes to compile is
/// not taken in every file.
class EventBody : public AnyEvent {
public:
    using AnyEvent::AnyEvent;
    EventBody();
    EventBody(const EventBody &other);
    EventBody(EventBody &&other) noexcept;
    EventBody &operator=(const EventBody &other);
    EventBody &operator=(EventBody &&other) noexcept;
    ~EventBody();
    friend bool operator==(const EventBody &, const EventBody &) = delete; // their parts have none
    friend bool operator<(const EventBody &, const EventBody &) = delete;
};

/// Returns nullptr unless it is an event of a disk.
[[nodiscard]] const what::OfDisk *diskEventIn(const EventBody &body);

/// One line of a trace. The pointed-to status lives as long as the call that hands the event over.
struct Event {
    std::uint64_t seq = 0;
    Instant at;
    NodeId node; ///< whose event it is; of a client too; none of Act and Violated
    const Status *status = nullptr; ///< that server right after it; null for clients
    EventBody body;
};

/// The first line: who takes part and from where they begin.
struct TraceHeader {
    struct Server {
        NodeId id;
        Status status;
        Log log;
        std::optional<RuleSet> rulesOff = {}; ///< only if they differ from the cluster's
    };

    Names names;
    NodeSet voters;
    /// The options of the cluster. Individual servers may have different options.
    RaftOptions options = kUncorrectedDefaults.server;
    std::uint64_t seed = 1;
    std::vector<Server> servers;
    std::string etcdVersion = {}; ///< "" unless the servers are etcd members
};

/// Someone who wants to know what happens, in the order in which it does.
class TraceSink {
public:
    virtual ~TraceSink() = default;
    virtual void begin(const TraceHeader &header) = 0;
    /// names: with all endpoints there are by now.
    virtual void take(const Event &event, const Names &names) = 0;
};

} // namespace flotilla
