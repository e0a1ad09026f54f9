#include "gui/base/gesture.h"

#include <QNativeGestureEvent>
#include <QWheelEvent>

#include <cmath>

namespace flotilla {

namespace {

constexpr int kNotchAngle = QWheelEvent::DefaultDeltasPerStep;
constexpr qreal kNotchesPerZoomDoubling = 4;
/// A wheel event that follows a trackpad event by less than this belongs to the same swipe.
constexpr quint64 kSwipeGapMillis = 200;

} // namespace

qreal Gesture::distance() const
{
    return std::abs(pixels.x()) > std::abs(pixels.y()) ? pixels.x() : pixels.y();
}

std::optional<Gesture> GestureReader::read(const QEvent &event)
{
    if (event.type() == QEvent::NativeGesture) {
        const auto &native = static_cast<const QNativeGestureEvent &>(event);
        if (native.gestureType() != Qt::ZoomNativeGesture)
            return std::nullopt;
        return Gesture{Gesture::Kind::Zoom, native.position(), {}, 1 + native.value()};
    }
    if (event.type() != QEvent::Wheel)
        return std::nullopt;

    const auto &wheel = static_cast<const QWheelEvent &>(event);
    const QPointF notches = QPointF(wheel.angleDelta()) / kNotchAngle;
    Gesture gesture{Gesture::Kind::Wheel, wheel.position(), notches * Gesture::kPixelsPerNotch,
                    std::exp2(notches.y() / kNotchesPerZoomDoubling)};
    // Shift makes the wheel scroll horizontally. On macOS, the system has already swapped the axes.
    if (wheel.modifiers().testFlag(Qt::ShiftModifier) && notches.x() == 0)
        gesture.pixels = gesture.pixels.transposed();
    if (wheel.phase() != Qt::NoScrollPhase && !wheel.pixelDelta().isNull())
        gesture.pixels = wheel.pixelDelta();
    const bool scrolls = isFromTrackpad(wheel) || wheel.angleDelta().x() != 0
                         || wheel.modifiers().testFlag(Qt::ShiftModifier);
    if (wheel.modifiers().testFlag(Qt::ControlModifier))
        gesture.kind = Gesture::Kind::Zoom;
    else if (scrolls)
        gesture.kind = Gesture::Kind::Scroll;
    return gesture;
}

/// True if the event appears to come from a trackpad: it has a scroll phase, or its vertical angle
/// is not a whole number of notches. A swipe can produce a whole notch by chance, so an event that
/// closely follows a trackpad event counts too.
bool GestureReader::isFromTrackpad(const QWheelEvent &wheel)
{
    const bool continues =
        m_lastTrackpadTimestamp && wheel.timestamp() - *m_lastTrackpadTimestamp < kSwipeGapMillis;
    if (!continues && wheel.phase() == Qt::NoScrollPhase
        && wheel.angleDelta().y() % kNotchAngle == 0)
        return false;
    m_lastTrackpadTimestamp = wheel.timestamp();
    return true;
}

} // namespace flotilla
