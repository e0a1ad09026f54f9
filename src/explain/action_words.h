#pragma once

#include <string>
#include <string_view>

namespace flotilla {

struct ActionLine;

/// Returns the noun that the window uses for the option `name`, such as "the election timeout".
/// Returns `name` itself if the option has no such noun.
[[nodiscard]] std::string settingNoun(const std::string &name);
/// Formats the value of the option `name` for display, such as "30 %" or "150 ms – 300 ms".
[[nodiscard]] std::string settingValueWords(const std::string &name, const std::string &value);
/// Returns "the link between S1 and S2", or "the link from S1 to S2" if it is one-way. `line` must
/// be a `link` or `net` line that names two endpoints.
[[nodiscard]] std::string linkNoun(const ActionLine &line);

/// Describes an action in the user's language, as a phrase that can follow "You", "Action:" or
/// "Undo:". For `link S1 S2 down`, it returns "cut the link between S1 and S2".
///
/// `line` is the action as actionText() writes it into traces and stored branches. Text that is not
/// a known action is only passed through plainText().
[[nodiscard]] std::string actionWords(std::string_view line);

/// Describes an action for a caption. If the text of actionWords() is too long, a list of two or
/// more settings is replaced with their number, as in "change 4 settings".
[[nodiscard]] std::string briefActionWords(std::string_view line);

/// Returns the reason why the action `line` was refused, taken from the error `message`. Such a
/// message is written for the author of a scenario. So this function tries to remove the command at
/// its start, and advice that suggests other scenario commands.
[[nodiscard]] std::string refusalReason(std::string_view line, std::string message);

} // namespace flotilla
