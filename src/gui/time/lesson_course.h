#pragma once

#include "explain/telling/step_clock.h"
#include "session/snapshot.h"

#include <cstddef>
#include <optional>
#include <span>

namespace flotilla {

/// The pages and fast-forwards of a lesson, as stops in the history of its run. A run that is no lesson
/// has none.
class LessonCourse {
public:
    /// Where Step back leads. It shows the caption of the step, unless it is a page or a fast-forward.
    struct Stop {
        StoryPlace place;
        bool isPage = false;
        std::optional<FastForward> fastForward = {};
    };

    LessonCourse() = default;
    explicit LessonCourse(const Snapshot &live);

    /// Returns the first page, from 0, that comes after a point.
    [[nodiscard]] std::optional<std::size_t> pageAfter(const BranchPoint &point) const;
    /// The same, or a page at that very point.
    [[nodiscard]] std::optional<std::size_t> pageFrom(const BranchPoint &point) const;
    [[nodiscard]] bool hasPageAt(const BranchPoint &point) const;
    /// True if the live run shows this page.
    [[nodiscard]] bool isLiveAt(std::size_t page) const;
    [[nodiscard]] bool isInFastForward(const BranchPoint &point) const;
    /// Returns the way to a page; without one, to the end of the history.
    [[nodiscard]] LessonPacing sceneTo(std::optional<std::size_t> page) const;

    /// Returns the stop before a place. tellsPassage: the headline there is that of a fast-forward.
    /// headsFor: as of Snapshot.
    [[nodiscard]] Stop stopBefore(StoryPlace from, bool showsFastForward,
                                  std::optional<std::size_t> targetPage) const;

private:
    [[nodiscard]] std::span<const LessonState::Page> pages() const;
    [[nodiscard]] std::span<const FastForward> fastForwards() const;

    LessonStatePtr m_lesson;
    Timeline m_timeline;
    bool m_isTraceFile = false;
};

} // namespace flotilla
