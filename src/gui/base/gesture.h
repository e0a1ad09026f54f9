#pragma once

#include <QPointF>

#include <optional>

class QEvent;
class QWheelEvent;

namespace flotilla {

/// A scroll or zoom input from a mouse wheel or from two fingers.
struct Gesture {
    enum class Kind {
        Wheel,  ///< A plain wheel turn by whole notches. The widget uses `zoom` or `pixels`.
        Scroll, ///< A two-finger swipe, or a wheel that is tilted or turned with Shift.
        Zoom,   ///< A pinch, or a wheel turn or swipe with Ctrl.
    };
    static constexpr qreal kPixelsPerNotch = 60;

    Kind kind = Kind::Wheel;
    QPointF at;     ///< The pointer's position, in widget coordinates.
    QPointF pixels; ///< How far the content should move.
    qreal zoom = 1; ///< The zoom factor; above 1 zooms in.

    /// Returns the component of `pixels` with the larger magnitude, for content that scrolls along
    /// one axis only.
    [[nodiscard]] qreal distance() const;
};

/// Turns one widget's events into gestures. The systems report trackpads in different ways:
///
/// | system | two fingers | pinch |
/// | macOS, Wayland | wheel events with phases and pixels | native gesture |
/// | X11 | wheel events in fractions of a notch | native gesture |
/// | Windows, browsers | wheel events in fractions of a notch | wheel events with Ctrl |
class GestureReader {
public:
    /// Returns the gesture for a wheel event or a native pinch event; empty for any other event.
    [[nodiscard]] std::optional<Gesture> read(const QEvent &event);

private:
    [[nodiscard]] bool isFromTrackpad(const QWheelEvent &wheel);

    /// The timestamp of the last wheel event that seemed to come from a trackpad, in milliseconds.
    std::optional<quint64> m_lastTrackpadTimestamp;
};

} // namespace flotilla
