#pragma once

// Converts the options of the scenario commands `set`, `net` and `disk` to and from text, in the
// form that recorded runs and traces use. forEachValue() lists the options' names.

#include "model/action.h"
#include "model/message_fields.h"

#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace flotilla {

/// Returns the shortest decimal without an exponent that reads back to the same number.
[[nodiscard]] std::string shortestDecimalText(double number);

/// Returns the value of an option as the scenario language spells it.
template <typename T>
std::string valueText(const T &value)
{
    if constexpr (std::is_same_v<T, bool>)
        return value ? "on" : "off";
    else if constexpr (std::is_same_v<T, double>)
        return shortestDecimalText(value);
    else if constexpr (std::is_same_v<T, Duration>)
        return durationText(value);
    else if constexpr (std::is_same_v<T, std::pair<Duration, Duration>>)
        return durationText(value.first) + ".." + durationText(value.second);
    else if constexpr (std::is_same_v<T, Replicate>)
        return value == Replicate::Eager ? "eager" : "heartbeat";
    else if constexpr (std::is_same_v<T, Persist>)
        return value == Persist::Implicit ? "implicit" : "explicit";
    else if constexpr (std::is_same_v<T, ReadBy>)
        return readByName(value);
    else if constexpr (std::is_same_v<T, Membership>)
        return membershipName(value);
    else if constexpr (std::is_same_v<T, Outcome>)
        return outcomeName(value);
    else
        return numeral(value);
}

/// Calls visit(name, value) for each option of `change`, which is a TraitsChange, a
/// DiskOptionsChange or an OptionsChange. Each value is a std::optional. The options come in the
/// order in which actionText() writes them. The `rule.*` switches are not visited.
template <typename Change, typename Visit>
void forEachValue(Change &change, const Visit &visit)
{
    if constexpr (std::is_same_v<std::remove_const_t<Change>, TraitsChange>) {
        visit("delay", change.delay);
        visit("loss", change.loss);
        visit("dup", change.dup);
        visit("reorder", change.reorder);
        visit("longreorder", change.longReorder);
    } else if constexpr (std::is_same_v<std::remove_const_t<Change>, DiskOptionsChange>) {
        visit("delay", change.delay);
        visit("blocking", change.blocking);
        visit("flush", change.flush);
    } else {
        visit("electionTimeout", change.electionTimeout);
        forEachOption([&](const char *name, auto value, auto) { visit(name, change.*value); });
        visit("invariants", change.invariants);
    }
}

/// Sets the option `name` in `change` by parsing `text`, which has the form that actionText()
/// writes. An unknown name is ignored. Text that cannot be parsed sets no value, but may clear an
/// earlier one. In an OptionsChange, `rule.*` switches a Raft rule: "off" disables the rule, and
/// any other text enables it.
void readOption(OptionsChange &change, std::string_view name, std::string_view text);
void readOption(TraitsChange &change, std::string_view name, std::string_view text);
void readOption(DiskOptionsChange &change, std::string_view name, std::string_view text);

} // namespace flotilla
