#pragma once

#include "picture/diagram/message_history.h"

#include <QtGlobal>

namespace flotilla {

/// Assigns an x coordinate to each step of a MessageHistory.
///
/// Distances are proportional to time, with two exceptions. A long wait between two steps is folded
/// to a fixed width. Steps that are too close to be distinguished get a minimum distance.
class TimeAxis {
public:
    struct Point {
        std::uint64_t moment = 0;
        Instant at;
        qreal x = 0;
        bool endsFoldedWait = false; ///< True if the wait since the previous point is folded.
        bool mayHaveNotes = false;   ///< Copied from MessageHistory::Step.
    };

    /// Returns the middle of the links' default delay range, but at least 10 ms. The settings of
    /// single links are ignored. This delay sets the scale of the axis.
    [[nodiscard]] static Duration typicalMessageDelay(const LinkTable &links);
    /// True if `wait` is so long, compared with `messageDelay`, that the axis folds it to a fixed
    /// width.
    [[nodiscard]] static bool isFolded(Duration wait, Duration messageDelay);

    TimeAxis() = default;
    /// Lays out the steps of `history`. `end` holds the first moment that was not read, and the
    /// time up to which the run is drawn. `em` is the font size of labels, in pixels.
    TimeAxis(const MessageHistory &history, Point end, Duration messageDelay, qreal em, qreal zoom);

    /// Returns one point per step, followed by the end point.
    [[nodiscard]] const std::vector<Point> &points() const { return m_points; }
    /// Returns the x coordinate of the time `at`. The function finds the last point at or before
    /// `moment`, and interpolates between that point and the next one, without going beyond either.
    /// If one of the two points does not exist, returns the nearer end of the axis.
    [[nodiscard]] qreal x(std::uint64_t moment, Instant at) const;
    /// Returns the last point at or left of `x`, with its time interpolated to `x`. If `x` is
    /// outside the axis, returns the first or last point unchanged.
    [[nodiscard]] Point pointAt(qreal x) const;
    void shift(qreal pixels);

private:
    std::vector<Point> m_points;
};

} // namespace flotilla
