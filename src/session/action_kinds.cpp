#include "session/action_kinds.h"

namespace flotilla {

namespace {

template <typename... Acts>
bool isActionAmong(const Action &action)
{
    return (std::holds_alternative<Acts>(action) || ...);
}

} // namespace

bool targetsSingleMessages(const Action &action)
{
    // An injected message from a client, such as an external client's command, can be repeated.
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

bool causesFault(const Action &action)
{
    if (const auto *link = std::get_if<act::SetLink>(&action))
        return !link->up;
    if (const auto *disk = std::get_if<act::Disk>(&action))
        return !disk->servers.empty() && disk->change.blocking.value_or(false);
    if (const auto *net = std::get_if<act::Net>(&action))
        return net->manual;
    return alignsAllTimers(action)
           || isActionAmong<act::Crash, act::Pause, act::Isolate, act::Partition, act::PowerFail,
                            act::Damage, act::Timeout, act::Drop, act::Delay, act::Duplicate>(
               action);
}

bool isRepair(const Action &action)
{
    const auto *link = std::get_if<act::SetLink>(&action);
    return link != nullptr ? link->up : isActionAmong<act::Restart, act::Resume, act::Heal>(action);
}

} // namespace flotilla
