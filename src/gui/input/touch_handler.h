#pragma once

#include <QAbstractScrollArea>
#include <QObject>
#include <QPointF>
#include <QPointer>
#include <QTimer>

class QMenu;
class QMouseEvent;
class QTouchEvent;
class QWidget;

namespace flotilla {

/// Adds touch screen gestures to the program. Qt already turns the first finger into mouse events.
/// With this class, a long press opens the context menu, a two-finger pinch zooms, and a one-finger
/// drag scrolls lists, texts and menus.
class TouchHandler : public QObject {
    Q_OBJECT

public:
    /// Handles the touches in all windows of the application.
    explicit TouchHandler(QObject *parent);

Q_SIGNALS:
    /// Emitted once, on the first touch. From then on, controls should be large enough for fingers.
    void firstTouchDetected();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void handleTouchEvent(const QTouchEvent &touch);
    /// Returns true if the event was consumed and must not reach `widget`.
    [[nodiscard]] bool handleMouseEvent(QWidget *widget, const QMouseEvent &mouse);
    void handlePress(QWidget *widget, const QMouseEvent &mouse);
    void scrollWithFinger(QPointF to);
    void scrollMenuWithFinger(QPointF to);
    void openContextMenu();
    /// Sends the pressed widget a mouse release outside its area, so that it does not treat the
    /// touch as a click. Sends nothing if the press is already cancelled.
    void cancelPress();

    /// Measures a long press. It starts when the first finger goes down, and stops when that finger
    /// is dragged or lifted, or a pinch begins.
    QTimer m_longPressTimer;
    QPointer<QWidget> m_pressedWidget;
    /// Where the finger went down or last scrolled to, in screen coordinates.
    QPointF m_fingerPosition;
    QPointer<QAbstractScrollArea> m_scrollArea;
    QPointer<QMenu> m_scrolledMenu;
    bool m_isPressCancelled = false; ///< True from cancelPress() until the finger is lifted.
    /// The widget that is being pinched; null if there is no pinch.
    QPointer<QWidget> m_pinchedWidget;
    /// The last distance between the two fingers of a pinch, in pixels.
    qreal m_lastPinchDistance = 1;
    bool m_hasSeenTouch = false;
};

} // namespace flotilla
