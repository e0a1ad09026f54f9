#pragma once

#include "explain/telling/news.h"
#include "explain/telling/step_ends.h"

#include <optional>
#include <span>

namespace flotilla {

/// The speed setting at which steps play at their normal pace. A speed is run time per wall-clock
/// time. Other settings below 1 scale that pace: twice the speed asks for twice the pace.
inline constexpr double kNormalSpeed = 1.0 / 50;
/// The highest speed at which captions are shown when the run plays at a constant speed, not step
/// by step. Above it, captions would change too quickly to read, so the headline describes the
/// cluster state.
inline constexpr double kFastestTold = 1.0 / 20;

/// The parts of a lesson that affect playback: its fast-forwards, and the page at which to stop.
struct LessonPacing {
    std::span<const FastForward> fastForwards = {};
    /// The position of the lesson's next page; empty if playback need not stop at a page.
    std::optional<BranchPoint> page = {};
};

/// Paces playback step by step, for the live run, the history and exported animations. It advances
/// the run's time to one StepEnd after another, each at a constant speed, and holds the caption to
/// show meanwhile. In Play, a caption normally stays long enough to be read. All values in seconds
/// are wall-clock seconds at the normal pace.
class StepClock {
public:
    /// Discards the planned movement, and shows the caption that belongs to `place`. `page` is the
    /// position of a lesson's next page, if there is one.
    void jumpTo(const Timeline &timeline, StoryPlace place, std::optional<BranchPoint> page = {});
    /// Shows a caption that belongs to no step. If it is empty, the headline describes the cluster
    /// state.
    void showNotice(News notice);
    /// Discards the planned movement, shows the caption of `fastForward`, and counts all steps up
    /// to its end as shown.
    void jumpTo(const Timeline &timeline, const FastForward &fastForward);
    /// Discards the planned movement. Call it when the future of the run has changed.
    void forgetAim();
    /// Updates the headline when playback pauses at `point`. If exactly one step that is not yet
    /// shown has begun before `point`, shows its caption with the facts known so far. Does nothing
    /// during a fast-forward. The planned movement is kept.
    void showBegunStep(const Timeline &timeline, const BranchPoint &point);

    /// Returns where a movement from `from` to `end` should stop, given the current or next
    /// fast-forward. The first case that applies decides:
    /// - There is no such fast-forward: at `end`.
    /// - `end` or its step comes first: at `end`, but not past the fast-forward's start.
    /// - The user is stepping through the fast-forward's steps one by one: at `end`.
    /// - Play has yet to reach the fast-forward, or to let the previous caption be read: at the
    ///   fast-forward's start, or at `from` if that is later.
    /// - Otherwise: at the fast-forward's end, as far as `ahead` has recorded it.
    [[nodiscard]] StepEnd
    endAdjustedForFastForwards(const Timeline &ahead, StoryPlace from, StepEnd end, Gait gait,
                               std::span<const FastForward> fastForwards) const;
    /// Plans the movement from the time `from` to `end`. The timeline `ahead` must include the
    /// moment of `end`. `maxSpeed` limits the run time per second, except in a fast-forward; 0
    /// means no limit.
    void aim(const Timeline &ahead, Instant from, const StepEnd &end, Gait gait,
             double maxSpeed = 0);
    /// Plans the movement to the next StepEnd in a recorded run. Its limit is the page in `pacing`,
    /// or else the time `until`. In Play, a movement that is cut off at `until` lasts until the
    /// caption has been read. A movement may pass `until` to finish a fast-forward or, with
    /// Gait::Step, a step that has begun.
    void aimWithin(const Timeline &timeline, std::uint64_t moment, Instant from, Instant until,
                   Gait gait, double maxSpeed = 0, const LessonPacing &pacing = {});
    /// Sets whether Play moves through a recorded run moment by moment, slowly enough to follow
    /// each event.
    void setShowsEachMoment(bool shows) { m_showsEachMoment = shows; }
    /// Returns the target of the current or completed movement; empty if no movement is planned.
    [[nodiscard]] const std::optional<StepEnd> &end() const { return m_moveTarget; }

    /// Advances the planned movement by up to `seconds`. Returns the seconds that are left over if
    /// it has reached its end, and otherwise 0.
    double pass(double seconds);
    /// Counts `seconds` towards the caption's reading time, without advancing the run's time.
    void read(double seconds);
    [[nodiscard]] Instant now() const;
    /// Returns the moment of `timeline` that the movement has reached, but at least `earliest`.
    [[nodiscard]] std::uint64_t momentIn(const Timeline &timeline, std::uint64_t earliest) const;
    [[nodiscard]] bool hasArrived() const
    {
        return m_moveTarget && m_elapsedMoveSeconds >= m_moveSeconds;
    }
    [[nodiscard]] bool isUnderWay() const { return m_moveTarget && !hasArrived(); }
    /// True if the current movement skips through a long wait much faster than the normal pace.
    /// False during a fast-forward, whose caption already says so, and after
    /// setShowsEachMoment(true).
    [[nodiscard]] bool hurries() const;
    [[nodiscard]] double readingLeft() const { return m_readingSecondsLeft; }

    /// Returns the number of steps that have been shown or skipped.
    [[nodiscard]] std::size_t steps() const { return m_shownHeadline.steps; }
    [[nodiscard]] bool showsStepCaption() const { return m_shownHeadline.step.has_value(); }
    [[nodiscard]] News news(const Timeline &timeline, Telling captionOptions = {}) const;

private:
    /// What the headline shows: a step's caption or a notice. If both are empty, it describes the
    /// cluster state.
    struct HeadlineText {
        std::size_t steps = 0;
        std::optional<StoryStep> step = {};
        News notice = {};
        double seconds = 0; ///< The time that it takes to read the text.
        /// The start of the fast-forward, if `notice` is the caption of one.
        std::optional<BranchPoint> fastForward = {};
    };

    [[nodiscard]] HeadlineText headlineTextOf(const Timeline &timeline, StoryStep step) const;
    [[nodiscard]] std::optional<HeadlineText> headlineTextAt(const Timeline &ahead,
                                                             const StepEnd &end) const;
    void show(HeadlineText text);
    void showFastForward(const FastForward &fastForward);

    HeadlineText m_shownHeadline;
    std::optional<HeadlineText> m_nextHeadline;
    /// The position of a lesson's next page. Captions leave out the facts after it.
    std::optional<BranchPoint> m_nextLessonPagePoint;
    bool m_showsEachMoment = false;
    double m_readingSecondsLeft = 0;

    std::optional<StepEnd> m_moveTarget;
    Instant m_moveStartRunTime;
    double m_moveSeconds = 0;
    double m_elapsedMoveSeconds = 0;
};

} // namespace flotilla
