#pragma once

// The options of `set` and `net` as records and traces have them. One list serves writing and reading.

#include "model/action.h"
#include "model/message_fields.h"

#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace flotilla {

/// Returns the shortest decimal that reads back to the same number.
[[nodiscard]] std::string shortestDecimalText(double number);

/// Returns the value of an option as the language writes it.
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

/// Calls visit(name, optional value) for each option of a TraitsChange or an OptionsChange, in the
/// order of a line. The rules are not among them.
template <typename Change, typename Visit>
void forEachValue(Change &change, const Visit &visit)
{
    if constexpr (std::is_same_v<std::remove_const_t<Change>, TraitsChange>) {
        visit("delay", change.delay);
        visit("loss", change.loss);
        visit("dup", change.dup);
        visit("reorder", change.reorder);
        visit("longreorder", change.longReorder);
    } else {
        visit("electionTimeout", change.electionTimeout);
        forEachOption([&](const char *name, auto value, auto) { visit(name, change.*value); });
        visit("invariants", change.invariants);
    }
}

/// Sets one option from the text that actionText() writes for it. Any other text is ignored.
void readOption(OptionsChange &change, std::string_view name, std::string_view text);
void readOption(TraitsChange &change, std::string_view name, std::string_view text);

} // namespace flotilla
