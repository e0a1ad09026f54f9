#pragma once

#include "model/story/run_story.h"
#include "model/timeline.h"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace flotilla {

/// How far a run has been told. One moment may have several steps.
struct StoryPlace {
    std::uint64_t moment = 0;
    Instant at;
    std::size_t steps = 0; ///< whose captions have appeared

    bool operator==(const StoryPlace &) const = default;
};

/// The end of one steady movement through a run.
struct StepEnd {
    /// What the headline does on the way.
    enum class Text { Stays, TellsStep, TellsState };

    StoryPlace place;
    Text text = Text::Stays;
    Instant newsAt = {};   ///< when it changes
    bool isCertain = true; ///< a longer timeline would have the same end
};

/// Play moves from the first deed of a step to that of the next; Step moves from end to end.
enum class Gait { Play, Step };
/// Whether idle rounds of heartbeats are ends, or pass as one.
enum class IdleRounds { Each, Together };

/// The search for an end looks at so many moments for rounds of heartbeats.
inline constexpr std::uint64_t kMostIdleMoments = 2000;

/// Returns the place right after a moment, with all of its steps told.
[[nodiscard]] StoryPlace placeAfter(const Timeline &timeline, std::uint64_t moment, Instant at);
/// Returns the place at which a step is complete. number: below RunStory::stepCount().
[[nodiscard]] StoryPlace endOfStep(const Timeline &timeline, std::size_t number);
/// Returns the last step that has been told at a place, unless the state has taken over since.
[[nodiscard]] std::optional<StoryStep> stepShownAt(const Timeline &timeline, StoryPlace place);

/// Returns the first end after a place; nothing if the timeline has none.
[[nodiscard]] std::optional<StepEnd> nextStepEnd(const Timeline &timeline, StoryPlace from,
                                                 Gait gait, IdleRounds rounds);
/// Returns an end at a time before which no step begins.
[[nodiscard]] StepEnd quietEnd(const Timeline &timeline, StoryPlace from, Instant at);
/// Returns the last end of a step before a place, or else the first moment of the timeline.
[[nodiscard]] StoryPlace previousStepEnd(const Timeline &timeline, StoryPlace from);

} // namespace flotilla
