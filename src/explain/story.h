#pragma once

#include "explain/why.h"
#include "model/violation.h"

#include <cstddef>
#include <string>
#include <vector>

namespace flotilla {

/// A short account of the steps of a run that led to a violation, in the user's language.
struct ViolationStory {
    static constexpr std::size_t kMostSteps = 12;

    /// The caption of the step that is to blame: the last breach of a rule, or else the last loss
    /// of a server's state. It is "" if there is neither.
    std::string summary;
    /// The steps, oldest first, ending with the violation itself. Empty if the timeline does not
    /// contain the violation.
    std::vector<WhyStep> steps;
};

[[nodiscard]] ViolationStory storyOf(const Timeline &timeline, const Violation &violation);
/// Returns the steps, oldest first, in which the entry at index `at` of leader_logs.db was
/// committed and then lost. Returns no steps while a majority and the leader still have the entry.
[[nodiscard]] std::vector<WhyStep> lossStoryOf(const Timeline &timeline, std::uint64_t moment,
                                               Index at);

} // namespace flotilla
