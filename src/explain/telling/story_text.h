#pragma once

#include "explain/telling/news.h"

#include <string>

namespace flotilla {

// These functions make the lines of `flotilla-cli run --story`, without line breaks.

/// Returns a line on what is unusual about the run's initial state, such as a disabled rule. The
/// story has no step for the initial state. Returns "" if it finds nothing to report, if the
/// timeline lacks the run's start, or if the servers are not the built-in ones.
[[nodiscard]] std::string startConditionsLine(const Timeline &timeline);
[[nodiscard]] std::string stepLine(const StoryStep &step, const News &news);
[[nodiscard]] std::string stepJson(const StoryStep &step, const News &news, const Names &names);

} // namespace flotilla
