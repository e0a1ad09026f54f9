#pragma once

#include "model/timeline.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

struct StoryStep;

/// The conditions that a server has checked in a step, in the user's language.
struct StepChecks {
    struct Line {
        enum class Kind { Satisfied, NotSatisfied, Consequence, Note };

        Kind kind = Kind::Note;
        std::string text;
        std::string values = {};  ///< "term 1, currentTerm 1"; may be empty
        std::string section = {}; ///< of the paper, as in WhyStep
    };

    std::string title;
    std::vector<Line> lines;
    std::uint64_t moment = 0; ///< of the event that is explained
    NodeId who = {};          ///< whose event it is; NodeId{} if it is about the cluster
};

[[nodiscard]] StepChecks checksOf(const StoryStep &step, const Timeline &timeline);
/// Explains why an idle leader, whose log ends in an older term, has not committed all of it.
[[nodiscard]] StepChecks checksOfOlderTermEntry(const ServerView &leader, std::uint64_t moment,
                                                bool isCommitted);
/// Explains what the heartbeats of an idle leader are for.
[[nodiscard]] StepChecks checksOfHeartbeats(const ServerView &leader, std::uint64_t moment);

} // namespace flotilla
