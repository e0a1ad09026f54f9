#pragma once

#include "explain/why.h"
#include "model/violation.h"

#include <cstddef>
#include <string>
#include <vector>

namespace flotilla {

/// The few facts of a run's story that led to a violation, in the user's language.
struct ViolationStory {
    static constexpr std::size_t kMostSteps = 12;

    /// The caption of the step at fault: the last deed that a rule forbids, or else the last loss of
    /// state. It is "" if there is neither.
    std::string summary;
    /// The oldest first. The last one is the violation; there are none if the timeline lacks it.
    std::vector<WhyStep> steps;
};

[[nodiscard]] ViolationStory storyOf(const Timeline &timeline, const Violation &violation);
/// Returns, in order, how the entry at this index of leader_logs.db was committed and lost. It is empty while a
/// majority and the leader have the entry.
[[nodiscard]] std::vector<WhyStep> lossStoryOf(const Timeline &timeline, std::uint64_t moment,
                                               Index at);

} // namespace flotilla
