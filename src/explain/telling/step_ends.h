#pragma once

#include "model/branch_point.h"
#include "model/story/run_story.h"
#include "model/timeline.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// True if a run reaches the point `one` before the point `other`.
[[nodiscard]] inline bool operator<(const BranchPoint &one, const BranchPoint &other)
{
    return one.moment != other.moment ? one.moment < other.moment : one.at < other.at;
}

/// True if `one` comes before `other`, ignoring a difference of one microsecond within a moment.
/// The tolerance is needed because a live run may pause one microsecond after the end of a step.
[[nodiscard]] inline bool isClearlyBefore(const BranchPoint &one, const BranchPoint &other)
{
    return BranchPoint{one.moment, one.at + Duration{1}} < other;
}

/// A playback position in a run's story. It includes a step count, because one moment may have
/// several steps.
struct StoryPlace {
    std::uint64_t moment = 0;
    Instant at;
    std::size_t steps = 0; ///< The number of steps that have been shown or skipped.

    [[nodiscard]] BranchPoint point() const { return {moment, at}; }
    bool operator==(const StoryPlace &) const = default;
};

/// A part of a lesson that only sets up the interesting situation. It plays quickly, under a single
/// caption, unless the user jumps into it and steps on from there.
struct FastForward {
    BranchPoint from;
    std::optional<BranchPoint> to; ///< The end; empty until the run has reached it.
    std::string caption;           ///< The description, translated if possible; may be empty.

    /// True if the fast-forward has not yet ended at `point`.
    [[nodiscard]] bool endsAfter(const BranchPoint &point) const { return !to || point < *to; }
};

/// The point at which one constant-speed movement of playback ends, and what the headline shows on
/// the way.
struct StepEnd {
    /// How the headline changes during the movement. With Stays and StaysUntilRead it keeps its
    /// text; the latter also makes Play wait until the text has been read. The other values switch
    /// it to a step's caption, the cluster state, a fast-forward's caption, or the cluster state at
    /// a lesson's page.
    enum class Text { Stays, StaysUntilRead, TellsStep, TellsState, TellsFastForward, TellsPage };

    StoryPlace place;
    Text text = Text::Stays;
    Instant headlineChangesAt = {}; ///< The run time of the headline's change, if there is one.
    /// False if this end is provisional: a caller that can record more of the run should do so, and
    /// ask again.
    bool isFinal = true;
    std::optional<FastForward> fastForward = {};
};

/// The playback mode: continuous (Play), or one step at a time (Step). Both modes move from the end
/// of one step to the end of the next. In a step that summarises failed retries, Play ends the
/// movement at the start of the step instead. Between steps, a movement may also end at a heartbeat
/// round of an idle leader.
enum class Gait { Play, Step };
/// How playback treats the heartbeat rounds of an idle leader during a long gap between steps: a
/// movement either ends at the next round, or may pass many rounds.
enum class IdleHeartbeatPacing { StopAtEach, PassAsOne };

/// The maximum number of moments that nextStepEnd() searches for heartbeat rounds.
inline constexpr std::uint64_t kMostIdleMomentsSearched = 2000;

/// True if `moment` has a captioned fact.
[[nodiscard]] bool hasCaptionedFactAt(const Timeline &timeline, std::uint64_t moment);
/// Returns the position right after `moment`, with all steps that have begun by then counted as
/// shown.
[[nodiscard]] StoryPlace placeAfter(const Timeline &timeline, std::uint64_t moment, Instant at);
/// Works like placeAfter(), but counts the latest step as shown only if its last fact has happened
/// by `moment`. A step that summarises failed retries counts as soon as it has begun.
[[nodiscard]] StoryPlace placeInPlay(const Timeline &timeline, std::uint64_t moment, Instant at);
/// Returns the position at which the step `number` is complete, or the start of the timeline if the
/// step ended before it. `number` must be less than RunStory::stepCount().
[[nodiscard]] StoryPlace endOfStep(const Timeline &timeline, std::size_t number);
/// Returns `step` without the facts after `moment`; its first fact is always kept. Also clears
/// StoryStep::failedTries if the next step has not begun by `moment`.
[[nodiscard]] StoryStep stepAsKnownAt(const Timeline &timeline, StoryStep step,
                                      std::uint64_t moment);
/// Returns the step whose caption is shown at `place`, without its facts after `place`. Returns
/// nullopt if there is no step yet, or if the last step's caption has expired, so that the headline
/// describes the cluster state.
///
/// A step that summarises failed retries never expires, and is returned with all its facts.
[[nodiscard]] std::optional<StoryStep> stepShownAt(const Timeline &timeline, StoryPlace place);

/// Returns the first StepEnd after `from`, or nullopt if it finds neither a step nor a heartbeat
/// round to stop at. Pass true for `showsStep` if the headline shows the caption of the latest
/// step. If that step is unfinished, its end is then returned, except for a retry summary in
/// Gait::Play.
[[nodiscard]] std::optional<StepEnd> nextStepEnd(const Timeline &timeline, StoryPlace from,
                                                 Gait gait, IdleHeartbeatPacing rounds,
                                                 bool showsStep = true);
/// Returns a StepEnd at the time `at` that shows no new step. Use it if no step is known to begin
/// between `from` and `at`.
[[nodiscard]] StepEnd endWithoutStep(const Timeline &timeline, StoryPlace from, Instant at);
/// Returns the StepEnd at which playback stops for the lesson page at `page`. There the headline
/// describes the cluster state, because the page's text refers to that state.
[[nodiscard]] StepEnd stepEndAtLessonPage(const Timeline &timeline, const BranchPoint &page);
/// Returns the number of steps whose captions are shown before a lesson's page. If the last step is
/// a violation at the time of the page, it is not counted, so that the page can describe it.
[[nodiscard]] std::size_t stepsBeforePage(const Timeline &timeline, const BranchPoint &page);
/// Returns `end`, clamped to the range from `from` to `limit`, if its time is before `limit`. An
/// end that shows the caption of a new step qualifies instead if that step has begun by `limit`.
/// Returns nullopt for any other end.
[[nodiscard]] std::optional<StepEnd> endBefore(const Timeline &timeline, StoryPlace from,
                                               StepEnd end, const BranchPoint &limit);
/// Returns `end`, shortened so that playback halts at `stop`. Returns `end` unchanged if it belongs
/// to a fast-forward, or if `stop` is not clearly before it (see isClearlyBefore()).
[[nodiscard]] StepEnd endByStop(const Timeline &timeline, StoryPlace from, const StepEnd &end,
                                const BranchPoint &stop);
/// Returns the position of the next violation, so that Play can stop there. The search skips the
/// first `steps` steps of the story. Returns nullopt if it finds no violation.
[[nodiscard]] std::optional<StoryPlace> violationAfter(const Timeline &timeline, std::size_t steps);
/// Returns the position for stepping back from `from`. That is the end of the last shown step if it
/// is clearly before `from` (see isClearlyBefore()), and otherwise the end of the step before.
/// Returns the start of the timeline if it has no such step.
[[nodiscard]] StoryPlace previousStepEnd(const Timeline &timeline, StoryPlace from);

} // namespace flotilla
