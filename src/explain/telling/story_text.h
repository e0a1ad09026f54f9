#pragma once

#include "explain/telling/news.h"

#include <string>

namespace flotilla {

// These functions make the lines of `flotilla-cli run --story`, without line breaks.

/// Returns a line on what is unusual about the run's initial state, such as a disabled rule, or "".
/// The window shows these things without a step.
[[nodiscard]] std::string startConditionsLine(const Timeline &timeline);
[[nodiscard]] std::string stepLine(const StoryStep &step, const News &news);
[[nodiscard]] std::string stepJson(const StoryStep &step, const News &news, const Names &names);

} // namespace flotilla
