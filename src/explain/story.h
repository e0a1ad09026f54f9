#pragma once

#include "explain/why/why.h"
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
/// Tells how the entry at index `at` of leader_logs.db was lost. Returns up to
/// ViolationStory::kMostSteps steps, oldest first: the commit, the losses, and the first election
/// after a loss.
///
/// Returns no steps unless the ledger has the entry, and the recent story shows its commit and a
/// loss. The entry must also still be missing at `moment`: either no majority has it, or the leader
/// lacks it.
[[nodiscard]] std::vector<WhyStep> lossStoryOf(const Timeline &timeline, std::uint64_t moment,
                                               Index at);

} // namespace flotilla
