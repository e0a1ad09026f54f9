#pragma once

#include "model/timeline.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

struct StoryStep;

/// The answer to "Why?" for a step: the conditions that a server has checked, and their
/// consequences. Where no conditions can be listed, it repeats the step's caption. The texts are
/// ready for display.
struct StepChecks {
    struct Line {
        enum class Kind { Satisfied, NotSatisfied, Consequence, Note };

        Kind kind = Kind::Note;
        std::string text;
        /// Values such as "term 1, currentTerm 1", or the name of a rule; may be empty.
        std::string values = {};
        std::string section = {}; ///< The section of the Raft paper, such as "§5.2"; may be empty.
    };

    std::string title;
    std::vector<Line> lines;
    std::uint64_t moment = 0; ///< The moment of the event that is explained.
    /// The server or client of that event; may be NodeId{}.
    NodeId who = {};
};

[[nodiscard]] StepChecks checksOf(const StoryStep &step, const Timeline &timeline);
/// Explains why an idle leader has not committed its last entry, which is from an older term.
/// `isCommitted` is true if an earlier leader has committed that entry.
[[nodiscard]] StepChecks checksOfOlderTermEntry(const ServerView &leader, std::uint64_t moment,
                                                bool isCommitted);
/// Explains what the heartbeats of an idle leader are for.
[[nodiscard]] StepChecks checksOfHeartbeats(const ServerView &leader, std::uint64_t moment);

} // namespace flotilla
