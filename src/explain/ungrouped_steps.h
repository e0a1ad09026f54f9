#pragma once

#include "model/story/run_story.h"
#include "model/timeline.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// Returns each deed up to a moment as a step of its own, also the asides. After the deed come the
/// facts that say which rule it breaks and what it loses. Only the latest moments are looked at.
[[nodiscard]] std::vector<StoryStep> ungroupedStepsUpTo(const Timeline &timeline,
                                                        std::uint64_t last);

/// True if a deed appends, stores, commits, deletes or loses the entry at an index.
[[nodiscard]] bool concernsEntry(const StoryStep &step, Index at);

/// True if a server gives its vote to a candidate whose log is less up to date than its own.
[[nodiscard]] bool isVoteForOlderLog(const StoryStep &step);

/// Returns the title of a deed's caption, and what a violation may turn on.
[[nodiscard]] std::string ungroupedStepWords(const StoryStep &step, const Timeline &timeline);

} // namespace flotilla
