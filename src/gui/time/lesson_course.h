#pragma once

#include "explain/telling/step_clock.h"
#include "session/snapshot.h"

#include <cstddef>
#include <optional>
#include <span>

namespace flotilla {

/// Locates a lesson's pages and fast-forwards in the history of its run, so that playing and
/// stepping can stop at them. A fast-forward is a part of the lesson that passes quickly under one
/// caption. For a run that is not a lesson, there are no such stops.
class LessonCourse {
public:
    /// A place at which the command Step back stops. If `isPage` is set, the headline there shows
    /// the lesson's page. If `fastForward` is set, it shows that fast-forward's caption. Otherwise
    /// it shows the caption of the step.
    struct Stop {
        StoryPlace place;
        bool isPage = false;
        std::optional<FastForward> fastForward = {};
    };

    LessonCourse() = default;
    explicit LessonCourse(const Snapshot &live);

    /// Returns the 0-based index of the first page after `point`, if there is one.
    [[nodiscard]] std::optional<std::size_t> pageAfter(const BranchPoint &point) const;
    /// Returns the 0-based index of the first page at or after `point`, if there is one.
    [[nodiscard]] std::optional<std::size_t> pageFrom(const BranchPoint &point) const;
    [[nodiscard]] bool hasPageAt(const BranchPoint &point) const;
    /// True if the live run rests at the page with the index `page`. That page must be the latest
    /// one shown, and the lesson must be waiting for the user there or have ended there. In a trace
    /// file, the lesson may also have ended later.
    [[nodiscard]] bool isLiveAt(std::size_t page) const;
    [[nodiscard]] bool isInFastForward(const BranchPoint &point) const;
    /// Returns the pacing for playing the history up to the page with the index `page`: the
    /// lesson's fast-forwards and that page's position. If `page` is empty, the pacing has no page
    /// to stop at.
    [[nodiscard]] LessonPacing sceneTo(std::optional<std::size_t> page) const;

    /// Returns the target of Step back from the place `from`: the end of a step, a page or a
    /// fast-forward. Other stops, such as bookmarks, are left to the caller. `showsFastForward` is
    /// true if the headline at `from` is a fast-forward's caption. `targetPage` is the page that
    /// the history is being played towards, if any.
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
