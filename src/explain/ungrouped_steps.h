#pragma once

#include "model/story/run_story.h"
#include "model/timeline.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// Returns the story's facts up to the moment `last`, each as a step of its own. This includes
/// facts that get no caption. At most the 20,000 moments before `last` are read.
///
/// Violations are left out, and so are most supporting facts (see StoryFact::isSupporting()).
/// Supporting facts about a broken Raft rule or lost state are kept. They normally join the step of
/// the fact that they support.
[[nodiscard]] std::vector<StoryStep> ungroupedStepsUpTo(const Timeline &timeline,
                                                        std::uint64_t last);

/// True if the ungrouped `step` appends, stores, commits or deletes the entry at index `at`, or
/// loses it from the end of a log. Learning of a commit, committing the entry again, and installing
/// a snapshot do not count.
[[nodiscard]] bool concernsEntry(const StoryStep &step, Index at);

/// True if, in `step`, a server votes for a candidate whose log is less up to date than its own.
[[nodiscard]] bool isVoteForOlderLog(const StoryStep &step);

/// Returns the title of the step's caption, followed by the details that may explain a violation.
[[nodiscard]] std::string ungroupedStepWords(const StoryStep &step, const Timeline &timeline);

} // namespace flotilla
