#pragma once

#include "explain/telling/step_ends.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Remembers places from which the user has started a Step. Step and Step back can stop at these
/// places again, even within an idle time range that they would otherwise skip.
class StepTrail {
public:
    void add(const Timeline &timeline, StoryPlace place);
    /// Returns the latest remembered place that lies between `from` and `to` and is in `timeline`,
    /// if there is one. The bounds are excluded, with the tolerance of isClearlyBefore().
    [[nodiscard]] std::optional<StoryPlace> lastBetween(const Timeline &timeline, StoryPlace from,
                                                        StoryPlace to) const;
    /// Returns the first remembered place that lies after `place` and is in `timeline`, if there is
    /// one. Places are compared with isClearlyBefore().
    [[nodiscard]] std::optional<StoryPlace> firstAfter(const Timeline &timeline,
                                                       StoryPlace place) const;

private:
    struct StepStart {
        StoryPlace place;
        /// A copy of the timeline's moment at `place`. The moment's number is not enough, because
        /// another branch may use that number for a different moment.
        Moment moment;

        [[nodiscard]] bool isInTimeline(const Timeline &timeline) const;
    };

    std::vector<StepStart> m_stepStarts; ///< Sorted by their position in the run.
};

} // namespace flotilla
