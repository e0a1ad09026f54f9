#pragma once

#include <QAbstractScrollArea>
#include <QObject>
#include <QPointF>
#include <QPointer>
#include <QTimer>

class QMouseEvent;
class QTouchEvent;
class QWidget;

namespace flotilla {

/// Lets fingers do what a mouse does. Qt turns the first finger into a mouse; besides, a long press opens the context
/// menu, two fingers pinch as on a trackpad, and one finger scrolls lists and texts.
class TouchHandler : public QObject {
    Q_OBJECT

public:
    /// Watches all widgets of the program.
    explicit TouchHandler(QObject *parent);

Q_SIGNALS:
    /// Emitted with the first touch: from then on targets should be large enough for fingers.
    void firstTouchDetected();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void handleTouchEvent(const QTouchEvent &touch);
    /// Returns true if the widget is not to see the event.
    [[nodiscard]] bool handleMouseEvent(QWidget *widget, const QMouseEvent &mouse);
    void handlePress(QWidget *widget, const QMouseEvent &mouse);
    void scrollWithFinger(QPointF to);
    void openContextMenu();
    /// Lets the pressed widget see a release outside, so that it does not take the touch for a click.
    void cancelPress();

    QTimer m_longPressTimer; ///< while a finger rests
    QPointer<QWidget> m_pressedWidget;
    QPointF m_fingerPosition; ///< on the screen, where the finger was last
    QPointer<QAbstractScrollArea> m_scrollArea;
    bool m_isPressCancelled = false;   ///< until the finger is lifted
    QPointer<QWidget> m_pinchedWidget; ///< while two fingers are on it
    qreal m_lastPinchDistance = 1;     ///< the two fingers
    bool m_hasSeenTouch = false;
};

} // namespace flotilla
