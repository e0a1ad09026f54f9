#pragma once

#include "model/branch_point.h"
#include "model/story/run_story.h"
#include "model/timeline.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// True if a run comes to one point before the other.
[[nodiscard]] inline bool operator<(const BranchPoint &one, const BranchPoint &other)
{
    return one.moment != other.moment ? one.moment < other.moment : one.at < other.at;
}

/// As operator<, but a live run may rest a microsecond after the end of its step.
[[nodiscard]] inline bool isClearlyBefore(const BranchPoint &one, const BranchPoint &other)
{
    return BranchPoint{one.moment, one.at + Duration{1}} < other;
}

/// How far a run has been told. One moment may have several steps.
struct StoryPlace {
    std::uint64_t moment = 0;
    Instant at;
    std::size_t steps = 0; ///< whose captions have appeared

    [[nodiscard]] BranchPoint point() const { return {moment, at}; }
    bool operator==(const StoryPlace &) const = default;
};

/// A part of a lesson that only prepares its point. It passes quickly under one caption.
struct FastForward {
    BranchPoint from;
    std::optional<BranchPoint> to; ///< empty until the run has got there
    std::string caption;           ///< in the user's language; may be empty

    /// True if it has not ended by a point of the run.
    [[nodiscard]] bool endsAfter(const BranchPoint &point) const { return !to || point < *to; }
};

/// The end of one steady movement through a run.
struct StepEnd {
    /// What the headline does on the way.
    enum class Text { Stays, StaysUntilRead, TellsStep, TellsState, TellsFastForward, TellsPage };

    StoryPlace place;
    Text text = Text::Stays;
    Instant headlineChangesAt = {}; ///< when it changes
    bool isFinal = true;            ///< a longer timeline would have the same end
    std::optional<FastForward> fastForward = {};
};

/// Play moves from the first deed of a step to that of the next; Step moves from end to end.
enum class Gait { Play, Step };
/// Whether idle rounds of heartbeats are ends, or pass as one.
enum class IdleHeartbeatPacing { StopAtEach, PassAsOne };

/// The search for an end looks at so many moments for rounds of heartbeats.
inline constexpr std::uint64_t kMostIdleMomentsSearched = 2000;

/// True if a step tells something of a moment.
[[nodiscard]] bool hasCaptionedFactAt(const Timeline &timeline, std::uint64_t moment);
/// Returns the place right after a moment, with all of its steps told.
[[nodiscard]] StoryPlace placeAfter(const Timeline &timeline, std::uint64_t moment, Instant at);
/// Returns the place at which a step is complete. number: below RunStory::stepCount().
[[nodiscard]] StoryPlace endOfStep(const Timeline &timeline, std::size_t number);
/// Returns a step with only the deeds and rounds up to a moment. Its first fact always stays.
[[nodiscard]] StoryStep stepAsKnownAt(const Timeline &timeline, StoryStep step,
                                      std::uint64_t moment);
/// Returns the last step that has been told at a place, unless the state has taken over since.
[[nodiscard]] std::optional<StoryStep> stepShownAt(const Timeline &timeline, StoryPlace place);

/// Returns the first end after a place; nothing if the timeline has none. showsStep: the headline has the
/// caption of the last step, so Step plays the rest of that one first.
[[nodiscard]] std::optional<StepEnd> nextStepEnd(const Timeline &timeline, StoryPlace from,
                                                 Gait gait, IdleHeartbeatPacing rounds,
                                                 bool showsStep = true);
/// Returns an end at a time before which no step begins.
[[nodiscard]] StepEnd endWithoutStep(const Timeline &timeline, StoryPlace from, Instant at);
/// Returns the end at a page of a lesson, whose text is about the state.
[[nodiscard]] StepEnd stepEndAtLessonPage(const Timeline &timeline, const BranchPoint &page);
/// Returns the number of steps that are told before a page. The page itself tells a violation of its moment.
[[nodiscard]] std::size_t stepsBeforePage(const Timeline &timeline, const BranchPoint &page);
/// Returns an end if it comes before a limit; a step that begins before the limit is cut off there.
[[nodiscard]] std::optional<StepEnd> endBefore(const Timeline &timeline, StoryPlace from,
                                               StepEnd end, const BranchPoint &limit);
/// Returns an end, or else the end at a stop if that comes first.
[[nodiscard]] StepEnd endByStop(const Timeline &timeline, StoryPlace from, const StepEnd &end,
                                const BranchPoint &stop);
/// Returns where Play has to stop for the first violation that is not among so many steps.
[[nodiscard]] std::optional<StoryPlace> violationAfter(const Timeline &timeline, std::size_t steps);
/// Returns the last end of a step before a place, or else the first moment of the timeline.
[[nodiscard]] StoryPlace previousStepEnd(const Timeline &timeline, StoryPlace from);

} // namespace flotilla
