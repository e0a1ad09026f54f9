#pragma once

#include "picture/diagram/message_history.h"

#include <QtGlobal>

namespace flotilla {

/// Gives each step of a history its place from left to right.
///
/// Places are proportional to time, with two exceptions. A long wait between two steps is folded to
/// a fixed width. Steps that are too close to be told apart get a least distance.
class TimeAxis {
public:
    struct Point {
        std::uint64_t moment = 0;
        Instant at;
        qreal x = 0;
        bool endsFoldedWait = false; ///< the time since the point before it is folded
        bool mayHaveNotes = false;   ///< as in MessageHistory::Step
    };

    /// Returns the time that a message usually takes in this network, which sets the scale.
    [[nodiscard]] static Duration typicalMessageDelay(const LinkTable &links);
    /// True if a wait of this length is folded.
    [[nodiscard]] static bool isFolded(Duration wait, Duration messageDelay);

    TimeAxis() = default;
    /// end: the moment after the last one that was read, and the time up to which the run is drawn.
    /// em: the size of labels, in pixels.
    TimeAxis(const MessageHistory &history, Point end, Duration messageDelay, qreal em, qreal zoom);

    /// Returns the steps, followed by the end.
    [[nodiscard]] const std::vector<Point> &points() const { return m_points; }
    /// Returns the place of a time that is not before this moment, nor after the next one.
    [[nodiscard]] qreal x(std::uint64_t moment, Instant at) const;
    /// Returns the last point that is not right of x, or the first one, with the time at x.
    [[nodiscard]] Point pointAt(qreal x) const;
    void shift(qreal pixels);

private:
    std::vector<Point> m_points;
};

} // namespace flotilla
