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
class Touch : public QObject {
    Q_OBJECT

public:
    /// Watches all widgets of the program.
    explicit Touch(QObject *parent);

Q_SIGNALS:
    /// Emitted with the first touch: from then on targets should be large enough for fingers.
    void begun();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void follow(const QTouchEvent &touch);
    /// Returns true if the widget is not to see the event.
    [[nodiscard]] bool follow(QWidget *widget, const QMouseEvent &mouse);
    void press(QWidget *widget, const QMouseEvent &mouse);
    void scroll(QPointF to);
    void openMenu();
    /// Lets the pressed widget see a release outside, so that it does not take the touch for a click.
    void callOff();

    QTimer m_hold; ///< while a finger rests
    QPointer<QWidget> m_pressed;
    QPointF m_at; ///< on the screen, where the finger was last
    QPointer<QAbstractScrollArea> m_scrolled;
    bool m_isCalledOff = false; ///< until the finger is lifted
    QPointer<QWidget> m_zoomed; ///< while two fingers are on it
    qreal m_apart = 1;          ///< the two fingers
    bool m_hasBegun = false;
};

} // namespace flotilla
