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

    /// The caption of the step that is to blame. Among the recent steps that are relevant to the
    /// violation, this is the last one that breaks a Raft rule, or else the last one in which a
    /// server loses state. It is "" if there is neither.
    std::string summary;
    /// The steps, oldest first, ending with the violation itself. Empty if the timeline is empty or
    /// begins after the violation.
    std::vector<WhyStep> steps;
};

[[nodiscard]] ViolationStory storyOf(const Timeline &timeline, const Violation &violation);
/// Returns the steps, oldest first, in which the entry at index `at` of leader_logs.db was
/// committed and then lost, and the first election after the loss. Returns at most
/// ViolationStory::kMostSteps steps. Returns none if the ledger lacks the entry, or if the recent
/// story does not show both the commit and a loss. Also returns none if a majority and the leader,
/// if there is one, still have the entry at `moment`.
[[nodiscard]] std::vector<WhyStep> lossStoryOf(const Timeline &timeline, std::uint64_t moment,
                                               Index at);

} // namespace flotilla
