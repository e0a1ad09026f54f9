#include "core/key_value.h"
#include "etcd/etcd_cluster.h"

#include <type_traits>

namespace flotilla {

namespace {

template <typename... Acts>
bool isOneOf(const Action &action)
{
    return (std::holds_alternative<Acts>(action) || ...);
}

constexpr const char *kTcpOrderReason =
    "members talk over TCP, which neither copies nor reorders messages";

/// A visitor that returns why real members do not support an action, or nothing if they do. It
/// handles the actions that EtcdCluster::whyUnsupported() does not decide by their type.
struct UnsupportedReason {
    using Reason = std::optional<std::string>;

    Reason operator()(const act::Set &set) const
    {
        if (!set.servers.empty())
            return "all members are started with the same options";
        return EtcdCluster::whyUnsupported(set.change);
    }
    Reason operator()(const act::Net &net) const { return forTraits(net.change); }
    Reason operator()(const act::NetLink &net) const
    {
        const Reason why = forLink(net.from, net.to);
        return why ? why : forTraits(net.change);
    }
    Reason operator()(const act::SetLink &link) const { return forLink(link.from, link.to); }
    Reason operator()(const act::Damage &damage) const
    {
        if (damage.how == act::Damage::How::Wipe)
            return std::nullopt;
        return "the data of a member can only be deleted as a whole; use wipe";
    }
    Reason operator()(const act::AddClient &client) const
    {
        if (client.options.timeout != kClientPatience)
            return "a client waits until its member answers; leave out timeout";
        return client.outside ? Reason("other programs connect to the members directly")
                              : std::nullopt;
    }
    Reason operator()(const act::Submit &submit) const
    {
        const auto call = callIn(submit.text);
        if (!call)
            return "etcd stores keys and values; use \"call C1 put KEY VALUE\"";
        return call->kind == Call::Kind::Append ? Reason("etcd has no append; use put or cas")
                                                : std::nullopt;
    }
    Reason operator()(const auto &) const { return "etcd has no such command"; }

private:
    static Reason forTraits(const TraitsChange &change)
    {
        if (change.dup > 0 || change.reorder > 0 || change.longReorder == true)
            return kTcpOrderReason;
        return std::nullopt;
    }
    static Reason forLink(NodeId a, NodeId b)
    {
        if (a.isServer() && b.isServer())
            return std::nullopt;
        return "only links between members can be changed; clients connect to members directly";
    }
};

} // namespace

std::optional<std::string> EtcdCluster::whyUnsupported(const Action &action)
{
    if (isOneOf<act::Isolate, act::Heal, act::Partition, act::DeliverRound, act::Deliver, act::Drop,
                act::Delay, act::Crash, act::Restart, act::Pause, act::Resume, act::Transfer,
                act::CreateServer, act::Reconfig, act::Learner, act::Rebuild, act::Wipe>(action))
        return std::nullopt;
    const std::pair<bool, const char *> reasons[] = {
        {isOneOf<act::Advance>(action), "members use the clock of this computer"},
        {isOneOf<act::Timeout>(action),
         "etcd has no command that starts an election; crash the leader, or use transfer"},
        {isOneOf<act::Heartbeat>(action), "etcd has no command that sends heartbeats"},
        {isOneOf<act::Timers, act::Reseed>(action), "etcd chooses its election timeouts itself"},
        {isOneOf<act::DeliverAll>(action),
         "members answer as long as they run, so there is always another message; use "
         "\"deliver round\" or \"net auto\""},
        {isOneOf<act::Duplicate>(action), kTcpOrderReason},
        {isOneOf<act::Inject>(action), "members get only messages of other members"},
        {isOneOf<act::Compact>(action),
         "etcd has no command that compacts its log; use the option compactAfter"},
        {isOneOf<act::Persist>(action), "etcd saves its state itself"},
        {isOneOf<act::Disk>(action), "members use the disk of this computer"},
        {isOneOf<act::PowerFail>(action), "members share the cache of this computer; use crash"},
        {isOneOf<act::Propose>(action),
         "members take commands from clients only; use \"call C1 put KEY VALUE\""},
        {isOneOf<act::Settle>(action),
         "members send heartbeats as long as they run; use \"run until sync\""}};
    for (const auto &[applies, why] : reasons)
        if (applies)
            return why;
    return std::visit(UnsupportedReason{}, static_cast<const AnyAct &>(action));
}

/// Returns the reason for the first unsupported option in `change`. Many options that etcd cannot
/// set are still accepted if their value matches what etcd does anyway.
std::optional<std::string> EtcdCluster::whyUnsupported(const OptionsChange &change)
{
    const auto &timeout = change.electionTimeout;
    const std::pair<bool, const char *> reasons[] = {
        {timeout && timeout->second != timeout->first * 2,
         "etcd chooses a time between T and 2T: write electionTimeout=200..400, for example"},
        {change.noop == false, "a new etcd leader always appends an empty entry"},
        {change.replicate == Replicate::Heartbeat, "etcd sends new entries at once"},
        {change.maxEntries || change.splitTerms == true,
         "etcd decides how many entries a message has"},
        {change.persist == Persist::Explicit, "etcd saves its state itself"},
        {change.checkQuorum == false, "an etcd leader always checks its quorum"},
        {change.pipeline == false, "etcd always sends entries before earlier ones are answered"},
        {change.inflight.has_value(), "etcd has a limit of its own"},
        {change.read && change.read != ReadBy::Index, "etcd reads by index, as with read=index"},
        {change.compactAfter == 0U || change.keepEntries == 0U,
         "etcd takes 0 for its default; write a number from 1 on"},
        {change.chunk || change.snapshotCatchUp, "etcd sends a snapshot in one piece"},
        {change.membership == Membership::Joint, "etcd changes one member at a time"},
        {change.joinTimeout.has_value(), "etcd does not wait for a new member"},
        {change.quietWhenRemoved == false, "a removed etcd member ends"},
        {change.clientTimeout.has_value(), "a client waits until its member answers"},
        {change.invariants == false, "the safety properties are always checked"},
        {!change.rulesOff.empty(), "etcd's rules cannot be disabled"}};
    for (const auto &[applies, why] : reasons)
        if (applies)
            return why;
    return std::nullopt;
}

EtcdOptions EtcdCluster::optionsAfter(EtcdOptions options, const OptionsChange &change)
{
    options.heartbeat = change.heartbeat.value_or(options.heartbeat);
    options.preVote = change.preVote.value_or(options.preVote);
    if (change.electionTimeout)
        options.electionTimeout = change.electionTimeout->first;
    if (change.compactAfter)
        options.snapshotCount = change.compactAfter;
    if (change.keepEntries)
        options.entriesKeptBehindSnapshot = change.keepEntries;
    return options;
}

} // namespace flotilla
