#pragma once

#include "explain/telling/step_ends.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Remembers the places at which the user has pressed Step. Step and Step back stop at these places
/// again, even within an idle time range that they would otherwise skip.
class StepTrail {
public:
    void add(const Timeline &timeline, StoryPlace place);
    /// Returns the last remembered place between `from` and `to` that is in `timeline`, if there is
    /// one.
    [[nodiscard]] std::optional<StoryPlace> lastBetween(const Timeline &timeline, StoryPlace from,
                                                        StoryPlace to) const;
    /// Returns the first remembered place after `place` that is in `timeline`, if there is one.
    [[nodiscard]] std::optional<StoryPlace> firstAfter(const Timeline &timeline,
                                                       StoryPlace place) const;

private:
    struct StepStart {
        StoryPlace place;
        /// A copy of the moment. Its number is not enough, because another branch may use that
        /// number for a different moment.
        Moment moment;

        [[nodiscard]] bool isInTimeline(const Timeline &timeline) const;
    };

    std::vector<StepStart> m_stepStarts; ///< Sorted by their position in the run.
};

} // namespace flotilla
