#pragma once

#include "explain/telling/news.h"
#include "explain/telling/step_ends.h"

#include <optional>
#include <span>

namespace flotilla {

/// The place of the normal pace among the speeds, which are run time per wall-clock time. Below
/// real time, a speed of twice this plays each step twice as fast.
inline constexpr double kNormalSpeed = 1.0 / 50;
/// At a constant speed above this, steps are too short to read, and the headline tells the state.
inline constexpr double kFastestTold = 1.0 / 20;

/// What a lesson adds to the steps of its run.
struct LessonPacing {
    std::span<const FastForward> fastForwards = {};
    std::optional<BranchPoint> page = {}; ///< the next one
};

/// Moves the run's time through one step after another, each at one steady speed, and has the text
/// of the headline meanwhile. In Play, a text stays until it has been read. The live run, the
/// history and animations share it. Its seconds are those of the normal pace.
class StepClock {
public:
    /// Shows the text of a place that was not planned. page: the next one of a lesson.
    void jumpTo(const Timeline &timeline, StoryPlace place, std::optional<BranchPoint> page = {});
    /// Shows a text that is no step. If it is empty, the headline tells the state.
    void showNotice(News notice);
    /// Shows the end of a fast-forward, with its caption.
    void jumpTo(const Timeline &timeline, const FastForward &fastForward);
    /// The future has changed, so the next plan may correct the caption.
    void forgetAim();

    /// Returns an end, or else the way to the next fast-forward or through it, if that comes first.
    [[nodiscard]] StepEnd
    endAdjustedForFastForwards(const Timeline &ahead, StoryPlace from, StepEnd end, Gait gait,
                               std::span<const FastForward> fastForwards) const;
    /// Plans the way to an end. ahead: the run up to that end at least. fastest: run time per second
    /// that it must not exceed; 0 for no limit.
    void aim(const Timeline &ahead, Instant from, const StepEnd &end, Gait gait,
             double maxSpeed = 0);
    /// Plans the way to the next end in a recorded run, or to `until` if that comes first. There,
    /// Play waits for the reader.
    void aimWithin(const Timeline &timeline, std::uint64_t moment, Instant from, Instant until,
                   Gait gait, double maxSpeed = 0, const LessonPacing &pacing = {});
    /// Gives each moment of a recorded run a time in which the eye can follow it.
    void setShowsEachMoment(bool shows) { m_showsEachMoment = shows; }
    /// Returns the end that it is on its way to, or has reached.
    [[nodiscard]] const std::optional<StepEnd> &end() const { return m_moveTarget; }

    /// Moves on for at most so many seconds, and returns those that it has not needed.
    double pass(double seconds);
    /// Counts time in which the run stood still.
    void read(double seconds);
    [[nodiscard]] Instant now() const;
    /// Returns the moment of a recorded run that is due by now, or the one so far if that is later.
    [[nodiscard]] std::uint64_t momentIn(const Timeline &timeline, std::uint64_t earliest) const;
    [[nodiscard]] bool hasArrived() const
    {
        return m_moveTarget && m_elapsedMoveSeconds >= m_moveSeconds;
    }
    [[nodiscard]] bool isUnderWay() const { return m_moveTarget && !hasArrived(); }
    /// True if it passes a long wait much faster than its usual pace, and no caption says so.
    [[nodiscard]] bool hurries() const;
    [[nodiscard]] double readingLeft() const { return m_readingSecondsLeft; }

    /// Returns the number of steps whose captions have appeared.
    [[nodiscard]] std::size_t steps() const { return m_shownHeadline.steps; }
    [[nodiscard]] bool showsStepCaption() const { return m_shownHeadline.step.has_value(); }
    [[nodiscard]] News news(const Timeline &timeline, Telling captionOptions = {}) const;

private:
    /// Without a step or a notice, the headline tells the state.
    struct HeadlineText {
        std::size_t steps = 0;
        std::optional<StoryStep> step = {};
        News notice = {};
        double seconds = 0;                          ///< that it takes to read
        std::optional<BranchPoint> fastForward = {}; ///< its beginning, if the notice is about one
    };

    [[nodiscard]] HeadlineText headlineTextOf(const Timeline &timeline, StoryStep step) const;
    [[nodiscard]] std::optional<HeadlineText> headlineTextAt(const Timeline &ahead,
                                                             const StepEnd &end) const;
    void show(HeadlineText text);
    void showFastForward(const FastForward &fastForward);
    void updateShownStep(const Timeline &ahead);

    HeadlineText m_shownHeadline;
    std::optional<HeadlineText> m_nextHeadline;
    std::optional<BranchPoint> m_nextLessonPagePoint; ///< no caption tells what comes after it
    bool m_isShownStepFinal = false; ///< the text is of a step that was known to its end
    bool m_showsEachMoment = false;
    double m_readingSecondsLeft = 0;

    std::optional<StepEnd> m_moveTarget;
    Instant m_moveStartRunTime;
    double m_moveSeconds = 0;
    double m_elapsedMoveSeconds = 0;
};

} // namespace flotilla
