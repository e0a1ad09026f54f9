#pragma once

#include "explain/telling/news.h"

namespace flotilla {

/// Prints a line for each step of a run's story: its time and both sentences, or an object of JSON
/// with its facts too.
void printStory(const Timeline &timeline, bool isJson, Telling how);

} // namespace flotilla
