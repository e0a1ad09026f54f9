#include "model/action_kinds.h"

#include <concepts>

namespace flotilla {

namespace {

template <typename Act, typename... Acts>
concept ActAmong = (std::same_as<Act, Acts> || ...);

} // namespace

ActionKind kindOf(const Action &action)
{
    using enum ActionKind;
    // There is no catch-all overload, so a new action does not compile until it has a kind.
    return std::visit(
        Overload{
            [](const ActAmong<act::Submit, act::Propose> auto &) { return Command; },
            [](const ActAmong<act::Crash, act::Pause, act::Isolate, act::Partition, act::PowerFail,
                              act::Damage, act::Wipe, act::Timeout, act::Drop, act::Delay,
                              act::Duplicate> auto &) { return Fault; },
            [](const ActAmong<act::Restart, act::Resume, act::Heal, act::Rebuild, act::Settle> auto
                   &) { return Repair; },
            [](const ActAmong<act::Set, act::NetLink> auto &) { return Setting; },
            [](const ActAmong<act::CreateServer, act::AddClient, act::Heartbeat, act::Reseed,
                              act::DeliverAll, act::DeliverRound, act::Deliver, act::Persist,
                              act::Transfer, act::Compact, act::Reconfig, act::Learner> auto &) {
                return Other;
            },
            [&](const act::Inject &) { return externalCommandOf(action) ? Command : Fault; },
            [&](const act::Timers &) { return alignsAllTimers(action) ? Fault : Other; },
            [](const act::Advance &advance) { return advance.servers.empty() ? Other : Fault; },
            [](const act::SetLink &link) { return link.up ? Repair : Fault; },
            [](const act::Disk &disk) {
                return !disk.servers.empty() && disk.change.blocking == true ? Fault : Setting;
            },
            [](const act::Net &net) {
                return net.manual ? Fault : net.change == TraitsChange{} ? Repair : Setting;
            },
        },
        static_cast<const AnyAct &>(action));
}

bool targetsSingleMessages(const Action &action)
{
    // Another branch can repeat an injected message from a client, such as an external client's
    // command. It cannot repeat an injected message from a server.
    if (const auto *inject = std::get_if<act::Inject>(&action))
        return !inject->message.from.isClient();
    return std::visit(
        [](const auto &one) {
            if constexpr (requires { one.match; })
                return !one.match.ids.empty() || one.match.max.has_value();
            else
                return false;
        },
        static_cast<const AnyAct &>(action));
}

const Command *externalCommandOf(const Action &action)
{
    const auto *inject = std::get_if<act::Inject>(&action);
    const auto *request = inject != nullptr && inject->message.from.isClient()
                              ? std::get_if<ClientRequest>(&inject->message.body)
                              : nullptr;
    return request != nullptr ? request->command.get() : nullptr;
}

bool alignsAllTimers(const Action &action)
{
    const auto *timers = std::get_if<act::Timers>(&action);
    return timers != nullptr && timers->align && timers->servers.empty();
}

} // namespace flotilla
