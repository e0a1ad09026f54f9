#include "core/key_value.h"
#include "etcd/etcd_cluster.h"

#include <type_traits>

namespace flotilla {

namespace {

template <typename Act, typename... Others>
constexpr bool kIsOneOf = (std::is_same_v<Act, Others> || ...);

constexpr const char *kOverTcp =
    "members talk over TCP, which neither copies nor reorders messages";

/// Returns why real members cannot do what an action asks for.
struct ReasonAgainst {
    using Reason = std::optional<std::string>;

    Reason operator()(const act::Set &set) const
    {
        if (!set.servers.empty())
            return "all members are started with the same options";
        act::Set others = set;
        others.change.heartbeat.reset();
        others.change.electionTimeout.reset();
        others.change.preVote.reset();
        if (actionText(others, {}) != actionText(act::Set{}, {}))
            return "etcd has the options heartbeat, electionTimeout and preVote only";
        return std::nullopt;
    }
    Reason operator()(const act::CreateServer &) const
    {
        return "all members start together; start a larger cluster";
    }
    Reason operator()(const act::Advance &) const
    {
        return "members use the clock of this computer";
    }
    Reason operator()(const act::Timeout &) const
    {
        return "etcd has no command that starts an election; crash the leader, or use transfer";
    }
    Reason operator()(const act::Heartbeat &) const
    {
        return "etcd has no command that sends heartbeats";
    }
    Reason operator()(const act::Timers &) const
    {
        return "etcd chooses its election timeouts itself";
    }
    Reason operator()(const act::Net &net) const { return ofTraits(net.change); }
    Reason operator()(const act::NetLink &net) const
    {
        const Reason why = ofLink(net.from, net.to);
        return why ? why : ofTraits(net.change);
    }
    Reason operator()(const act::SetLink &link) const { return ofLink(link.from, link.to); }
    Reason operator()(const act::DeliverAll &) const
    {
        return "members answer as long as they run, so there is always another message; use "
               "\"deliver round\" or \"net auto\"";
    }
    Reason operator()(const act::Duplicate &) const { return kOverTcp; }
    Reason operator()(const act::Inject &) const
    {
        return "members get only messages of other members";
    }
    Reason operator()(const act::Persist &) const { return "etcd saves its state itself"; }
    Reason operator()(const act::Propose &) const
    {
        return "members take commands from clients only; use \"call C1 put KEY VALUE\"";
    }
    Reason operator()(const act::AddClient &client) const
    {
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
    Reason operator()(const act::Settle &) const
    {
        return "members send heartbeats as long as they run; use \"run until sync\"";
    }
    template <typename Act>
    Reason operator()(const Act &) const
    {
        if constexpr (kIsOneOf<Act, act::Isolate, act::Heal, act::Partition, act::DeliverRound,
                               act::Deliver, act::Drop, act::Delay, act::Crash, act::Restart,
                               act::Pause, act::Resume, act::Transfer>)
            return std::nullopt;
        else
            return "etcd has no such command";
    }

private:
    static Reason ofTraits(const TraitsChange &change)
    {
        if (change.dup > 0 || change.reorder > 0 || change.longReorder == true)
            return kOverTcp;
        return std::nullopt;
    }
    static Reason ofLink(NodeId a, NodeId b)
    {
        if (a.isServer() && b.isServer())
            return std::nullopt;
        return "only links between members can be changed; clients connect to members directly";
    }
};

} // namespace

std::optional<std::string> EtcdCluster::whyNot(const Action &action)
{
    return std::visit(ReasonAgainst{}, static_cast<const AnyAct &>(action));
}

} // namespace flotilla
