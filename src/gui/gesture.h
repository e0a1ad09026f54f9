#pragma once

#include <QPointF>

#include <optional>

class QEvent;
class QWheelEvent;

namespace flotilla {

/// A movement of a mouse wheel, or of two fingers.
struct Gesture {
    enum class Kind {
        Wheel,  ///< it has both a zoom and a distance; the widget chooses
        Scroll, ///< two fingers, or a wheel that is tilted or turned with Shift
        Zoom,   ///< a pinch, or a wheel that is turned with Ctrl
    };
    static constexpr qreal kPixelsPerNotch = 60;

    Kind kind = Kind::Wheel;
    QPointF at;     ///< in the widget
    QPointF pixels; ///< how far the content is to move
    qreal zoom = 1; ///< factor

    /// Returns the distance along the main direction, for content that moves along one axis only.
    [[nodiscard]] qreal distance() const;
};

/// Turns one widget's events into gestures. The systems report trackpads in different ways:
///
/// | system | two fingers | pinch |
/// | macOS, Wayland | wheel events with phases and pixels | native gesture |
/// | X11 | wheel events in fractions of a notch | native gesture |
/// | Windows, browsers | wheel events in fractions of a notch | the same with Ctrl |
class GestureReader {
public:
    /// Returns nothing for any other event.
    [[nodiscard]] std::optional<Gesture> read(const QEvent &event);

private:
    [[nodiscard]] bool isFromTrackpad(const QWheelEvent &wheel);

    std::optional<quint64> m_lastTrackpadTimestamp; ///< timestamp, in milliseconds
};

} // namespace flotilla
