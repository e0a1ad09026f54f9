#pragma once

#include "explain/telling/news.h"

#include <string>

namespace flotilla {

// The lines of `flotilla-cli run --story`, without their ends.

/// Says what is unusual at the start, which the window shows without a step. May be empty.
[[nodiscard]] std::string startConditionsLine(const Timeline &timeline);
[[nodiscard]] std::string stepLine(const StoryStep &step, const News &news);
[[nodiscard]] std::string stepJson(const StoryStep &step, const News &news, const Names &names);

} // namespace flotilla
