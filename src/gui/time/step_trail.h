#pragma once

#include "explain/telling/step_ends.h"

#include <optional>
#include <vector>

namespace flotilla {

/// The places at which the user has pressed Step. Step and Step back stop there again, also in a
/// quiet time range that they would otherwise pass at once.
class StepTrail {
public:
    void add(const Timeline &timeline, StoryPlace place);
    /// Returns the last one between two places, if this history has one there.
    [[nodiscard]] std::optional<StoryPlace> lastBetween(const Timeline &timeline, StoryPlace from,
                                                        StoryPlace to) const;
    /// Returns the first one after a place, likewise.
    [[nodiscard]] std::optional<StoryPlace> firstAfter(const Timeline &timeline,
                                                       StoryPlace place) const;

private:
    struct StepStart {
        StoryPlace place;
        Moment moment; ///< another branch may have another one of that number

        [[nodiscard]] bool isInTimeline(const Timeline &timeline) const;
    };

    std::vector<StepStart> m_stepStarts; ///< in the order of the run
};

} // namespace flotilla
