#pragma once

#include <string>
#include <string_view>

namespace flotilla {

struct ActionLine;

/// Returns the name that the window has for an option, or else the option's own.
[[nodiscard]] std::string settingNoun(const std::string &name);
/// Returns "30 %" or "150 ms – 300 ms".
[[nodiscard]] std::string settingValueWords(const std::string &name, const std::string &value);
/// Returns "the link between S1 and S2" for a `link` or a `net` line that names one.
[[nodiscard]] std::string linkNoun(const ActionLine &line);

/// Returns an action in the user's words and language, to follow "You", "Action:" or "Undo:". For
/// `link S1 S2 down` that is "cut the link between S1 and S2".
///
/// line: as traces and stored branches have it (actionText). Any other text is returned unchanged.
[[nodiscard]] std::string actionWords(std::string_view line);

/// As actionWords(), but settings are only counted if a caption has no room for them.
[[nodiscard]] std::string briefActionWords(std::string_view line);

/// Returns the reason for which an action was refused, without the commands and the advice that are
/// meant for the author of a scenario. line: the action, as for actionWords().
[[nodiscard]] std::string refusalReason(std::string_view line, std::string message);

} // namespace flotilla
