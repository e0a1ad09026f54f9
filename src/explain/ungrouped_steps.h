#pragma once

#include "model/story/run_story.h"
#include "model/timeline.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// Returns the story's facts up to the moment `last` as one step per fact, including facts that get
/// no caption. Violations are left out, and so are companion facts (see StoryFact::isSupporting()).
/// The exceptions are companions about a breached rule or lost state, which join the step of the
/// fact that they accompany. Only the last 20,000 moments are read.
[[nodiscard]] std::vector<StoryStep> ungroupedStepsUpTo(const Timeline &timeline,
                                                        std::uint64_t last);

/// True if `step` appends, stores, commits, deletes or loses the entry at index `at`.
[[nodiscard]] bool concernsEntry(const StoryStep &step, Index at);

/// True if, in `step`, a server votes for a candidate whose log is less up to date than its own.
[[nodiscard]] bool isVoteForOlderLog(const StoryStep &step);

/// Returns the title of the step's caption, followed by the details that may explain a violation.
[[nodiscard]] std::string ungroupedStepWords(const StoryStep &step, const Timeline &timeline);

} // namespace flotilla
