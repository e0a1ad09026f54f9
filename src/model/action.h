#pragma once

#include "core/message.h"
#include "core/options.h"
#include "model/disk_view.h"
#include "model/event.h"
#include "model/link_table.h"
#include "model/names.h"

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace flotilla {

/// Some options changed, the others as they were.
struct OptionsChange {
    std::optional<std::pair<Duration, Duration>> electionTimeout;
    std::optional<Duration> heartbeat;
    std::optional<bool> noop;
    std::optional<Replicate> replicate;
    std::optional<std::uint32_t> maxEntries;
    std::optional<bool> splitTerms;
    std::optional<Persist> persist;
    std::optional<bool> preVote;
    std::optional<bool> checkQuorum;
    std::optional<bool> pipeline;
    std::optional<std::uint32_t> inflight;
    std::optional<ReadBy> read;
    std::optional<std::uint32_t> compactAfter;
    std::optional<std::uint32_t> keepEntries;
    std::optional<std::uint32_t> chunk;
    std::optional<Membership> membership;
    std::optional<Duration> joinTimeout;
    std::optional<bool> snapshotCatchUp;
    std::optional<bool> quietWhenRemoved;
    std::optional<Duration> clientTimeout;
    std::optional<bool> invariants;
    RuleSet rulesOff = {};
    RuleSet rulesOn = {};

    /// Returns a change that sets each option to its value in `options`, and disables the rules
    /// that `options` disables. The options of forEachExtension() are included only if
    /// `withExtensions` is true.
    [[nodiscard]] static OptionsChange to(const RaftOptions &options, bool withExtensions);
    void applyTo(RaftOptions &options) const;
};

/// Calls `visit` as forEachOption() does, but only for the extensions from the Raft dissertation.
template <typename Visit>
void forEachExtension(const Visit &visit)
{
    visit("preVote", &OptionsChange::preVote, &RaftOptions::preVote);
    visit("checkQuorum", &OptionsChange::checkQuorum, &RaftOptions::checkQuorum);
    visit("pipeline", &OptionsChange::pipeline, &RaftOptions::pipeline);
    visit("inflight", &OptionsChange::inflight, &RaftOptions::inflight);
    visit("read", &OptionsChange::read, &RaftOptions::read);
    visit("compactAfter", &OptionsChange::compactAfter, &RaftOptions::compactAfter);
    visit("keepEntries", &OptionsChange::keepEntries, &RaftOptions::keepEntries);
    visit("chunk", &OptionsChange::chunk, &RaftOptions::chunk);
    visit("membership", &OptionsChange::membership, &RaftOptions::membership);
    visit("joinTimeout", &OptionsChange::joinTimeout, &RaftOptions::joinTimeout);
}

/// Calls visit(name, pointer to OptionsChange member, pointer to RaftOptions member) for each
/// option that is a single member in both structs, in the order in which a scenario line lists
/// them. Skips the options of forEachExtension() unless `withExtensions` is true.
template <typename Visit>
void forEachOption(const Visit &visit, bool withExtensions = true)
{
    visit("heartbeat", &OptionsChange::heartbeat, &RaftOptions::heartbeat);
    visit("noop", &OptionsChange::noop, &RaftOptions::noop);
    visit("replicate", &OptionsChange::replicate, &RaftOptions::replicate);
    visit("maxEntries", &OptionsChange::maxEntries, &RaftOptions::maxEntries);
    visit("splitTerms", &OptionsChange::splitTerms, &RaftOptions::splitTerms);
    visit("persist", &OptionsChange::persist, &RaftOptions::persist);
    if (withExtensions)
        forEachExtension(visit);
    visit("snapshotCatchUp", &OptionsChange::snapshotCatchUp, &RaftOptions::snapshotCatchUp);
    visit("quietWhenRemoved", &OptionsChange::quietWhenRemoved, &RaftOptions::quietWhenRemoved);
    visit("clientTimeout", &OptionsChange::clientTimeout, &RaftOptions::clientTimeout);
}

/// Some traits of a link changed, the others as they were.
struct TraitsChange {
    std::optional<std::pair<Duration, Duration>> delay = {};
    std::optional<double> loss = {};
    std::optional<double> dup = {};
    std::optional<double> reorder = {};
    std::optional<bool> longReorder = {};

    /// Returns the change that gives any link these traits.
    [[nodiscard]] static TraitsChange to(const LinkTraits &traits);
    void applyTo(LinkTraits &traits) const;
    bool operator==(const TraitsChange &) const = default;
};

/// Some options of a disk changed, the others as they were.
struct DiskOptionsChange {
    std::optional<std::pair<Duration, Duration>> delay = {};
    std::optional<bool> blocking = {};
    std::optional<Duration> flush = {};

    /// Returns the change that sets all options to these.
    [[nodiscard]] static DiskOptionsChange to(const DiskOptions &options);
    void applyTo(DiskOptions &options) const;
};

/// Selects messages in flight, as in `drop from=S1 type=AppendEntries`. An empty match selects all.
struct Match {
    std::vector<NodeId> from;
    std::vector<NodeId> to;
    std::vector<std::string> types;
    std::vector<std::uint32_t> ids;
    /// Other fields of the trace's msg and their values, as text: numbers in decimal, switches
    /// on/off.
    std::vector<std::pair<std::string, std::string>> fields;
    std::optional<std::uint32_t> max;

    [[nodiscard]] bool matches(std::uint32_t messageId, const Message &message,
                               const Names &names) const;
};

/// The actions of users and scenarios, one per scenario command. The engine records each.
/// An action with a kCommand has one argument, a server; it is written and parsed by that name.
namespace act {

struct Set {
    std::vector<NodeId> servers; ///< none: all
    OptionsChange change;
};
struct CreateServer {
    std::string name;
    std::optional<std::vector<NodeId>> connect; ///< nothing: to all
    /// True if the user has also asked to make the new server a voter. The engine ignores this
    /// flag. A reopened run uses it to restore such a request if it was still waiting for a leader.
    bool isToBeAdded = false;
};
struct AddClient {
    std::string name;
    std::optional<NodeId> at;
    bool outside = false; ///< it stands for another program, whose requests are injected
    ClientOptions options = {};
};
struct Advance {
    Duration by;
    std::vector<NodeId> servers; ///< none: every clock, and the time itself
};
struct Timeout {
    static constexpr const char *kCommand = "timeout";
    NodeId server;
};
struct Heartbeat {
    static constexpr const char *kCommand = "heartbeat";
    NodeId server;
};
struct Timers {
    bool align = true;           ///< else spread
    std::vector<NodeId> servers; ///< none: all
};
/// All random values from now on come from another seed, and running election timers are drawn again.
struct Reseed {
    std::uint64_t seed = 1;
};
struct Net { ///< the whole network; not manual: automatic
    bool manual = false;
    TraitsChange change;
};
struct NetLink {
    NodeId from;
    NodeId to;
    TraitsChange change;
    bool oneWay = false;
};
struct SetLink {
    NodeId from;
    NodeId to;
    bool up = true;
    bool oneWay = false;
};
struct Isolate {
    static constexpr const char *kCommand = "isolate";
    NodeId server;
};
struct Heal {
    std::optional<NodeId> server; ///< nothing: all
};
struct Partition {
    std::vector<std::vector<NodeId>> groups;
};
struct DeliverAll {
    std::uint32_t rounds = 50;
};
struct DeliverRound {};
struct Deliver {
    Match match;
};
struct Drop {
    Match match;
};
struct Duplicate {
    Match match; ///< one message unless max says otherwise
};
struct Delay {
    Match match;
    Duration by;
};
struct Inject {
    Message message;
};
struct Crash {
    static constexpr const char *kCommand = "crash";
    NodeId server;
};
struct Restart {
    std::vector<NodeId> servers; ///< none: all that are down
};
/// What it has saved is lost: it begins anew with what the leader has.
struct Rebuild {
    static constexpr const char *kCommand = "rebuild";
    NodeId server;
};
/// Deletes the data of an etcd member that is down.
struct Wipe {
    static constexpr const char *kCommand = "wipe";
    NodeId server;
};
struct Disk {
    std::vector<NodeId> servers; ///< none: all, also those that are created later
    DiskOptionsChange change;
};
/// A crash that loses the cache too. A server that is down loses only that.
struct PowerFail {
    std::vector<NodeId> servers; ///< none: all
};
struct Damage { ///< to the file of a server that is down
    enum class How { Wipe, Tail, Entry };

    NodeId server;
    How how = How::Wipe;
    std::uint32_t number = 0; ///< Tail: how many entries are lost; Entry: its index
};
struct Pause {
    static constexpr const char *kCommand = "pause";
    NodeId server;
};
struct Resume {
    static constexpr const char *kCommand = "resume";
    NodeId server;
};
struct Persist {
    static constexpr const char *kCommand = "persist";
    NodeId server;
};
struct Propose {
    NodeId server;
    std::string text;
};
struct Submit {
    NodeId client;
    std::string text;
    std::optional<NodeId> at; ///< the server that the client asks first
};
struct Transfer { ///< a leader hands its leadership over
    NodeId from;
    NodeId to;
};
struct Reconfig { ///< a leader changes the members
    NodeId server;
    std::vector<NodeId> voters;
    std::optional<std::vector<NodeId>> learners; ///< nothing: those there are stay
};
struct Learner { ///< of the current leader's cluster
    enum class How { Add, Promote, Remove };

    How how = How::Add;
    NodeId server;
};
struct Compact { ///< it takes a snapshot of what it has applied
    static constexpr const char *kCommand = "compact";
    NodeId server;
};
struct Settle {
    std::uint32_t rounds = 40;
    bool mayFail = false; ///< the run goes on if it does not come to rest; a trace doesn't show this
};

} // namespace act

using AnyAct =
    std::variant<act::Set, act::CreateServer, act::AddClient, act::Advance, act::Timeout,
                 act::Heartbeat, act::Timers, act::Net, act::NetLink, act::SetLink, act::Isolate,
                 act::Heal, act::Partition, act::DeliverAll, act::DeliverRound, act::Deliver,
                 act::Drop, act::Duplicate, act::Delay, act::Inject, act::Crash, act::Restart,
                 act::Rebuild, act::Pause, act::Resume, act::Persist, act::Propose, act::Submit,
                 act::Settle, act::Transfer, act::Compact, act::Reconfig, act::Learner, act::Wipe,
                 act::Disk, act::PowerFail, act::Damage, act::Reseed>;

/// One of them. It is copied and moved in action.cpp: what a variant of so many takes to compile is
/// not taken in every file.
class Action : public AnyAct {
public:
    using AnyAct::AnyAct;
    Action();
    Action(const Action &other);
    Action(Action &&other) noexcept;
    Action &operator=(const Action &other);
    Action &operator=(Action &&other) noexcept;
    ~Action();
    friend bool operator==(const Action &, const Action &) = delete; // their parts have none
    friend bool operator<(const Action &, const Action &) = delete;
};

/// What an action returned.
struct ActionResult {
    std::optional<Index> index; ///< of a Propose
    std::optional<Term> term;
    std::optional<Duration> took = {}; ///< of a `measure` line
};

/// The action as a line of the scenario language, in one canonical wording: the trace's cmd lines
/// and recorded runs are made of it, and the parser reads it back.
[[nodiscard]] std::string actionText(const Action &action, const Names &names);

/// Returns the event that tells of an action.
[[nodiscard]] what::Act eventOf(const Action &action, const Names &names);
/// Returns the action of an event, if it is one of this kind; otherwise nullptr.
template <typename Act>
[[nodiscard]] const Act *actionIn(const EventBody &event)
{
    const auto *told = std::get_if<what::Act>(&event);
    return told ? std::get_if<Act>(told->action.get()) : nullptr;
}

/// Cuts and heals links as an action says, and holds or releases the network. Most actions change nothing.
void applyToLinks(const Action &action, const Names &names, LinkTable &links);

/// A configuration in the scenario language: `S1+S2+S3`, in joint consensus `S1+S2/S2+S3`, learners behind a ~.
[[nodiscard]] std::string membersText(const Configuration &configuration, const Names &names);
/// Returns ` log=1,1 values="a","b" sessions=-,C1.3`, without the parts that are not needed.
[[nodiscard]] std::string logText(const std::vector<Entry> &entries, const Names &names);
/// Returns the options of a `set` line, with a space before each.
[[nodiscard]] std::string optionsText(const OptionsChange &change);

/// Whom an action names, whatever it wants of them. A match names nobody: it may fit nothing.
[[nodiscard]] std::vector<NodeId> namedIn(const Action &action);

/// A stretch of time as the language writes it: whole milli- or microseconds ("5ms", "250us").
[[nodiscard]] std::string durationText(Duration duration);
/// In double quotes, with \" \\ \n escaped.
[[nodiscard]] std::string quoted(const std::string &text);

} // namespace flotilla
